import type { Action } from '../model/action.ts';
import type { Finding } from '../model/finding.ts';
import { leavingPod } from '../state/leaving.ts';
import type { Memory } from '../state/memory.ts';
import { podsNotLive } from './scaling-context.ts';
import type { ScalingContext } from './scaling-context.ts';

/** Where scaling stands. */
export interface Progress {
  /** What may be done now. */
  readonly action?: Action | undefined;
  /** The action prevents a removal, so it comes before any. */
  readonly isUrgent?: boolean;
  /** Only the user can end the wait, including that of any member whose pod is to be deleted. */
  readonly isStalled?: boolean;
  /** The `Scaled` condition. */
  readonly finding: Finding;
  /** When time alone may change the outcome, in monotonic milliseconds. */
  readonly until?: number | undefined;
  readonly scalingWait?: Memory['scalingWait'];
}

/** As `progressDeadlineSeconds` of a Deployment. Milliseconds. */
const deadline = 600_000;

/** Turns a wait with no end in sight into `ScalingBlocked` after the deadline. Scaling still continues when it can. */
export function withDeadline(progress: Progress, scaling: ScalingContext): Progress {
  const { finding, until } = progress;
  if (finding.reason !== 'ScalingWaits' || until !== undefined) return progress;
  const { desired, context } = scaling;
  const { scalingWait: before } = context.memory;
  const scalingWait = before?.desired === desired ? before : { desired, since: context.now.monotonic };
  const due = scalingWait.since + deadline;
  if (context.now.monotonic < due) return { ...progress, scalingWait, until: due };
  const message = `${finding.message} Scaling has made no progress for ${deadline / 60_000} minutes. ${whatToInspect(scaling)}`;
  return { finding: { ...finding, reason: 'ScalingBlocked', message }, scalingWait, isStalled: true };
}

function whatToInspect(scaling: ScalingContext): string {
  const { facts, settings, state } = scaling.context;
  const leaving = leavingPod(facts, settings);
  // Without a leader, no pod counts as live.
  const pod = state.leader && podsNotLive(scaling).find((name) => name !== leaving);
  const describe = (object: string) => `kubectl describe ${object} -n ${settings.namespace}`;
  if (pod === undefined)
    return `Fix the cause above. For the state of each member: ${describe(`raft ${facts.cluster.name}`)}`;
  if (facts.pods.get(pod) === 'absent')
    return `Find out why pod ${pod} is not created: ${describe(`statefulset ${pod.replace(/-\d+$/, '')}`)}`;
  return `Find out why pod ${pod} is not a live member: ${describe(`pod ${pod}`)}`;
}
