import { evidence, text } from '../../api/advice/text.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { isKnownReason } from '../../api/status-values.ts';
import { parseTime } from '../../ports/wall-time.ts';
import type { DataComparison } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import { labelIn, memberNameFor, viewLabel } from '../model/identity.ts';
import { podName } from '../model/observation.ts';
import type { Facts } from '../model/observation.ts';
import type { MemberSet, Settings } from '../model/settings.ts';
import { lastQuorumReason, outageStart } from '../model/stored-conditions.ts';
import { startingReason } from './cold-start.ts';
import { isOtherTerm } from './leadership.ts';
import type { PodView } from './leadership.ts';
import { lastKnownVoters } from './leaderless-voters.ts';
import { problem } from './no-leader.ts';
import type { Problem } from './no-leader.ts';
import { omittedVoters } from './omitted-voters.ts';
import { withFact } from './quotation.ts';
import type { RaftState } from './raft-state.ts';
import { ordinalIn } from './responses.ts';
import { volumeOf } from './volumes.ts';

/**
 * Terms only grow, and each has at most one leader. A leader in an earlier term than the recorded one, or in that term
 * in another pod, therefore has another history. It may be a restored backup, or a new cluster that some pods started
 * while the data is on pods that do not respond. It is accepted once no pod could hold the old history: every existing
 * or desired pod is a live member.
 *
 * A sole voter raises its term at every restart, so a later term does not show that it succeeds a leader whose pod still runs.
 */
export function lostHistory(
  facts: Facts,
  settings: Settings,
  raft: RaftState,
  { view, podUid }: PodView,
): Problem | undefined {
  const { term, leaderPodUid = podUid } = facts.cluster.status;
  const known = BigInt(term ?? 0);
  const isOther = view.term < known || (view.term === known && podUid !== leaderPodUid);
  const predecessor =
    raft.voters.length === 1 && podUid !== leaderPodUid ? runningPodWith(leaderPodUid, facts) : undefined;
  if (view.term === 0n || (!isOther && predecessor === undefined)) return undefined;
  const outside = firstPodNotLive(facts, settings, raft);
  if (outside === undefined) return undefined;
  const before =
    view.term < known ? `the cluster already reached term ${known}` : 'another pod was already the leader in that term';
  const sign = isOther ? before : `it is its own only voter, and the previous leader's pod ${predecessor} still runs`;
  const message =
    `${viewLabel(view)} is the leader in term ${view.term}, but ${sign}. Its data is outdated or from another ` +
    `cluster. The operator accepts this leader once every pod is a live member, and ${outside} is not.`;
  return problem('ViewsDisagree', message);
}

/** The member of a Terminating pod may have left on shutdown, and that of a stopped one in a recovery from a minority. */
function runningPodWith(uid: string, { pods }: Facts): string | undefined {
  for (const [name, pod] of pods)
    if (pod !== 'absent' && pod.uid === uid && !pod.terminating && pod.stopped === undefined) return name;
  return undefined;
}

/** The first existing or desired pod whose member is not live. It may hold another history. */
export function firstPodNotLive(
  facts: Facts,
  { statefulSets, namespace }: Settings,
  { live, configuration }: RaftState,
): string | undefined {
  const names = new Set(configuration.filter(({ id }) => live.has(id)).map(({ name }) => name));
  return statefulSets
    .map((memberSet) => firstNotLiveIn(memberSet, facts, (name) => names.has(name), namespace))
    .find((pod) => pod !== undefined);
}

function firstNotLiveIn(
  { set, template }: MemberSet,
  { sets, pods }: Facts,
  isLive: (name: string) => boolean,
  namespace: string,
): string | undefined {
  const isOutside = (ordinal: number) => !isLive(memberNameFor(template, { set, ordinal }, namespace));
  const outside = [...pods].flatMap(([pod, found]) => {
    const ordinal = found === 'absent' ? undefined : ordinalIn(set, pod);
    return ordinal !== undefined && isOutside(ordinal) ? ordinal : [];
  });
  const known = sets.get(set);
  if (typeof known === 'object') {
    const end = known.start + known.replicas;
    // Stops at the first pod that is not live, however large `replicas` is.
    let ordinal = known.start;
    while (ordinal < end && !isOutside(ordinal)) ordinal++;
    if (ordinal < end) outside.push(ordinal);
  }
  return outside.length === 0 ? undefined : podName(set, Math.min(...outside));
}

interface DataCheck {
  readonly voters: string[];
  readonly required: readonly string[];
}

const lossReasons: ReadonlySet<string | undefined> = new Set(['QuorumLost', startingReason]);

/** After these, members may hold different histories under the same cluster ID, member IDs and log positions. */
const suspectReasons: ReadonlySet<string | undefined> = new Set([...lossReasons, 'SplitBrain', 'ViewsDisagree']);

/** A member goes live seconds after its PVC is created, and the two times come from different clocks. Milliseconds. */
const clockSkew = 300_000;

/** Why the voters are not known to hold the same data. Undefined if they are, or nothing suggests otherwise. */
export function dataProblem(facts: Facts, settings: Settings, raft: RaftState): Problem | undefined {
  const { comparison } = facts;
  if (!comparison) return undefined;
  const { liveVoters, configuration } = raft;
  const labels = (ids: readonly string[]) => ids.map((id) => labelIn(configuration, id)).join(', ');
  if (comparison.kind === 'different') {
    const difference = `The data of ${labels(comparison.members)} differs from that of ${labels([comparison.reference])}`;
    return problem('SplitBrain', text`${difference}. ${symptom({ kind: 'DataDiffers' })}`);
  }
  const { voters, required } = openCheck(facts, settings, raft);
  const open = uncompared(voters, comparison);
  if (open.some((id) => liveVoters.includes(id))) return notCompared(comparison);
  const absent = open.filter((id) => required.includes(id));
  if (absent.length === 0) return undefined;
  return problem(
    'ViewsDisagree',
    text`Voters that are not live may hold data that the others lack: ${labels(absent)}. ${symptom({ kind: 'VotersUncompared' })}`,
  );
}

function notCompared(comparison: DataComparison): Problem {
  const state = 'The voters may hold different data after an outage, and have not been compared';
  if (comparison.kind !== 'failed') return problem('ViewsDisagree', `${state} yet.`);
  return problem(
    comparison.isForbidden ? 'AdminForbidden' : 'ViewsDisagree',
    withFact(text`${state}: ${evidence('the store', comparison.cause)}.`, comparison.fact),
  );
}

/** Whether to compare the live voters now. A cluster that is seen for the first time is compared too, but need not be. */
export function isComparisonDue(facts: Facts, settings: Settings, raft: RaftState): boolean {
  const { voters } = openCheck(facts, settings, raft);
  return facts.cluster.status.term === undefined || voters.some((id) => raft.liveVoters.includes(id));
}

/** What the status keeps, so that neither a later problem nor a restart of the operator drops a check. */
export function dataCheckAfter(
  facts: Facts,
  settings: Settings,
  raft: RaftState,
  found: Problem | undefined,
): Pick<RaftClusterStatus, 'dataCheck'> {
  const open = comparisonAfter(facts, settings, raft, found);
  const omitted = found && omittedVoters(facts, raft);
  return omitted ? { dataCheck: { voters: [], ...open.dataCheck, omitted } } : open;
}

function comparisonAfter(
  facts: Facts,
  settings: Settings,
  raft: RaftState,
  found: Problem | undefined,
): Pick<RaftClusterStatus, 'dataCheck'> {
  const { comparison } = facts;
  if (!comparison) return {};
  const open = openCheck(facts, settings, raft, found);
  const voters = found ? open.voters : uncompared(open.voters, comparison);
  const required = voters.filter((id) => comparison.kind === 'different' || open.required.includes(id));
  // An empty list records that this loss of quorum calls for no comparison.
  if (voters.length === 0) return lossReasons.has(found?.reason) ? { dataCheck: { voters } } : {};
  return { dataCheck: { voters, ...(required.length > 0 && { required }) } };
}

/** Whether the status shows a healthy cluster, and the same pod still leads in the same term. */
export function isUneventful(status: RaftClusterStatus, readings: Facts['readings']): boolean {
  return status.dataCheck === undefined && status.leader !== undefined && isSameLeader(status, readings);
}

export function isSameLeader({ term, leaderPodUid }: RaftClusterStatus, readings: Facts['readings']): boolean {
  return readings.some(
    ({ podUid, result }) =>
      podUid === leaderPodUid &&
      result.kind === 'view' &&
      result.view.role === 'Leader' &&
      String(result.view.term) === term,
  );
}

/** The voters that still have to be compared: all of them after a sign of another history, else those on record. */
function openCheck(facts: Facts, settings: Settings, raft: RaftState, found?: Problem): DataCheck {
  const { dataCheck } = facts.cluster.status;
  const { voters, quorum } = raft.voters.length > 0 ? raft : lastKnownVoters(facts, settings);
  const replaced = replacedVolumes(facts, settings).filter((id) => voters.includes(id));
  const last = lastQuorumReason(facts);
  const isSuspect =
    (last !== undefined && !isKnownReason(last)) ||
    (suspectReasons.has(last) && dataCheck?.voters.length !== 0) ||
    (suspectReasons.has(found?.reason) && found?.isOfStoppedPods !== true) ||
    replaced.length > 0 ||
    isOtherTerm(facts.cluster.status, raft.leader);
  return {
    voters: voters.filter((id) => isSuspect || dataCheck?.voters.includes(id)),
    // A quorum on new volumes agrees with itself, whatever the others hold.
    required: [
      ...(dataCheck?.required ?? []),
      ...(replaced.length >= quorum ? voters.filter((id) => !replaced.includes(id)) : []),
    ],
  };
}

/** Members whose PVCs are newer than the last time they are known to have been live, even if the operator was down since. */
function replacedVolumes(facts: Facts, settings: Settings): readonly string[] {
  const { members = [], leader, term } = facts.cluster.status;
  // Before the first leader, new volumes are those of a new cluster. Under the same leader, they get its history.
  if (term === undefined || isSameLeader(facts.cluster.status, facts.readings)) return [];
  return members.flatMap(({ id, name = id, live, since }) => {
    const moment = live && leader !== undefined ? Number(parseTime(since)) + clockSkew : outageStart(facts);
    return volumeOf({ id, name }, moment, facts, settings) === 'replaced' ? id : [];
  });
}

function uncompared(voters: readonly string[], comparison: DataComparison): string[] {
  return voters.filter((id) => comparison.kind !== 'same' || !comparison.members.includes(id));
}
