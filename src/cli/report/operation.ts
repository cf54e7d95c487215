import type { Condition } from '../../api/conditions.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../api/raftcluster.ts';
import { reasons, reasonTexts } from '../../api/reasons.ts';
import { forPluginUsers } from '../io/printed-commands.ts';

/** How the operator manages a store. */
export interface Operation {
  readonly raftCluster: string;
  readonly mode: RaftClusterSpec['removal']['mode'];
  readonly isSuspended: boolean;
  readonly scaleDownGuard: RaftClusterSpec['scaleDownGuard'];
  readonly disruptionGuard: Guard;
}

interface Guard {
  /** `off`, `pending`, or the reason of the `DisruptionGuarded` condition. */
  readonly state: string;
  /** The cause and the remedy, if the guard is inactive or holds something up. */
  readonly problem?: string;
  /** The pods that a rolling update may not replace. Only with a `problem`. */
  readonly heldPods?: readonly string[];
  /** One sentence for each drain or update that the `problem` holds up, unless it says so itself. */
  readonly waiting?: readonly string[];
}

export function operationOf(name: string, spec: RaftClusterSpec, status: RaftClusterStatus): Operation {
  const guarded = status.conditions?.find(({ type }) => type === 'DisruptionGuarded');
  const state = guarded?.reason ?? (spec.disruptionGuard?.evictions === true ? 'pending' : 'off');
  const problem = guarded && needsAttention(guarded) && forPluginUsers(guarded.message, spec);
  const { heldPods } = status.disruptionGuard ?? {};
  return {
    raftCluster: name,
    mode: spec.removal.mode,
    isSuspended: spec.suspend,
    scaleDownGuard: spec.scaleDownGuard,
    disruptionGuard: { state, ...(problem && { problem }), ...(problem && heldPods && { heldPods }) },
  };
}

/** The guard's problem, if it has one. Lifting the guard repairs nothing, so it is offered only while something waits. */
export function guardMessage({ state, problem, waiting }: Guard): string | undefined {
  if (problem === undefined) return undefined;
  if (waiting) return [...waiting, `${state}: ${problem}`].join(' ');
  return `${state}: ${problem.replace(/ To lift the guard\b.*?(?:`\.|--ignore-not-found)/, '')}`;
}

/** `DisruptionGuarded` is also True while the guard blocks evictions or holds a rollout. */
export function needsAttention({ status, reason }: Condition): boolean {
  return status !== 'True' || reason === 'EvictionsBlocked' || reason === 'RolloutWaiting';
}

export function remedyFor({ reason }: Condition): string | undefined {
  const known = reasons.find((each) => each === reason);
  return known && reasonTexts[known].remedy;
}
