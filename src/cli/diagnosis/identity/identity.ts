/** Members whose pods have another name or address than the store remembers. It sends no request. */
import type { Finding } from '../../../api/advice/finding.ts';
import { ranked } from '../../../api/advice/ranking.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences } from '../../../api/advice/text.ts';
import { isStarting } from '../../../membership/assess/non-members.ts';
import { desiredPodsOf } from '../../../membership/model/observation.ts';
import { showsContact } from '../../../membership/state/signs-of-life.ts';
import { storeWords } from '../../io/repeated-flags.ts';
import { readTimeOf } from '../../kube/snapshot.ts';
import { found, withVia } from '../findings.ts';
import { responds } from '../members.ts';
import { podFailure } from '../pod-failure.ts';
import type { DraftReport } from '../report.ts';
import type { Subject } from '../subject.ts';
import type { IdentityChange, StoredIdentity } from './compare.ts';
import { compareIdentities, goesByPodIp } from './compare.ts';
import type { PresentIdentity } from './present.ts';
import { presentIdentities } from './present.ts';
import type { IdentitySite } from './repairs.ts';
import { addressRecovery, changeFindings } from './repairs.ts';

export function checkIdentities(diagnosis: DraftReport, subject: Subject): DraftReport {
  if (diagnosis.staleness) return diagnosis;
  const { store, members, findings } = diagnosis;
  const [stored, pods] = [storedIdentities(diagnosis, subject), podIdentities(diagnosis, subject)];
  const changes = compareIdentities(store, stored, pods).filter(
    ({ kind, present }) => kind === 'name' || isUp(present, diagnosis, subject),
  );
  const isLive = ({ member }: IdentityChange) => members.some(({ id, state }) => id === member.id && state === 'live');
  const hasLeader = members.some(({ role }) => role === 'leader');
  const isOnlyFault = pods.every((each) => isUp(each, diagnosis, subject)) && hasNoOtherOutage(diagnosis);
  // A recovery can lose data, so it needs more moved voters than the store can spare.
  const unmoved = members.filter(({ id, isVoter }) => isVoter && changes.every(({ member }) => member.id !== id));
  const movesMatter = hasLeader || (isOnlyFault && unmoved.length < (diagnosis.quorum ?? 0));
  const broken = changes.filter((change) => !isLive(change) && (change.kind === 'name' || movesMatter));
  const site = { diagnosis, subject, pods };
  const own = [
    ...[...Map.groupBy(broken, ({ kind }) => kind).values()].flatMap((group) =>
      changeFindings(group, hasLeader ? 'Membership' : 'QuorumLost', site),
    ),
    ...changeFindings(
      changes.filter((change) => !broken.includes(change)),
      'Remark',
      site,
    ),
    ...(stored.every(({ address }) => address === '') ? unseenAddressFindings(site) : []),
  ].map((finding) => withVia(finding, subject.via));
  // Other advice on these members would wait for pods that do not exist, or revert a name.
  const explained = new Set(
    broken.flatMap(({ member, present, after }) => [member.id, member.name, present.pod.name, after]),
  );
  const isSuperseded = ({ source, subjects }: Finding) =>
    source === 'QuorumLost' || source === 'QuorumUnknown'
      ? broken.length > 0 && isOnlyFault
      : ['Membership', 'Pod', 'Member'].includes(source) &&
        subjects.length > 0 &&
        subjects.every((each) => explained.has(each));
  return { ...diagnosis, findings: ranked([...own, ...findings.filter((finding) => !isSuperseded(finding))]) };
}

/** What a changed identity looks like to the rules on quorum. */
const effects: ReadonlySet<string> = new Set([
  'AdminUnreachable',
  'IdentityMismatch',
  'NoLeader',
  'QuorumLost',
  'Unmanaged',
]);

/** No voter's pod is gone, and nothing else explains the lack of a leader, such as a second cluster or lost volumes. */
function hasNoOtherOutage({ members, findings }: DraftReport): boolean {
  const onQuorum = findings.filter(({ source }) => source === 'QuorumLost' || source === 'QuorumUnknown');
  return (
    members.every(({ podStatus }) => !['scaled away', 'missing'].includes(podStatus)) &&
    onQuorum.every(({ cause }) => effects.has(cause))
  );
}

function viewsOf({ inspection }: Subject) {
  return inspection ? [...inspection.context.raft.views, ...inspection.context.raft.misnamed] : [];
}

function storedIdentities({ members }: DraftReport, subject: Subject): readonly StoredIdentity[] {
  const views = viewsOf(subject);
  return members.map(({ id, name, pod, state, reason }) => ({
    id,
    name,
    pod,
    address: subject.inspection?.context.raft.configuration.find((each) => each.id === id)?.address ?? '',
    runsIn: responds({ state }) ? pod : views.find(({ view }) => view.memberId === id)?.pod,
    isHeard: reason === 'StillAlive' || views.some(({ view }) => showsContact(view.records.get(id))),
  }));
}

/** In a direct query only the server's own word counts, because its configuration need not use the variable. */
function podIdentities({ store }: DraftReport, subject: Subject): readonly PresentIdentity[] {
  const views = viewsOf(subject);
  return presentIdentities(store, subject.snapshot).map((each) => {
    if (subject.inspection) return { ...each, name: views.find(({ pod }) => pod === each.pod.name)?.view.name };
    return podFailure(each.pod, subject.settings) ? { ...each, name: undefined } : each;
  });
}

/** A pod that is down, sealed, empty or out of the plugin's reach has another cause first. */
function isUp({ pod }: PresentIdentity, { findings }: DraftReport, { settings, inspection }: Subject): boolean {
  const isWaiting = findings.some(
    ({ cause, subjects }) => ['VaultSealed', 'VaultUninitialized'].includes(cause) && subjects.includes(pod.name),
  );
  return !isWaiting && !podFailure(pod, settings) && inspection?.unreached.has(pod.name) !== true;
}

/** No member shows the addresses without a leader, and no status has them. A pod that goes by its IP has probably lost its own. */
function unseenAddressFindings(site: IdentitySite): readonly Finding[] {
  const { diagnosis, subject, pods } = site;
  const { members, findings, namespace } = diagnosis;
  const seen = { facts: subject.snapshot, now: { wall: readTimeOf(subject.snapshot) } };
  const suspects = pods.filter((each) => goesByPodIp(each) && isUp(each, diagnosis, subject));
  const names = suspects
    .map(({ pod }) => pod.name)
    .filter((name) => !members.some(({ pod, state }) => pod === name && state === 'live'));
  if (names.length === 0) return [];
  const state = 'The members know each other by pod IP, and a recreated pod has a new one.';
  if (members.some(({ role }) => role === 'leader')) {
    const query = step(
      { kind: 'QueryPods', namespace, store: storeWords(subject.given) },
      { lead: 'To compare the addresses, run' },
    );
    return [found('Membership', 'PodIpsChanged', sentences(state, query), ...names)];
  }
  const isLeaderless = findings.some(({ cause }) => cause === 'NoLeader') && members.every(responds);
  // An etcd member that restarts without quorum does not respond.
  const isSilent = !members.some(responds) && suspects.every(({ pod }) => !pod.ready && !isStarting(pod.name, seen));
  const isWhole =
    suspects.length === [...subject.snapshot.sets.values()].flatMap(desiredPodsOf).length &&
    members.every(({ podStatus }) => podStatus !== 'scaled away') &&
    findings.every(({ cause }) => cause !== 'VolumesLost');
  if (!isWhole || !(isLeaderless || isSilent)) return [];
  const recovery = addressRecovery('If their logs show that they dial IPs that no pod has', diagnosis);
  return [found('QuorumLost', 'PodIpsChanged', sentences(state, ...recovery), ...names)];
}
