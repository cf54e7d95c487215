import { absenceScenarios } from './absences/all.ts';
import { scenarios } from './all.ts';
import { disruptionScenarios } from './disruptions/all.ts';
import { etcdScenarios } from './etcd/all.ts';
import { natsScenarios } from './nats/all.ts';
import type { Scenario } from './scenario.ts';
import { vaultScenarios } from './vault/all.ts';
import { waitScenarios } from './waits/all.ts';

/** The scenarios of every store and guard. */
export const catalog: readonly Scenario[] = [
  ...scenarios,
  ...etcdScenarios,
  ...vaultScenarios,
  ...disruptionScenarios,
  ...natsScenarios,
  ...absenceScenarios,
  ...waitScenarios,
];
