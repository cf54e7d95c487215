import { playsAll } from '../harness/plays-all.ts';
import type { Scenario } from '../harness/scenario.ts';
import { hasReleasedCommit } from '../installation/released-operator.ts';
import { cannotJoin, turnsOnTls } from './advice.ts';
import { atRestAndDeleted, refusedThenAllowed, severalSets } from './evictions.ts';
import { orphaned, slowWebhook, strayPod } from './holds.ts';
import { liftedAfterRollback, liftedWhileDown, liftedWhileRunning } from './lift.ts';
import { conflictingWrite, hibernation, lastOfTwo } from './own-steps.ts';
import { fixReachesLowestPod, guardedRollout, onDelete } from './rollouts.ts';
import { foreignBudget, notPermitted } from './setup-errors.ts';

const siblings = [severalSets, onDelete, orphaned, hibernation, notPermitted, liftedWhileRunning];

/** The scenarios of the disruption guard on emulated Arc. */
export const disruptionsOnArc: readonly Scenario[] = [
  refusedThenAllowed,
  atRestAndDeleted,
  liftedWhileDown,
  fixReachesLowestPod,
  ...(playsAll ? siblings : []),
  ...(playsAll && hasReleasedCommit ? [liftedAfterRollback] : []),
];

/** Those that need real etcd. */
export const disruptionsOnEtcd: readonly Scenario[] = [
  guardedRollout,
  conflictingWrite,
  ...(playsAll ? [lastOfTwo, foreignBudget, strayPod, slowWebhook, cannotJoin, turnsOnTls] : []),
];
