import { conditionTypes } from '../../../api/conditions.ts';
import type { ConditionType } from '../../../api/conditions.ts';
import type { ScalingPlan } from '../../plan/scaling.ts';
import { quorumHealth, readiness, scaleDownSafety } from './health.ts';
import { joining } from './joining.ts';
import { membersSync } from './members-sync.ts';
import { overduePod, overdueRemoval } from './overdue.ts';
import { disksUnseen, memberStuck, reconciliation, removalBlocked, stall } from './progress.ts';
import { replacementProgress } from './replacement.ts';
import type { Reported, Results } from './results.ts';

/** The conditions that are present, in their order. */
export function draftConditions(results: Results): readonly (readonly [ConditionType, Reported])[] {
  const { context, guard } = results;
  const health = quorumHealth(results);
  const failing = stall(context);
  const ongoing = failing
    ? undefined
    : (overdue(results.scaling) ?? reconciliation(results) ?? resizing(results.scaling));
  const replacement = replacementProgress(results);
  // Scaling and rollouts wait for a pod that is being replaced.
  const blocker = failing ?? replacement.stalled;
  const { reconciling, stalled } = blocker ? { stalled: blocker } : progressOf(ongoing, results);
  const found: Record<ConditionType, Reported | undefined> = {
    Ready: readiness(results, { health, failing, stalled, reconciling: ongoing ?? replacement.ongoing }),
    QuorumHealthy: health,
    MembersInSync: membersSync(results),
    ScaleDownSafe: scaleDownSafety(results),
    RemovalBlocked: removalBlocked(results),
    Scaled: results.scaling?.finding,
    SizeContested: results.scaling?.contested,
    DisruptionGuarded: guard.condition,
    Reconciling: stalled ? undefined : (reconciling ?? replacement.ongoing ?? joining(results)),
    Stalled: stalled,
    Suspended: undefined,
  };
  return conditionTypes.flatMap((type) => (found[type] ? [[type, found[type]] as const] : []));
}

/** At most one of the two conditions. An unreachable size or overdue work needs a user, but the cluster may still be Ready. */
function progressOf(
  ongoing: Reported | undefined,
  results: Results,
): { readonly reconciling?: Reported; readonly stalled?: Reported | undefined } {
  const { guard } = results;
  // Scaling and rollouts wait for such a pod too.
  const pod = overduePod(results);
  if (pod?.reason === 'PodTerminating') return { stalled: pod };
  if (ongoing?.reason === 'ScalingBlocked' || ongoing?.reason === 'ScalingOverruled') return { stalled: ongoing };
  // Whatever is ongoing may be waiting for that rollout.
  const late = guard.stalled ?? pod ?? overdueRemoval(results);
  if (ongoing) return late ? { stalled: late } : { reconciling: ongoing };
  return { stalled: memberStuck(results) ?? disksUnseen(results.context) ?? late };
}

/** A member that waits for its pod to be deleted is part of the wait, and must not hide that scaling has stalled. */
function overdue(scaling: ScalingPlan | undefined): Reported | undefined {
  return scaling?.isStalled === true ? resizing(scaling) : undefined;
}

function resizing(scaling: ScalingPlan | undefined): Reported | undefined {
  if (!scaling || scaling.finding.status === 'True' || scaling.finding.reason === 'Hibernating') return undefined;
  return { ...scaling.finding, status: 'True' };
}
