import { riskOf } from '../../api/disruption-guard.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';

type Rollout = NonNullable<NonNullable<RaftClusterStatus['disruptionGuard']>['rollouts']>[number];

const warning = { type: 'Warning', action: 'Observe' } as const;

/** Reports a disruption guard that protects less than the spec requests. Every new guard is briefly pending. */
export function guardFailed(before: RaftClusterStatus, after: RaftClusterStatus) {
  const [was, is] = [before, after].map(({ conditions }) =>
    conditions?.find(({ type }) => type === 'DisruptionGuarded'),
  );
  if (is?.status !== 'False' || is.reason === was?.reason || is.reason === 'BudgetPending') return [];
  return [{ ...warning, reason: is.reason, note: is.message }];
}

/** Reports the risk of a rollout that an annotation or an edit has handed to Kubernetes. Neither has a prompt. */
export function rolloutsHandedOver(before: RaftClusterStatus, after: RaftClusterStatus) {
  const bypassed = rolloutsOf(after).filter((rollout) => isBypassed(rollout, after));
  const released = rolloutsOf(before).filter((rollout) => isReleased(rollout, after));
  return [...bypassed, ...released]
    .filter((rollout) => !isBypassed(rollout, before) && riskOf(rollout) !== undefined)
    .map((rollout) => ({
      ...warning,
      reason: 'RolloutsUnprotected' as const,
      note: `The guard no longer holds the rollout of StatefulSet ${rollout.statefulSet}. ${riskOf(rollout)}`,
    }));
}

function rolloutsOf({ disruptionGuard }: RaftClusterStatus): readonly Rollout[] {
  return disruptionGuard?.rollouts ?? [];
}

function isBypassed({ statefulSet, revision }: Rollout, { disruptionGuard }: RaftClusterStatus): boolean {
  return (disruptionGuard?.bypasses ?? []).some(
    (bypass) => bypass.statefulSet === statefulSet && bypass.revision === revision,
  );
}

/** A StatefulSet that is scaled to 0 has no held pods either, but also no rollout. */
function isReleased({ statefulSet }: Rollout, { disruptionGuard, statefulSets = [] }: RaftClusterStatus): boolean {
  const isHeld = (disruptionGuard?.heldPods ?? []).some((pod) => pod.slice(0, pod.lastIndexOf('-')) === statefulSet);
  return !isHeld && !statefulSets.some(({ name, replicas }) => name === statefulSet && replicas === 0);
}
