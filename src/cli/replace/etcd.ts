/** An etcd member's ID belongs to its volume, so the old member is removed before the pod starts on an empty one. */
import type { OtherCommand } from '../../api/advice/command.ts';
import type { Etcdctl } from '../../api/advice/commands/plugin/store-clients.ts';
import { text } from '../../api/advice/text.ts';
import { stores } from '../../api/stores.ts';
import { labelOf } from '../../api/text.ts';
import { memberNameOf, templateProblem } from '../../membership/assess/rejoining.ts';
import { explain } from '../../membership/diagnose/advice/explain.ts';
import { alarmAdvice } from '../../membership/diagnose/pods/alarms.ts';
import type { Alarm } from '../../membership/model/evidence.ts';
import { peerUrlOf } from '../../membership/model/peer-address.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import { peerOf, unsafe, unverified } from './procedure.ts';
import type { Objection, Procedure } from './procedure.ts';
import type { Subject } from './subject.ts';

export function etcdProcedure(subject: Subject): Procedure | Objection {
  const objection = startupObjection(subject) ?? alarmObjection(subject);
  if (objection) return objection;
  const { pod, members, workload, cluster } = subject;
  const peer = peerOf(subject);
  const client = etcdctlIn(subject, peer.pod, peer.id);
  // A member that was added and never started is the pod's next one.
  const old = members.find(({ neverRan }) => neverRan !== true);
  const isLeader = old !== undefined && cluster.context.state.leader?.pod === pod.name;
  const preparation: readonly OtherCommand[] = isLeader
    ? [{ kind: 'ExecEtcdMoveLeader', client: etcdctlIn(subject, peer.pod, old.id), to: peer.id }]
    : [];
  const removal: readonly OtherCommand[] = [
    ...(old ? [{ kind: 'ExecEtcdRemoveMember', client, member: old.id, isLive: subject.isLive } as const] : []),
    ...(alarmsOf(subject) === undefined ? [] : [{ kind: 'ExecEtcdDisarmAlarms', client } as const]),
  ];
  if (workload.set.startup?.kind === 'joinsFixedPeers') {
    const joining = fixedPeerJoining(subject, client);
    return 'verdict' in joining
      ? joining
      : { ...joining, preparation, removal: [...removal, ...(joining.removal ?? [])] };
  }
  const down = downVoter(subject);
  const when = down ? `, once ${labelOf(down)} is live or replaced too` : '';
  const notes = [`The start script adds the empty pod as a new member${when}.`];
  // Such a script would discard the old data and join again on the old volume, just before that is deleted.
  const stopsFirst = workload.set.startup?.kind === 'repairsItself';
  if (!stopsFirst) return { notes, preparation, removal };
  return {
    notes,
    preparation: isLeader ? preparation : [{ kind: 'ExecEtcdListMembers', client }],
    stopsFirst,
    removal,
  };
}

function startupObjection({ workload: { set }, ordinal, pod, cluster }: Subject): Objection | undefined {
  const problem = templateProblem(set, ordinal, cluster.context);
  if (problem !== undefined) return unsafe(explain(problem, cluster));
  if (set.startup === undefined || set.startup.kind === 'bootstraps')
    return unverified(
      'The pod template does not show that an empty pod joins the cluster instead of starting a second one. ' +
        'Check that yourself, and follow docs/guides/replace-member.md#unknown-start-scripts.',
    );
  // Without a `rollingUpdate` block, Kubernetes recreates pods from the old template until the rollout reaches them.
  const keepsTemplate =
    set.strategy !== 'OnDelete' && (ordinal < set.start + set.partition || set.isUnpartitioned === true);
  if (!keepsTemplate || pod.revision === set.revision) return undefined;
  return unverified(
    `Pod ${pod.name} would be recreated from an older template, which may start a second cluster. ` +
      `First set updateStrategy OnDelete on StatefulSet ${set.name}.`,
  );
}

function alarmsOf({ cluster }: Subject): readonly Alarm[] | undefined {
  return cluster.context.state.leader?.view.alarms;
}

/** A new member would copy the fault of another one, so the only alarm that is allowed is this member's own corruption. */
function alarmObjection(subject: Subject): Objection | undefined {
  const alarms = alarmsOf(subject);
  if (alarms === undefined) return undefined;
  const isOwn = alarms.every(
    ({ name, members }) =>
      name === 'CORRUPT' && members.length === 1 && subject.members.some(({ id }) => id === members[0]),
  );
  const remedy = alarmAdvice(alarms, subject.cluster.context.settings, false);
  return isOwn ? undefined : unsafe(text`Replacing ${subject.pod.name} does not clear this alarm. ${remedy}`);
}

/** etcd adds no member while another voter is down. */
function downVoter({ cluster: { context }, members }: Subject) {
  const { configuration, live } = context.raft;
  return configuration.find((each) => each.suffrage === 'Voter' && !live.has(each.id) && !members.includes(each));
}

/** Without a start script, the member is added as a learner, which does not count towards quorum while its pod starts. */
function fixedPeerJoining(subject: Subject, client: Etcdctl): Procedure | Objection {
  const { workload, pod, ordinal, members, cluster } = subject;
  const { raft, settings } = cluster.context;
  const down = downVoter(subject);
  if (down)
    return unsafe(
      `etcd adds no member while ${labelOf(down)} is down. Restore that voter first. If its data is lost too, see ` +
        'docs/guides/replace-member.md#several-broken-members.',
    );
  if (isAddedByOperator(subject)) return { notes: ['The operator adds the empty pod as a learner, and promotes it.'] };
  const notes = ['The last command waits up to 10 minutes for the new learner to catch up, and promotes it.'];
  const added = members.find(({ neverRan }) => neverRan === true);
  if (added?.suffrage === 'Voter') return { notes: ['The empty pod starts as the member that was added for it.'] };
  if (added) return { notes, completion: [{ kind: 'ExecEtcdPromoteLearner', client, member: added.id }] };
  const peerUrl = members[0]?.peerUrl ?? peerUrlOf(pod.name, workload.set.name, raft.configuration, settings);
  if (peerUrl === undefined) return unverified(`The peer URL of ${pod.name} cannot be derived from the members.`);
  const name = memberNameOf(workload.set, ordinal, cluster.context);
  return {
    notes,
    removal: [{ kind: 'ExecEtcdAddLearner', client, name, peerUrl }],
    completion: [{ kind: 'ExecEtcdPromoteLearner', client }],
  };
}

function isAddedByOperator({ raftCluster, workload: { set } }: Subject): boolean {
  if (!raftCluster) return false;
  const { size, automatic, suspend } = settingsOf(set.namespace, raftCluster.spec);
  return size?.set === set.name && size.addsMembers === true && automatic && !suspend;
}

/** How to run etcdctl in `pod`, against one member only: an endpoint of the pod template may lead to the member that is removed. */
function etcdctlIn(subject: Subject, pod: string, memberId: string): Etcdctl {
  const { workload, cluster, inspection } = subject;
  const { container, hints, set } = workload;
  const { isTls, credentials } = inspection.discovered;
  const address = cluster.context.raft.configuration.find(({ id }) => id === memberId)?.address ?? '';
  const endpoint = `${isTls ? 'https' : 'http'}://${address.replace(/:\d+$/, '')}:${hints.port ?? stores.Etcd.port}`;
  const isSet = (option: string) => container.variable(`ETCDCTL_${option.toUpperCase()}`) !== undefined;
  const serverFile = (name: string) =>
    container.flag(name) ?? container.variable(`ETCD_${name.toUpperCase().replaceAll('-', '_')}`);
  const files = Object.entries(isTls ? tlsFiles : {}).flatMap(([option, name]) => {
    const path = serverFile(name);
    return path === undefined || isSet(option) ? [] : [[option, path] as const];
  });
  const secret = credentials.password?.source;
  const user = credentials.username?.value ?? stores.Etcd.auth.username;
  return {
    namespace: set.namespace,
    pod,
    container: container.name,
    endpoint,
    hasEndpointsVariable: isSet('endpoints'),
    files: Object.fromEntries(files),
    login: secret?.kind === 'Secret' && !isSet('user') ? { user, secret: secret.name, key: secret.key } : undefined,
  };
}

/** The options of etcdctl, and the server's settings whose files it can use for them. */
const tlsFiles = { cacert: 'trusted-ca-file', cert: 'cert-file', key: 'key-file' };
