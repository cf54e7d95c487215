import { survivorKeepsCrashing } from '../../scenarios/crash-loop.ts';
import { absenceScenarios } from './absences/all.ts';
import { scenarios } from './all.ts';
import { disruptionScenarios } from './disruptions/all.ts';
import { etcdScenarios } from './etcd/all.ts';
import { natsScenarios } from './nats/all.ts';
import type { Scenario } from './scenario.ts';
import { simulated } from './simulated-backend.ts';
import { vaultScenarios } from './vault/all.ts';
import { waitScenarios } from './waits/all.ts';

/** The removal delay and the deadlines. */
export const timedScenarios: readonly Scenario[] = [
  ...absenceScenarios,
  simulated(survivorKeepsCrashing),
  ...waitScenarios,
];

/** The scenarios of every store and guard. */
export const catalog: readonly Scenario[] = [
  ...scenarios,
  ...etcdScenarios,
  ...vaultScenarios,
  ...disruptionScenarios,
  ...natsScenarios,
  ...timedScenarios,
];
