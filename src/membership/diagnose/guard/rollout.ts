import { step as stepOf } from '../../../api/advice/step.ts';
import type { Step, Wording } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { bypassKey } from '../../../api/disruption-guard.ts';
import { someOf } from '../../../api/text.ts';
import { firstFailure } from '../../model/check.ts';
import type { ReadFailure } from '../../model/evidence.ts';
import { symptom } from '../../model/explanation.ts';
import type { SetFacts } from '../../model/observation.ts';
import type { ConditionReport } from '../../model/records.ts';
import { describeDeadline } from '../../model/wait.ts';
import type { GuardReport } from '../../plan/disruption/guard-state.ts';
import { failureOf } from '../../views/not-running.ts';
import { ordinalIn } from '../../views/responses.ts';
import { bypassedPods } from '../../plan/disruption/budget/bypass.ts';
import { knownSets, runningPod, runningPods } from '../../plan/disruption/budget/guard-context.ts';
import type { GuardContext } from '../../plan/disruption/budget/guard-context.ts';
import { isOutdated, outdatedPods, setInRollout } from '../../plan/disruption/budget/outdated-pods.ts';
import type { RolloutStep } from '../../plan/disruption/budget/outdated-pods.ts';
import { failedNewPod, outageRiskOf, wouldContinue } from '../../plan/disruption/rollout/bypass-risk.ts';
import { lacksPvc, lowerPods } from '../../plan/disruption/rollout/controller-checks.ts';
import { scaledAwayPods } from '../../plan/disruption/rollout/controller-work.ts';
import type { Hold } from '../../plan/disruption/rollout/hold.ts';
import { evictionChecks, nextRolloutStep } from '../../plan/disruption/rollout/next-step.ts';
import { leaderLast, recreatableFirst } from '../../plan/disruption/rollout/order.ts';
import { describeUnhealthyPod, failingSinceOf } from '../../plan/disruption/rollout/pod-health.ts';
import type { RolloutContext } from '../../plan/disruption/rollout/pod-health.ts';
import { heldSets } from '../../plan/disruption/rollout/rollout.ts';
import type { RolloutPlan } from '../../plan/disruption/rollout/rollout.ts';
import { podsStuckOnOldTemplate } from '../../plan/disruption/rollout/stuck-pods.ts';
import type { Draft } from '../advice/explain.ts';
import { judgedStep } from '../pods/stop-verdict.ts';

type Sentences = readonly (Draft | Step | undefined)[];

/** What a rolling update waits for. */
export function describeRollout({ next, rolling }: RolloutPlan): Sentences {
  if (!next) return [];
  const { step, hold } = next;
  return [
    `The rollout of StatefulSet ${step.set.name} is waiting to replace pod ${step.pod.name}.`,
    describeStranded(step, rolling),
    hold?.message,
    hold?.kind === 'budget' ? describeDeadlock(step.set, rolling) : undefined,
    changesAccess(step, rolling) ? adviseAccess(step.set) : undefined,
  ];
}

function adviseAccess({ name }: SetFacts): Draft {
  const guide = stepOf(
    { kind: 'FollowAccessGuide', statefulSet: name },
    { condition: 'If the update changes the admin port, TLS or the CA', lead: 'follow docs/guides/tls-and-auth.md' },
  );
  return text`The operator can reach only the updated pods or only the outdated ones. ${guide}`;
}

/** The `Stalled` condition of a rollout that has passed its deadline. */
export function describeOverdue(rollout: RolloutPlan | undefined, status: GuardReport['status']): ConditionReport {
  const step = rollout?.next?.step;
  const set = step?.set.name ?? status?.rollouts?.[0]?.statefulSet;
  const next = step ? `, and is waiting to replace pod ${step.pod.name}` : '';
  const message =
    `The rollout of StatefulSet ${set} has replaced no pod for ${describeDeadline('Rollout')}${next}. ` +
    'The DisruptionGuarded condition has the cause and the remedies.';
  return { status: 'True', reason: 'RolloutWaiting', message };
}

/** The guard counts no pod that is scaled away, and with OrderedReady the controller keeps that pod until the others are Ready. */
function describeDeadlock(set: SetFacts, { context }: RolloutContext): Draft | undefined {
  const ordinals = scaledAwayPods(set, context.facts)
    .filter(({ terminating }) => !terminating)
    .map(({ name }) => Number(ordinalIn(set.name, name)));
  const replicas = Math.max(...ordinals) + 1 - set.start;
  if (set.isParallel === true || replicas <= 0) return undefined;
  const sizes = [{ statefulSet: set.name, replicas }];
  return text`The scale-down waits in turn for every pod to be Ready. ${symptom({ kind: 'SizeNeeded', need: 'RolloutFinishes', sizes })}`;
}

/** What a user can decide once a rollout has stalled: to let Kubernetes continue, or to do more than it would. */
export function describeOverrides(plan: RolloutPlan): Sentences {
  const { next, isStalled, releasedPods, rolling } = plan;
  if (!next?.hold || isStalled !== true || next.hold.kind === 'recentFailure') return [];
  const restart = restartStep(
    next.step.set,
    { condition: 'If the new template is the fix', lead: 'replace the stopped pods with' },
    rolling,
  );
  return [releasedPods && restart, adviseRepair(next.hold, rolling), adviseBypass(plan)];
}

/** No bypass is advised beside such a pod, so its repair is the way out, whatever the rollout waits for first. */
function adviseRepair({ failingPod }: Hold, rolling: RolloutContext): Draft | undefined {
  const failed = failingPod === undefined ? failedNewPod(rolling) : undefined;
  return failed && describeUnhealthyPod(failed, rolling);
}

function adviseBypass({ outdated, risksData, next, rolling }: RolloutPlan): Draft | Step | undefined {
  if (!outdated.some(({ set }) => wouldContinue(set, rolling))) return undefined;
  if (outageRiskOf(outdated, rolling) !== undefined) return undefined;
  const { facts, settings, state } = rolling.context;
  // That pod has its own step, which shows whether the template works before a voter gets it.
  if (state.leader && podsStuckOnOldTemplate(rolling.context).length > 0) return undefined;
  const bypass = stepOf(
    { kind: 'BypassGuard', namespace: settings.namespace, raftCluster: facts.cluster.name },
    { lead: `To hand this rollout to Kubernetes, which may ${risksData ? 'lose data' : 'break quorum'}, run` },
    risksData ? 'MayLoseData' : 'MayLoseQuorum',
  );
  if (next?.hold?.failingPod === undefined) return bypass;
  return text`Old and new pods cannot connect after a change of the TLS CA or of cluster credentials. ${bypass}`;
}

/** Undefined unless a rollout bypasses the guard. */
export function describeBypass({ context }: GuardContext): Draft | undefined {
  const bypassed = bypassedPods(context);
  const sets = new Set(bypassed.map(({ set }) => set.name));
  if (sets.size === 0) return undefined;
  const stuck = bypassed.findLast(({ set, pod }) => lacksPvc(pod, set));
  return sentences(
    `Kubernetes is rolling out StatefulSet ${someOf([...sets])} without regard to quorum, because of the annotation ` +
      `${bypassKey}. The guard resumes when the rollout ends or the template changes.`,
    stuck && `Kubernetes replaces no pod while ${stuck.pod.name} lacks a PVC of volumeClaimTemplates.`,
  );
}

/** With OnDelete the controller updates no pod, so the user has to, and only an eviction consults the budget. */
export function describeOnDelete(rolling: RolloutContext): Draft | undefined {
  const { facts, settings } = rolling.context;
  const sets = heldSets(rolling).filter(({ strategy }) => strategy === 'OnDelete');
  if (sets.length === 0) return adviseUnheld(rolling);
  const names = sets.map(({ name }) => name).join(', ');
  const deletion = settings.deletionGuard?.pods ? 'is subject to spec.deletionGuard' : 'bypasses the guard';
  const state = `StatefulSet ${names} uses OnDelete, and deleting a pod ${deletion}.`;
  const outdated = sets.flatMap((set) => outdatedPods(set, facts));
  const next = nextRolloutStep(recreatableFirst(leaderLast(outdated, rolling)), rolling);
  if (!next) return sentences(state, adviseUnheld(rolling));
  const { step, hold = firstFailure(evictionChecks, step, rolling) } = next;
  // Without a quorum, no voters are known.
  if (hold?.kind === 'budget' && rolling.desiredBudget && rolling.context.raft.voters.length < 3) {
    const patch = rollingUpdateStep(step.set, { lead: 'To accept an outage, use RollingUpdate' }, rolling);
    return text`${state} A restart needs a spare voter. ${patch}`;
  }
  if (hasMixedCredentials(rolling)) {
    const wording = { condition: 'If the update changes them', lead: 'use RollingUpdate' };
    const patch = rollingUpdateStep(step.set, wording, rolling);
    return text`${state} Only some pods accept the credentials, so a restart cannot verify a quorum. ${patch}`;
  }
  if (outdated.every(({ pod }) => failureOf(pod.name, rolling.context) === 'tls')) {
    const wording = {
      condition: 'If the update replaces the CA',
      lead: 'no restart keeps quorum, so use RollingUpdate',
    };
    const restart = restartStep(step.set, { condition: 'Otherwise', lead: 'run' }, rolling);
    return sentences(
      state,
      'TLS fails with every outdated pod.',
      rollingUpdateStep(step.set, wording, rolling),
      restart,
    );
  }
  const advice = text`${state} ${restartStep(step.set, { lead: 'Run' }, rolling)}`;
  if (hold) return hold.kind === 'budget' ? advice : sentences(advice, hold.message);
  const byHand = judgedStep(
    { kind: 'EvictPod', namespace: settings.namespace, pods: [step.pod.name] },
    { lead: 'To update the next pod without the plugin, evict it', form: 'parentheses', isWithoutPlugin: true },
    rolling,
  );
  return sentences(advice, byHand);
}

/** A StatefulSet without voters is not held, but nothing else would say that its update has not happened. */
function adviseUnheld(rolling: RolloutContext): Draft | undefined {
  // A restart is refused until every rolling update has ended.
  if (setInRollout(rolling)) return undefined;
  const set = knownSets(rolling.context).find((each) => outdatedPods(each, rolling.context.facts).length > 0);
  return (
    set &&
    text`StatefulSet ${set.name} has outdated pods and uses OnDelete. ${restartStep(set, { lead: 'Run' }, rolling)}`
  );
}

function restartStep({ name }: SetFacts, wording: Wording, { context }: GuardContext): Step {
  return stepOf({ kind: 'RestartOutdated', namespace: context.settings.namespace, statefulSet: name }, wording);
}

function hasMixedCredentials({ context: { state, raft } }: GuardContext): boolean {
  return state.problem?.reason === 'AdminUnauthorized' && raft.views.length > 0;
}

/** The guard holds the rolling update too, and then says what a bypass risks. */
function rollingUpdateStep({ name }: SetFacts, wording: Wording, { context }: GuardContext): Step {
  return stepOf(
    { kind: 'UseRollingUpdate', namespace: context.settings.namespace, statefulSet: name },
    { ...wording, form: 'parentheses', tail: ', and then bypass the guard.' },
  );
}

/** A lower pod that has to be replaced first, but that Kubernetes recreates from the old template. */
function describeStranded(step: RolloutStep, rolling: RolloutContext): Draft | undefined {
  const { set } = step;
  const stranded = lowerPods(step).find((name) => mustGoFirst(name, set, rolling));
  if (set.isUnpartitioned !== true || stranded === undefined) return undefined;
  const patch = stepOf(
    { kind: 'SetPartition', namespace: rolling.context.settings.namespace, statefulSet: set.name },
    { lead: 'To have it updated first, set a partition', form: 'parentheses' },
  );
  return text`Kubernetes would recreate pod ${stranded} from the old template. ${patch}`;
}

/** A pod counts while it is missing too, so that the text is steady. */
function mustGoFirst(name: string, set: SetFacts, rolling: RolloutContext): boolean {
  const pod = runningPod(name, rolling.context.facts);
  if (!pod) return true;
  const isFailing = pod.ready !== true || failingSinceOf(pod, rolling) !== undefined;
  return isOutdated(pod, set) && (isFailing || lacksPvc(pod, set));
}

const connectionFailures: ReadonlySet<ReadFailure> = new Set(['tls', 'unreachable', 'invalid']);

/** Every Ready pod of one template refuses the operator's connection, and every Ready pod of the other accepts it. */
function changesAccess({ set }: RolloutStep, { context: { facts, raft } }: GuardContext): boolean {
  const pods = runningPods(set, facts)
    .filter(({ ready }) => ready === true)
    .map(({ name, revision }) => {
      const result = raft.newest.get(name)?.result;
      const isRefused = result?.kind === 'failed' && connectionFailures.has(result.failure);
      return { isUpdated: revision === set.revision, isRefused };
    });
  const isMixed = new Set(pods.map(({ isUpdated }) => isUpdated)).size > 1;
  return isMixed && new Set(pods.map(({ isUpdated, isRefused }) => isUpdated === isRefused)).size === 1;
}
