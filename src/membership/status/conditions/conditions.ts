import { conditionTypes, setCondition, withTransitionTime } from '../../../api/conditions.ts';
import type { Condition, ConditionState, ConditionType } from '../../../api/conditions.ts';
import { clipped } from '../../../api/limits.ts';
import { formatTime } from '../../../ports/wall-time.ts';
import type { Findings } from './findings.ts';
import { quorumHealth, readiness, scaleDownSafety } from './health.ts';
import { membersSync } from './members-sync.ts';
import { disksUnseen, memberStuck, reconciliation, removalBlocked, stall } from './progress.ts';
import type { Context } from '../../state/context.ts';
import type { GuardReport } from '../../plan/disruption/guard-state.ts';
import type { ScalingPlan } from '../../plan/scaling.ts';
import type { Finding } from '../../model/records.ts';

export function renderConditions(findings: Findings, guard: GuardReport): Condition[] {
  const { context } = findings;
  const health = quorumHealth(findings);
  const failing = stall(context);
  const ongoing = failing
    ? undefined
    : (overdue(findings.scaling) ?? reconciliation(findings) ?? resizing(findings.scaling));
  const { reconciling, stalled } = failing ? { stalled: failing } : progressOf(ongoing, findings, guard);
  const found: Record<ConditionType, Finding | undefined> = {
    Ready: readiness(findings, { health, stalled: failing, reconciling: ongoing }),
    QuorumHealthy: health,
    MembersInSync: membersSync(findings),
    ScaleDownSafe: scaleDownSafety(findings),
    RemovalBlocked: removalBlocked(findings),
    Scaled: findings.scaling?.finding,
    SizeContested: findings.scaling?.contested,
    DisruptionGuarded: guard.finding,
    Reconciling: reconciling,
    Stalled: stalled,
    Suspended: undefined,
  };
  const { facts, now } = context;
  return conditionTypes
    .map((type) => {
      const finding = found[type];
      const before = facts.cluster.status.conditions?.find((known) => known.type === type);
      return finding && withTransitionTime(before, stateOf(type, finding, facts), formatTime(now.wall));
    })
    .filter((condition) => condition !== undefined);
}

/** At most one of the two conditions. An unreachable size or an overdue rollout needs a user, but the cluster is still Ready. */
function progressOf(
  ongoing: Finding | undefined,
  findings: Findings,
  guard: GuardReport,
): { readonly reconciling?: Finding; readonly stalled?: Finding | undefined } {
  if (ongoing?.reason === 'ScalingBlocked' || ongoing?.reason === 'ScalingOverruled') return { stalled: ongoing };
  // Whatever is ongoing may be waiting for that rollout.
  if (ongoing) return guard.stalled ? { stalled: guard.stalled } : { reconciling: ongoing };
  return { stalled: memberStuck(findings) ?? disksUnseen(findings.context) ?? guard.stalled };
}

/** A member that waits for its pod to be deleted is part of the wait, and must not hide that scaling has stalled. */
function overdue(scaling: ScalingPlan | undefined): Finding | undefined {
  return scaling?.isStalled === true ? resizing(scaling) : undefined;
}

function resizing(scaling: ScalingPlan | undefined): Finding | undefined {
  if (!scaling || scaling.finding.status === 'True' || scaling.finding.reason === 'Hibernating') return undefined;
  return { ...scaling.finding, status: 'True' };
}

/** `conditions` with one type set to `finding`, or removed if that is undefined. */
export function withCondition(
  conditions: readonly Condition[],
  type: ConditionType,
  finding: Finding | undefined,
  { facts, now }: Pick<Context, 'facts' | 'now'>,
): Condition[] {
  if (!finding) return conditions.filter((condition) => condition.type !== type);
  return setCondition(conditions, stateOf(type, finding, facts), formatTime(now.wall));
}

function stateOf(type: ConditionType, { status, reason, message }: Finding, facts: Context['facts']): ConditionState {
  return { type, status, reason, message: clipped(message), observedGeneration: facts.cluster.generation };
}
