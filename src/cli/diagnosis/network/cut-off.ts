import type { Finding } from '../../../api/advice/finding.ts';
import { joinWindow } from '../../../membership/assess/non-members.ts';
import { isCause } from '../findings.ts';
import type { DraftReport } from '../report.ts';
import type { Peer } from './peers.ts';

/** These causes say only what is the case. Any other, also one that is added later, is better than a guess at the network. */
const symptoms: ReadonlySet<string> = new Set([
  'AdminUnreachable',
  'DataNotCompared',
  'ErrorsLogged',
  'InRange',
  'MemberNotLive',
  'NoErrorLogged',
  'NoLeader',
  'NoPodReady',
  'NotAsked',
  'PodSilent',
  'PodUnread',
  'QuorumLost',
  'QuorumUncertain',
  'Starting',
  'StatusOutdated',
  'StreamsOffline',
  'Unreachable',
  'ViewsDisagree',
]);

/** The same beside a leader. Without one, the store may only have to be initialized. */
const failedJoins: ReadonlySet<string> = new Set(['Joining', 'NotClustered', 'VaultUninitialized']);

/** The pod's log says that it cannot reach a peer, but not why. */
export function showsLostPeer({ cause }: Finding): boolean {
  return cause === 'PeerUnreachable' || cause === 'PeerUnresolved';
}

/** The findings that name a cause, and not only a symptom. */
export function explanations({ members, findings }: DraftReport): readonly Finding[] {
  const hasLeader = members.some(({ role }) => role === 'leader');
  return findings.filter(
    (finding) => isCause(finding) && !symptoms.has(finding.cause) && !(hasLeader && failedJoins.has(finding.cause)),
  );
}

/** The pods that log a lost peer, or have run for a while outside the cluster without a known cause. */
export function cutOffPods(diagnosis: DraftReport, pods: readonly Peer[], now: number): ReadonlySet<string> {
  const { members, findings, staleness, quorum = Math.floor(pods.length / 2) + 1 } = diagnosis;
  const hasLeader = members.some(({ role }) => role === 'leader');
  const logged = findings.filter(showsLostPeer);
  const known = explanations(diagnosis).filter((finding) => !showsLostPeer(finding));
  if (staleness || known.some(({ subjects }) => subjects.length === 0)) return new Set();
  const isLeaderless = findings.some(({ source }) => source === 'QuorumLost');
  const silent = findings.filter(({ cause }) => cause === 'PodSilent');
  const withoutLeader = findings.filter(({ cause }) => cause === 'NoLeader');
  const cutOff = pods.filter(({ name, ready, startedAt = Infinity, startingSince }) => {
    const member = members.find(({ pod }) => pod === name);
    const isAbout = ({ subjects }: Finding) => subjects.some((each) => each === name || each === member?.name);
    if (member?.state === 'live') return false;
    // That also explains why it exits.
    if (logged.some(isAbout)) return true;
    if (member?.state === 'sealed' || known.some(isAbout)) return false;
    // A process that stops responding after it was Ready hangs.
    if (startingSince === undefined && silent.some(isAbout)) return false;
    // A Ready pod that we cannot read may be well, unless it responds that it has no leader.
    const isUnknown = hasLeader ? member?.state === 'unknown' : !isLeaderless && !withoutLeader.some(isAbout);
    if (ready && isUnknown) return false;
    return now >= startedAt + joinWindow;
  });
  // Too few pods elect no leader on any network.
  return new Set(hasLeader || cutOff.length >= quorum ? cutOff.map(({ name }) => name) : []);
}
