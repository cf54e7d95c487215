import type { Scenario } from '../scenario.ts';
import { elsewhere } from './64-elsewhere.ts';
import { breaks } from './65-breaks.ts';
import { progress } from './67-progress.ts';

/** The removal delay. These scenarios time their steps within it, so they get no crashes or hidden events. */
export const absenceScenarios: readonly Scenario[] = [...elsewhere, ...breaks, ...progress];
