import { runsAll } from '../harness/run/selection.ts';
import type { Scenario } from '../harness/scenario.ts';
import { hasReleasedCommit } from '../installation/released-operator.ts';
import { bypassInBackoff } from './bypass.ts';
import { atRestAndDeleted, refusedThenAllowed, severalSets } from './evictions.ts';
import { orphaned } from './holds.ts';
import { cannotWake, suspendedThenLifted } from './letting-go.ts';
import { liftedAfterRollback, liftedWhileDown, liftedWhileRunning } from './lift.ts';
import { hibernation } from './own-steps.ts';
import { fixReachesLowestPod, onDelete } from './rollouts.ts';
import { notPermitted } from './setup-errors.ts';

const variants = [
  bypassInBackoff,
  severalSets,
  onDelete,
  orphaned,
  hibernation,
  notPermitted,
  liftedWhileRunning,
  cannotWake,
  suspendedThenLifted,
];

/** The scenarios of the disruption guard on emulated Arc. */
export const disruptionsOnArc: readonly Scenario[] = [
  refusedThenAllowed,
  atRestAndDeleted,
  liftedWhileDown,
  fixReachesLowestPod,
  ...(runsAll ? variants : []),
  ...(runsAll && hasReleasedCommit ? [liftedAfterRollback] : []),
];
