import type { StopVerdict } from '../../api/advice/step.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import type { RolloutStep } from '../plan/disruption/budget/outdated-pods.ts';
import { replacementHold } from '../plan/disruption/restart/replacement.ts';
import type { RolloutContext } from '../plan/disruption/rollout/pod-health.ts';
import { keepsVolumes } from '../views/volumes.ts';

/**
 * What the stop rule says about advising to delete these pods, and with `pvcs` their volumes too. Undefined if the step must be
 * left out.
 */
export function stopVerdict(
  { pods = [] }: { readonly pods?: readonly string[]; readonly pvcs?: readonly string[] },
  { context }: ClusterAssessment,
): StopVerdict | undefined {
  const erases = pods.some((pod) => keepsVolumes(pod, context.facts) === false);
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the brand exists for the compiler only
  return { loss: erases ? 'That erases its data, because it has no PVC that stays.' : undefined } as StopVerdict;
}

/** For a replacement, whose preview has fresh reads, and has made the user accept the `losses`. */
export function replacementVerdict(
  step: RolloutStep,
  rolling: RolloutContext,
  losses: readonly string[],
): StopVerdict | undefined {
  if (replacementHold(step, rolling)) return undefined;
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the brand exists for the compiler only
  return { loss: losses.length > 0 ? losses.join(' ') : undefined } as StopVerdict;
}
