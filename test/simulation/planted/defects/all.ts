import type { Defect } from '../defect.ts';
import { learnerDefects } from './learners.ts';
import { lettingGoDefects } from './letting-go.ts';
import { removalChecks } from './removal-checks.ts';
import { disruptionDefects } from './disruptions.ts';
import { etcdDefects } from './etcd.ts';
import { factDefects } from './facts.ts';
import { minSafeReplicasDefects } from './min-safe-replicas.ts';
import { lostDisks } from './lost-disks.ts';
import { recheckDefects } from './rechecks.ts';
import { recordDefects } from './records.ts';
import { sendDefects } from './sends.ts';
import { absenceTimerDefects } from './absence-timers.ts';
import { rolloutDefects } from './rollouts.ts';
import { scalingDefects } from './scaling.ts';
import { streamDefects } from './streams.ts';
import { removalDelayDefects } from './removal-delay.ts';
import { vaultDefects } from './vault.ts';
import { viewDefects } from './views.ts';
import { memberFirstDefects } from './member-first.ts';

/** Every planted defect. An edit that has no effect, because another check covers for it, does not belong here. */
export const defects: readonly Defect[] = [
  ...removalChecks,
  ...absenceTimerDefects,
  ...removalDelayDefects,
  ...etcdDefects,
  ...vaultDefects,
  ...streamDefects,
  ...factDefects,
  ...minSafeReplicasDefects,
  ...viewDefects,
  ...recheckDefects,
  ...sendDefects,
  ...recordDefects,
  ...scalingDefects,
  ...memberFirstDefects,
  ...learnerDefects,
  ...lostDisks,
  ...disruptionDefects,
  ...rolloutDefects,
  ...lettingGoDefects,
];
