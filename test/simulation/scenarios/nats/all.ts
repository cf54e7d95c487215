import type { Scenario } from '../scenario.ts';
import { deadServers } from './dead-servers.ts';
import { guards } from './guards.ts';
import { plannedSteps } from './planned-steps.ts';
import { returns } from './returns.ts';

/** Streams and their evacuation. */
export const natsScenarios: readonly Scenario[] = [...deadServers, ...plannedSteps, ...returns, ...guards];
