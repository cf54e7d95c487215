import { firstFailure } from '../check.ts';
import type { CheckTable, Outcome } from '../check.ts';
import { allLive, leaderVerified, permissionChecks, quorumAfterJoin, stabilityChecks } from '../cluster-checks.ts';
import { oldClaims, templateCanJoin } from '../old-claims.ts';
import { stepTo } from '../record.ts';
import { nextPodOf } from '../scaling-context.ts';
import type { ScalingContext } from '../scaling-context.ts';

export const scaleUpChecks = [
  ...permissionChecks,
  ['leaderVerified', leaderVerified],
  ...stabilityChecks,
  ['allLive', allLive],
  ['quorumAfterJoin', quorumAfterJoin],
  ['templateCanJoin', templateCanJoin],
] as const satisfies CheckTable;

/** Adds one pod, which joins as a new member. */
export function planScaleUp(scaling: ScalingContext): Outcome {
  const to = scaling.set.replicas + 1;
  return (
    firstFailure(scaleUpChecks, { to }, scaling) ?? {
      action: { ...stepTo(to, scaling), oldData: oldClaims(scaling) },
      message: `Creating pod ${nextPodOf(scaling.set)}.`,
    }
  );
}
