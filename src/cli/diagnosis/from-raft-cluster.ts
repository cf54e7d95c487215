import type { Finding } from '../../api/advice/finding.ts';
import { isKnownSource, ranked } from '../../api/advice/ranking.ts';
import { step } from '../../api/advice/step.ts';
import type { Step } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { SelfReport } from '../../api/status-members.ts';
import { podName } from '../../membership/model/observation.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import type { MemberRow } from '../../membership/status/status.ts';
import { storeArgumentsOf, storeWords } from '../io/repeated-flags.ts';
import { viaRaftCluster } from '../io/steps.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { certificateFindings, hasExpiredCertificate } from './certificates.ts';
import { found, inNameOrder, isEmpty, merged, withoutNeedlessLabel, withVia } from './findings.ts';
import type { ReportFinding } from './findings.ts';
import { byName, memberReport, outdatedFindings, responds, withoutResponders } from './members.ts';
import type { MemberReport, Response } from './members.ts';
import { offlineStreamsHint } from './offline-streams.ts';
import { operationOf } from './operation.ts';
import { failureFindings, podFailures } from './pod-failure.ts';
import type { PodFailure } from './pod-failure.ts';
import { streamFindings } from './replicas.ts';
import { conditionOf } from './report.ts';
import type { DraftReport } from './report.ts';
import { standingReport } from './standings.ts';
import type { StoredCluster } from './stored-cluster.ts';
import { findAmong, memberFinding, quoted, storedFindings } from './stored-findings.ts';
import { unsealFindings } from './vault-setup.ts';
import { conclude, faultsIn, toleranceGain } from './headlines.ts';

const shownRemovals = 5;
const sealed: SelfReport = 'Sealed';

/** The start of a diagnosis: the store as the operator last saw it, checked against the pods that exist now. */
export function diagnosisFromRaftCluster(cluster: StoredCluster, snapshot: Snapshot): DraftReport {
  const { name, spec, status } = cluster;
  const rows = status.members ?? [];
  const sealedPods = (status.absentees ?? []).filter(({ selfReport }) => selfReport === sealed).map(({ pod }) => pod);
  const settings = settingsOf(snapshot.namespace, spec);
  const down = podFailures(snapshot, settings);
  const members = rows
    .map((row) => ({
      ...memberReport(row, status, snapshot, responseIn(row, down)),
      ...(row.reason !== 'InRange' && { reason: row.reason }),
    }))
    .toSorted(byName);
  const { namespace } = snapshot;
  const operation = operationOf({ ...cluster, namespace });
  const { state: guardState, problem } = operation.disruptionGuard;
  const standings = standingReport(status, snapshot, settings);
  const { outsiders } = standings;
  const conclusion = conclude(status, members, snapshot, {
    sealedPods,
    downPods: [...down.keys()],
    standings,
    guard: problem && guardState,
  });
  const stored = storedFindings({ ...cluster, namespace });
  const ofMembers = memberFindings(status, stored, members, down);
  const failures = failureFindings(withoutResponders(down, members), ofMembers);
  const causes = [
    ...failures.causes,
    ...conditionFindings(status, stored),
    ...(conditionOf(status, 'Stalled')?.reason === 'StoreAlarm' ? [] : streamFindings(members, 'Pod')),
    ...podFindings(status, stored, down, outsiders),
    ...ofMembers,
    ...failures.look,
    ...ownAdvice(cluster, members, namespace),
    ...unsealFindings(spec.store.type, [...sealedPods, ...sealedMembers(members)], snapshot),
    ...stored.filter((finding) => !isKnownSource(finding)),
  ];
  const remarks = [
    ...stored.filter(({ source }) => source === 'Remark'),
    ...certificateFindings(status, causes),
    ...offlineStreamsHint({ namespace, spec }, members, down),
    ...toleranceGain(conclusion),
    ...outdatedFindings(snapshot).map((finding) => withVia(finding, viaRaftCluster(storeArgumentsOf(spec)))),
  ];
  return {
    namespace,
    name,
    store: spec.store.type,
    statefulSets: spec.members.map(({ statefulSet }) => statefulSet),
    ...conclusion,
    ...staleness(cluster, namespace),
    findings: ranked([...causes, ...standings.findings, ...remarks]),
    operation,
    removals: (status.removals ?? []).slice(-shownRemovals).toReversed(),
  };
}

function sealedMembers(members: readonly MemberReport[]): readonly string[] {
  return members.flatMap(({ state, pod = '' }) => (state === 'sealed' ? pod : []));
}

/** The pods that are missing have findings of their own. */
function conditionFindings(status: RaftClusterStatus, stored: readonly Finding[]): readonly Finding[] {
  const health = conditionOf(status, 'QuorumHealthy');
  const faults = faultsIn(status).filter(({ source }) => source !== 'Membership' && source !== 'QuorumUnknown');
  const unknown = health?.status === 'Unknown' ? [{ source: 'QuorumUnknown', condition: health } as const] : [];
  return [...faults, ...unknown].map(
    ({ source, condition: { reason, message } }) => findAmong(stored, source) ?? quoted(source, reason, message),
  );
}

/** Why pods are not members. Without a verified leader, the finding on quorum gives the cause for all pods. */
function podFindings(
  status: RaftClusterStatus,
  stored: readonly Finding[],
  down: ReadonlyMap<string, PodFailure>,
  outsiders: ReadonlySet<string>,
): readonly ReportFinding[] {
  if (conditionOf(status, 'QuorumHealthy')?.status !== 'True') return [];
  const isAnyMissing = faultsIn(status).some(({ source }) => source === 'Membership');
  const entries = (status.absentees ?? []).flatMap(({ pod, why, message }) => {
    const missing = findAmong(stored, 'Membership', pod);
    const isImplied = down.has(pod) && ['Unreachable', 'NotAsked'].includes(why) && !(missing && isAnyMissing);
    return isImplied || outsiders.has(pod)
      ? []
      : [[pod, missing ?? findAmong(stored, 'Pod', pod) ?? quoted('Pod', why, message, pod)] as const];
  });
  // A pod that does not exist, or whose member is listed, has no row there.
  const rowless = stored
    .filter(
      ({ source, subjects }) => source === 'Membership' && !status.absentees?.some(({ pod }) => pod === subjects[0]),
    )
    .map((finding) => [finding.subjects[0] ?? '', finding] as const);
  return merged(inNameOrder([...entries, ...rowless]));
}

/** Why members are not live, and their repairs. */
function memberFindings(
  status: RaftClusterStatus,
  stored: readonly Finding[],
  members: readonly MemberReport[],
  down: ReadonlyMap<string, PodFailure>,
): readonly ReportFinding[] {
  const rows = status.members ?? [];
  const [health, stalled] = [conditionOf(status, 'QuorumHealthy'), conditionOf(status, 'Stalled')];
  const hasLeader = health?.status === 'True';
  // The first member that a check blocks for this reason is the one that stalls the operator.
  const stalling = hasLeader && rows.find(({ verdict, reason }) => verdict === 'Blocked' && reason === stalled?.reason);
  const entries = members.flatMap(({ id, name, pod = '', state }) => {
    const row = rows.find((each) => each.id === id);
    if (!row || row === stalling || (!hasLeader && (state !== 'dead' || row.reason === health?.reason))) return [];
    // A live member whose streams lag has a repair too.
    if (row.live && row.replicaProblem !== 'NotCurrent' && !findAmong(stored, 'Member', name)?.steps[0]) return [];
    const finding = memberFinding(stored, row, down.has(pod));
    return isEmpty(finding) ? [] : [[name, finding] as const];
  });
  return merged(entries).map((finding) =>
    finding.subjects.some((name) => down.has(name)) ? withoutNeedlessLabel(finding) : finding,
  );
}

/** For a status that does not show the pods as they are, or an operator that cannot reach them. */
function ownAdvice({ name, spec, status }: StoredCluster, members: readonly MemberReport[], namespace: string) {
  const wasLive = ({ id }: MemberReport) => status.members?.some((row) => row.id === id && row.live) === true;
  const isBehind = members.some((member) => !responds(member) && wasLive(member));
  const isCutOff =
    conditionOf(status, 'QuorumHealthy')?.reason === 'AdminUnreachable' && !hasExpiredCertificate(status);
  const request = step({ kind: 'Reconcile', namespace, raftCluster: name }, { lead: 'Run' });
  const query = step(
    { kind: 'QueryPods', namespace, store: storeWords(storeArgumentsOf(spec)) },
    { lead: 'To query the pods without the operator, run' },
  );
  return [
    isBehind && found('Access', 'StatusOutdated', text`The status does not show the latest pod changes. ${request}`),
    isCutOff && found('Access', 'AdminUnreachable', text`${query}`),
  ].filter((finding) => finding !== false);
}

/** Only a member that returned a view has a version. An older operator writes no `selfReport`, which gives `unknown`. */
function responseIn(
  { statefulSet = '', ordinal = -1, version, selfReport }: MemberRow,
  down: ReadonlyMap<string, PodFailure>,
): Response {
  if (down.has(podName(statefulSet, ordinal))) return 'down';
  if (selfReport === sealed) return 'sealed';
  if (selfReport === ('Leaderless' satisfies SelfReport)) return 'view';
  if (selfReport !== undefined) return 'not live';
  return version === undefined ? 'none' : 'view';
}

/** The headline for a status that is stale, which replaces any other. Undefined if it is current. */
function staleness({ name, generation, spec, status }: StoredCluster, namespace: string) {
  const stale = (cause: 'StatusOutdated' | 'Suspended', state: string, remedy: Step) => ({
    headlines: [{ verdict: 'unknown', text: state } as const],
    staleness: found('Status', cause, sentences(state, remedy), name),
  });
  if (status.observedGeneration !== generation) {
    const check = step({ kind: 'CheckInstallation', namespace }, { condition: 'If this persists', lead: 'run' });
    return stale('StatusOutdated', 'The operator has not reconciled the current spec.', check);
  }
  const resume = step({ kind: 'Resume', namespace, raftCluster: name }, { lead: 'To resume, run' });
  return spec.suspend ? stale('Suspended', 'Suspended: the operator does not poll the store.', resume) : undefined;
}
