/** What holds back a replacement in any store. A replacement is a restart without the data, so the stop rule applies. */
import { explain } from '../../../membership/diagnose/advice/explain.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { stores } from '../../../api/stores.ts';
import type { Store } from '../../../api/stores.ts';
import { labelOf, someOf } from '../../../api/text.ts';
import { hasShortCopy } from '../../../membership/data/fuller-copies.ts';
import { dataPolicyOf } from '../../../membership/data/policies.ts';
import type { StopRisk } from '../../../membership/data/data-policy.ts';
import type { CheckTable } from '../../../membership/model/check.ts';
import type { ReplicaGroup } from '../../../membership/model/evidence.ts';
import { symptom } from '../../../membership/model/explanation.ts';
import { isDesired } from '../../../membership/model/observation.ts';
import type { PodStorage } from '../../../membership/model/storage.ts';
import { setInRollout } from '../../../membership/plan/disruption/budget/outdated-pods.ts';
import { replacementHold } from '../../../membership/plan/disruption/restart/replacement.ts';
import { nonMemberPods } from '../../../membership/plan/disruption/restart/request.ts';
import { asRollout } from '../../../membership/plan/disruption/restart/restart.ts';
import { symptomOf } from '../../../membership/plan/disruption/rollout/pod-health.ts';
import type { RolloutContext } from '../../../membership/plan/disruption/rollout/pod-health.ts';
import { showsContact } from '../../../membership/state/signs-of-life.ts';
import { holdingsOf, unsupportedIn } from '../../../membership/views/replicas.ts';
import { quoteCondition } from '../../io/conditions.ts';
import { conditionOf } from '../../diagnosis/report.ts';
import { unlessStated, unsafe, unverified } from './procedure.ts';
import type { Objection } from './procedure.ts';
import { possiblyRemoved } from '../read/removed-pods.ts';
import type { PodToReplace } from '../read/subject.ts';

export const replacementChecks: CheckTable<PodToReplace, RolloutContext, Objection> = [
  ['quorumVerified', quorumVerified],
  ['operatorAgrees', operatorAgrees],
  ['storeSupported', storeSupported],
  ['memberKnown', memberKnown],
  ['volumesKnown', volumesKnown],
  ['nothingElseChanges', nothingElseChanges],
  ['oldProcessStops', oldProcessStops],
  ['podMayStop', podMayStop],
  ['othersStayed', othersStayed],
];

/** The store as the stop rule sees it, with only this pod still to be restarted. */
export function rolloutOf({ cluster, pod, inspection, operator }: PodToReplace): RolloutContext {
  // `dataEvidence` decides about these, and no plan is made without it.
  const removed = possiblyRemoved(cluster);
  const restart = { scope: [pod.name], selected: new Set([pod.uid]), nonMembers: nonMemberPods(cluster), removed };
  return asRollout(cluster, { ...restart, ...inspection, operator, failingSince: undefined, now: cluster.context.now });
}

function quorumVerified(
  { pod, cluster, inspection }: PodToReplace,
  { context: { state }, desiredBudget }: RolloutContext,
): Objection | undefined {
  if (desiredBudget !== undefined) return undefined;
  const cause = (state.problem ?? state.disagreement)?.message ?? 'Another voter is impaired, or in another cluster.';
  const refusal = `No quorum is verified, so ${pod.name} may hold data that the others lack. Keep its volume.`;
  if (state.quorumHealthy === 'False') return unsafe(sentences(refusal, explain(cause, cluster)));
  // The store's error would only say that the connection was closed.
  const [name, failure] = [...inspection.unreached].find(([each]) => each !== pod.name) ?? [];
  const unreached = name !== undefined && `Pod ${name} was not reached. ${failure}`;
  return unverified(sentences(refusal, unreached, explain(cause, cluster)));
}

/** Only the operator knows the cluster's history. Empty pods that formed a new cluster look healthy in a single query. */
function operatorAgrees({ raftCluster, pod: { namespace } }: PodToReplace): Objection | undefined {
  const health = raftCluster && conditionOf(raftCluster.status, 'QuorumHealthy');
  if (!raftCluster || health?.status === 'True') return undefined;
  const cause = health ? quoteCondition(health, { ...raftCluster, namespace }) : 'It has no status yet.';
  const message = text`RaftCluster ${raftCluster.name} does not confirm the quorum. ${cause}`;
  return health?.status === 'False' ? unsafe(message) : unverified(message);
}

function storeSupported(_: PodToReplace, { context }: RolloutContext): Objection | undefined {
  const cause = unsupportedIn(context.raft);
  return cause === undefined ? undefined : unverified(cause);
}

function memberKnown({ pod, members }: PodToReplace, { assessments, context }: RolloutContext): Objection | undefined {
  if (members.length > 1)
    return unsafe(
      `Pod ${pod.name} has several members: ${someOf(members.map(labelOf))}. Remove the left-over one first.`,
    );
  const own = [...context.raft.views, ...context.raft.misnamed].find((each) => each.pod === pod.name)?.view.memberId;
  const other = assessments.find(({ target }) =>
    target.id === own ? target.pod !== pod.name : members.length === 0 && target.pod === undefined,
  );
  if (!other) return undefined;
  return unverified(
    `Pod ${pod.name} may run member ${labelOf(other.target)}, whose name does not map to it. Correct that name or ` +
      'spec.members[].memberId, or remove that member.',
  );
}

function volumesKnown({ volumes: { problem, misfit }, assumed }: PodToReplace): Objection | undefined {
  if (problem !== undefined) return unverified(problem);
  if (misfit === undefined || assumed.includes('--volume-fits')) return undefined;
  const vouching = 'If you know that the pod gets an empty volume that fits, pass --volume-fits.';
  return unlessStated('--volume-fits', misfit, vouching);
}

/** A non-voter may be replaced during a membership change, because that change may be waiting for its pod. */
function nothingElseChanges(
  { operator, members, isLive }: PodToReplace,
  rolling: RolloutContext,
): Objection | undefined {
  if (operator?.isChanging === true && members.some(({ suffrage }) => suffrage === 'Voter'))
    return unsafe(
      operator.stall ?? `The operator is changing the members of RaftCluster ${operator.name}. Wait for that.`,
    );
  // A rollout is held until the short copy is replaced.
  const set =
    isLive && !members.some(({ id }) => hasShortCopy(id, rolling.context)) ? setInRollout(rolling) : undefined;
  if (!set) return undefined;
  const status = step(
    { kind: 'FollowRollout', namespace: rolling.context.settings.namespace, statefulSet: set.name },
    { lead: 'Wait for it with' },
  );
  return unsafe(text`StatefulSet ${set.name} is in a rollout. ${status}`);
}

/** A forced deletion does not stop a process, which would then share its identity with the new pod. */
function oldProcessStops(subject: PodToReplace, { context }: RolloutContext): Objection | undefined {
  const { pod, members, isStranded, isHeld, isLive } = subject;
  if (!isStranded)
    return pod.terminating && !isHeld
      ? unsafe(`Pod ${pod.name} is terminating. Try again once it is recreated, or 30s after its grace period.`)
      : undefined;
  const { leader } = context.state;
  const isHeard = members.some(({ id }) => showsContact(leader?.view.records.get(id)));
  if (!isLive && !isHeard) return undefined;
  return unsafe(`Kubernetes cannot stop pod ${pod.name}, and the store still hears from it. Power its node off first.`);
}

function podMayStop(subject: PodToReplace, rolling: RolloutContext): Objection | undefined {
  const { workload, pod, staysStopped, isLive, request } = subject;
  // The order in which Kubernetes creates pods matters only once this one is released.
  const set = staysStopped === true ? { ...workload.set, isParallel: true } : workload.set;
  // The rule takes a pod that we hold, or whose data is broken, for one that has failed on a new template.
  const hold = replacementHold({ set, pod }, rolling, isLive ? [pod.name] : [pod.name, ...request.pods]);
  if (hold?.failingPod === undefined) return hold && unsafe(explain(hold.message, rolling));
  return unsafe(`Pod ${hold.failingPod} ${symptomOf(hold.failingPod, rolling)}. Repair or replace that pod first.`);
}

/** The rule lets a stopped pod go beside other failures. One that we have stopped may still be needed, and can return. */
function othersStayed({ pod, wasStopped, volumes }: PodToReplace, rolling: RolloutContext): Objection | undefined {
  if (!wasStopped || volumes.data.every(({ isDeleting }) => isDeleting)) return undefined;
  const { context, assessments } = rolling;
  const lagging = dataPolicyOf(context).laggingVoters(context);
  const failed = assessments.find(
    ({ target: { id, kind, podOrdinal, pod: name } }) =>
      kind === 'voter' &&
      name !== pod.name &&
      isDesired(podOrdinal, context.facts) &&
      (!context.raft.live.has(id) || lagging.includes(id)),
  );
  return (
    failed && unsafe(`Voter ${labelOf(failed.target)} is down or behind, so the data of ${pod.name} may be needed.`)
  );
}

/** What may exist only on the pod's volume. */
export function dataOnlyOnVolume({ cluster: { context }, pod, workload, members }: PodToReplace): readonly StopRisk[] {
  const { withoutData }: Store = stores[workload.type];
  const keepsNoData =
    withoutData !== undefined && workload.container.variable(withoutData.variable) === withoutData.value;
  const storage: PodStorage = { kind: 'volatile', cause: 'it is replaced', ...(keepsNoData && { keepsNoData }) };
  const facts = { ...context.facts, storage: new Map([[pod.uid, storage]]) };
  const risks = dataPolicyOf(context).stopRisks(pod, true, { ...context, facts });
  if (facts.replicaPlacement?.kind !== 'known') return risks;
  // The policy only says that a stopped pod has not listed its groups. A user who decides on a loss needs their names.
  const id = members[0]?.id ?? '';
  const holdings = holdingsOf(id, facts);
  const hasListed = facts.replicaPlacement.reporters.includes(id);
  const hidden =
    holdings.kind === 'unknown'
      ? [`What only ${pod.name} holds is unknown: ${holdings.cause}.`]
      : [holdings.hidden, hasListed ? [] : holdings.groups.flatMap(hiddenConsumersOf)]
          .filter((names) => names.length > 0)
          .map((names) => `No running pod has a copy of ${someOf(names)}.`);
  const fact = holdings.kind === 'unknown' ? holdings.fact : undefined;
  const remedy = fact && { remedy: sentences(symptom({ kind: 'DriverReports', fact })) };
  return [...risks, ...hidden.map((message) => ({ message, isLasting: true, ...remedy }))];
}

function hiddenConsumersOf({ name, hiddenConsumers = [] }: ReplicaGroup): readonly string[] {
  return hiddenConsumers.map((consumer) => `consumer ${consumer} of ${name}`);
}
