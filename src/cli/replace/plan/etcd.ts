/** An etcd member's ID belongs to its volume, so the old member is removed before the pod starts on an empty one. */
import type { Message } from '../../../api/advice/message.ts';
import { text } from '../../../api/advice/text.ts';
import { labelOf } from '../../../api/text.ts';
import type { ClusterAssessment } from '../../../membership/assess/assess.ts';
import { templateProblem } from '../../../membership/assess/rejoining.ts';
import { explain } from '../../../membership/diagnose/advice/explain.ts';
import { alarmAdvice } from '../../../membership/diagnose/pods/alarms.ts';
import { secondVoterWarning } from '../../../membership/diagnose/pods/start-script.ts';
import type { Member } from '../../../membership/model/evidence.ts';
import { podOfMember } from '../../../membership/model/identity.ts';
import { isDesired } from '../../../membership/model/observation.ts';
import type { SetFacts } from '../../../membership/model/observation.ts';
import { peerUrlOf } from '../../../membership/model/peer-address.ts';
import { restoresSnapshots } from '../../../stores/etcd/bitnami.ts';
import type { ManagingOperator } from '../../operation/operator-facts.ts';
import { vouchedJoin } from './join-evidence.ts';
import { unsafe, unverified } from './procedure.ts';
import type { JoinEvidence, Objection, Procedure } from './procedure.ts';
import { inOrder, requestStep } from '../request.ts';
import type { Request } from '../request.ts';
import type { PodToReplace } from '../read/subject.ts';

const peerListEdits =
  'The peer list must name exactly the members and the next pod, so the command stops for each edit of that list.';

const snapshotWarning =
  'With disasterRecovery, a pod that restarts while too few others are healthy replaces its data with a snapshot. ' +
  'That includes this pod, if it is released because another voter fails. Take a snapshot first.';

export function etcdProcedure(subject: PodToReplace): Procedure | Objection {
  const { pod, members, workload, cluster, record, request, isLive } = subject;
  const hasFixedPeers = workload.set.startup?.kind === 'joinsFixedPeers';
  // A member that was added and never started is the pod's next one. But a start script adds its own voter, and Bitnami's
  // cannot while another has the pod's peer URL.
  const isNext = ({ neverRan, suffrage }: Member) => neverRan === true && (hasFixedPeers || suffrage !== 'Voter');
  const removal = members.find((member) => !isNext(member))?.id;
  const old = removal ?? record?.member;
  const joins = joinEvidence(subject);
  if ('verdict' in joins) return joins;
  const objection = oldTemplateObjection(subject) ?? alarmObjection(old, subject);
  if (objection) return objection;
  const blocker = blockingVoter(cluster, request);
  // A live member would be removed for nothing.
  if (blocker !== undefined && (hasFixedPeers || isLive)) return unsafe(blocker);
  const changes = { joins, removal, alarm: cluster.context.state.leader?.view.alarms && old };
  if (!hasFixedPeers)
    return { ...changes, notes: [...scriptWarnings(subject), ...(blocker === undefined ? [] : [blocker])] };
  const edits = downVoters(cluster).some((voter) => !members.includes(voter)) ? [peerListEdits] : [];
  if (!managesLearner(workload.set, subject.operator))
    return { ...changes, notes: ['The operator adds the empty pod as a learner, and promotes it.', ...edits] };
  const added = members.find(({ neverRan }) => neverRan === true);
  if (added?.suffrage === 'Voter')
    return { ...changes, notes: ['The empty pod starts as the member that was added for it.'] };
  const notes = ['The empty pod is added as a learner, and promoted once it has caught up.', ...edits];
  if (added) return { ...changes, notes };
  const { raft, settings } = cluster.context;
  const learner =
    members[0]?.peerUrl ?? record?.peerUrl ?? peerUrlOf(pod.name, workload.set.name, raft.configuration, settings);
  if (learner === undefined) return unverified(`The peer URL of ${pod.name} cannot be derived from the members.`);
  return { ...changes, notes, learner };
}

/** Without a start script, the pod joins as a learner, which does not count towards quorum while it starts. */
export function managesLearner(set: SetFacts, operator: ManagingOperator | undefined): boolean {
  return set.startup?.kind === 'joinsFixedPeers' && operator?.addsMembersOf !== set.name;
}

function joinEvidence(subject: PodToReplace): JoinEvidence | Objection {
  const { workload, ordinal, pod, cluster } = subject;
  const problem = templateProblem(workload.set, ordinal, cluster.context);
  if (problem !== undefined) return unsafe(explain(problem, cluster));
  const { startup } = workload.set;
  if (startup?.kind === 'joinsFixedPeers') return { kind: 'setting', name: '--initial-cluster-state=existing' };
  if (startup && startup.kind !== 'bootstraps') return { kind: startup.source };
  const check =
    `Confirm that on an empty volume, the start script runs \`member add\` for ${pod.name}, even if that pod founded the ` +
    'cluster, and starts etcd with `--initial-cluster-state=existing`.';
  return vouchedJoin(subject, restoresSnapshots(workload.container.spec) ? `${snapshotWarning} ${check}` : check);
}

function scriptWarnings({ workload, cluster, members }: PodToReplace): readonly string[] {
  const others = cluster.context.raft.voters.filter((id) => members.every((member) => member.id !== id));
  return [
    others.length === 1 && secondVoterWarning(workload.set),
    restoresSnapshots(workload.container.spec) && snapshotWarning,
  ].filter((warning) => warning !== false);
}

function oldTemplateObjection({ workload: { set }, ordinal, pod }: PodToReplace): Objection | undefined {
  // Without a `rollingUpdate` block, Kubernetes recreates pods from the old template until the rollout reaches them.
  const keepsTemplate =
    set.strategy !== 'OnDelete' && (ordinal < set.start + set.partition || set.isUnpartitioned === true);
  if (!keepsTemplate || pod.revision === set.revision) return undefined;
  return unverified(
    `Pod ${pod.name} would be recreated from an older template, which may start a second cluster. ` +
      `First set updateStrategy OnDelete on StatefulSet ${set.name}.`,
  );
}

/** A new member would copy the fault of another one, so the only alarm that is allowed is this member's own corruption. */
function alarmObjection(
  member: string | undefined,
  { cluster: { context }, pod }: PodToReplace,
): Objection | undefined {
  const alarms = context.state.leader?.view.alarms;
  if (alarms === undefined) return undefined;
  const isOwn = alarms.every(
    ({ name, members }) => name === 'CORRUPT' && members.length === 1 && members[0] === member,
  );
  const remedy = alarmAdvice(alarms, context.settings, false);
  return isOwn ? undefined : unsafe(text`Replacing ${pod.name} does not clear this alarm. ${remedy}`);
}

/** etcd adds no member while any of these is listed. */
export function downVoters({ context: { raft } }: ClusterAssessment): readonly Member[] {
  return raft.configuration.filter(({ id, suffrage }) => suffrage === 'Voter' && !raft.live.has(id));
}

/** Why no member can be added, if the cause is a voter that this request does not replace. */
export function blockingVoter(cluster: ClusterAssessment, request: Request): Message | undefined {
  const { settings, facts } = cluster.context;
  const others = downVoters(cluster).filter(({ name }) => !request.pods.includes(podOfMember(name, settings) ?? ''));
  const [first] = others;
  if (!first) return undefined;
  const state = `etcd adds no member while ${labelOf(first)} is down.`;
  const pods = cluster.assessments.flatMap(({ target: { id, pod, podOrdinal } }) =>
    others.some((each) => each.id === id) && isDesired(podOrdinal, facts) ? String(pod) : [],
  );
  if (pods.length < others.length) return `${state} Restore that voter, or remove it if its pod is permanently gone.`;
  const together = requestStep(
    settings.namespace,
    { ...request, pods: inOrder([...request.pods, ...pods]) },
    { condition: 'If its data is lost too', lead: 'replace them in turn with' },
  );
  return text`${state} Restore that voter. ${together}`;
}
