import { findingOf } from '../../api/advice/finding.ts';
import type { Finding } from '../../api/advice/finding.ts';
import { stepsIn } from '../../api/advice/message.ts';
import type { Message } from '../../api/advice/message.ts';
import { ranked } from '../../api/advice/ranking.ts';
import type { ConditionType } from '../../api/conditions.ts';
import type { Absentee } from '../assess/absentees.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import type { Assessment } from '../assess/assessment.ts';
import { isOverdue } from '../model/wait.ts';
import type { GuardReport } from '../plan/disruption/guard-state.ts';
import { lastingProblemOf } from '../state/replica-problems.ts';
import { withChartWarnings } from './chart-conflicts.ts';
import { draftConditions } from './conditions/conditions.ts';
import { expiringToken, uncomparedCopies } from './conditions/health.ts';
import { missingPods } from './conditions/joining.ts';
import type { Reported, Results } from './conditions/results.ts';
import { noPodReady } from './conditions/serving.ts';
import { withDefaultStep } from './default-steps.ts';
import { explain } from './advice/explain.ts';
import { diagnoseGuard } from './guard/guard.ts';
import { describeOverdue } from './guard/rollout.ts';
import { withStuckPodAdvice } from './guard/stuck-pod.ts';
import { memberMessage } from './member-message.ts';

/** What a reconcile has to tell its users, before any of it is rendered. */
export interface Diagnosis {
  readonly conditions: ReadonlyMap<ConditionType, Reported<Message>>;
  readonly members: readonly (Assessment & { readonly message: Message })[];
  readonly absentees: readonly (Omit<Absentee, 'message'> & { readonly message: Message })[];
  /** What needs attention, the most important first. Empty for a healthy store. */
  readonly findings: readonly Finding[];
}

/** Turns the facts and reasons of the layers below into findings and steps. */
export function diagnose(planned: Omit<Results, 'guard'> & { readonly guard: GuardReport }): Diagnosis {
  const { guard, waits, context } = planned;
  const rollout = guard.outcome.kind === 'maintained' ? guard.outcome.rollout : undefined;
  const stalled = isOverdue('Rollout', waits, context.now) ? describeOverdue(rollout, guard.status) : undefined;
  const results = { ...planned, guard: { ...diagnoseGuard(guard.outcome, context), stalled } };
  const conditions = new Map(
    draftConditions(results).map(([type, draft]) => [type, { ...draft, message: explain(draft.message, results) }]),
  );
  const members = results.assessments.map((member) => ({
    ...member,
    message: withStuckPodAdvice(explain(memberMessage(member, results), results), member.target.pod, context),
  }));
  const absentees = results.absentees.map((each) => ({
    ...each,
    message: withStuckPodAdvice(explain(each.message, results), each.pod, context),
  }));
  const found = [
    ...ofConditions(conditions, results),
    ...ofPods(absentees, results),
    ...ofMembers(members, results),
    ...results.guard.findings,
    ...ofCopies(results),
    ...ofToken(results),
  ];
  return {
    conditions,
    members,
    absentees,
    findings: ranked(found).map((finding) => withChartWarnings(finding, results.context.facts)),
  };
}

/** The guard has its own findings. The other conditions only sum up the members and pods. */
function ofConditions(conditions: Diagnosis['conditions'], cluster: ClusterAssessment): readonly Finding[] {
  const [health, stalled] = (['QuorumHealthy', 'Stalled'] as const).map((type) => conditions.get(type));
  const needsAttention = [
    [health?.status === 'False' ? 'QuorumLost' : 'QuorumUnknown', health?.status !== 'True' && health],
    ['Serving', noPodReady(cluster.context)],
    [stalled?.reason === 'StoreAlarm' ? 'StoreAlarm' : 'Stalled', stalled],
  ] as const;
  return needsAttention.flatMap(([source, reported]) => {
    if (!reported) return [];
    const finding = findingOf({ source, cause: reported.reason, subjects: [] }, reported.message);
    return source === 'Stalled' ? withDefaultStep(finding, reported.reason, cluster) : finding;
  });
}

/** Without a verified leader, the finding on quorum gives the cause for all pods. */
function ofPods(absentees: Diagnosis['absentees'], results: Results): readonly Finding[] {
  if (!results.context.state.leader) return [];
  const missing = missingPods(results);
  const others = absentees
    .filter(({ pod }) => results.standings.pods.get(pod) !== 'Outside' && missing.every((each) => each.pod !== pod))
    .filter(({ why, message }) => why !== 'NotClustered' || stepsIn(message).length > 0);
  return [
    ...missing.map(({ pod, cause, message }) => findingOf({ source: 'Membership', cause, subjects: [pod] }, message)),
    ...others.map(({ pod, why, message }) => findingOf({ source: 'Pod', cause: why, subjects: [pod] }, message)),
  ];
}

function ofMembers(members: Diagnosis['members'], cluster: ClusterAssessment): readonly Finding[] {
  const { context } = cluster;
  return members
    .filter(({ isDead }) => isDead || context.state.leader !== undefined)
    .filter(
      ({ live, target, refusal, message }) =>
        !live ||
        refusal.verdict === 'Blocked' ||
        lastingProblemOf(target.id, context) !== undefined ||
        stepsIn(message).length > 0,
    )
    .map(({ target, refusal, message }) => {
      const { verdict, reason } = refusal;
      const finding = findingOf({ source: 'Member', cause: reason, subjects: [target.name || target.id] }, message);
      return verdict === 'Blocked' || verdict === 'Unmanaged' ? withDefaultStep(finding, reason, cluster) : finding;
    });
}

function ofCopies(results: Results): readonly Finding[] {
  const note = uncomparedCopies(results);
  if (note === undefined) return [];
  const finding = findingOf({ source: 'Data', cause: 'DataNotCompared', subjects: [] }, note);
  return [{ ...finding, noStep: 'The operator tries again at least every ten minutes.' }];
}

function ofToken(results: Results): readonly Finding[] {
  const note = expiringToken(results);
  return note === undefined ? [] : [findingOf({ source: 'Remark', cause: 'TokenExpiring', subjects: [] }, note)];
}
