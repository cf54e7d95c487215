import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { dataPolicyOf } from '../data/policies.ts';
import type { Explanation } from '../model/explanation.ts';
import { knownMembers, memberNameFor, nameOf, podOrdinalOf } from '../model/identity.ts';
import { desiredPodsOf, inRange, podName } from '../model/observation.ts';
import type { Facts, PodFacts, SetFacts } from '../model/observation.ts';
import type { MemberSet, Settings } from '../model/settings.ts';
import type { Context } from '../state/context.ts';
import { leavingPod } from '../state/planned-removal.ts';
import { quorumOf } from '../views/quorum.ts';
import { ordinalIn } from '../views/responses.ts';
import { liveMembers } from './member-liveness.ts';
import { sizeWithoutNonMembers } from './non-members.ts';
import { scaleDownWarning } from './rejoining.ts';

/** The cluster-wide numbers that limit a scale-down. */
interface Margin {
  /** Names of all voters. */
  readonly voters: readonly string[];
  /** Names of live voters whose pod is not Terminating. */
  readonly live: ReadonlySet<string>;
  /** Desired pods that are not members yet. Each adds a voter when it joins. */
  readonly joining: number;
  /** The last pod, if its member was removed first. Deleting it costs no vote, and it will not join. */
  readonly leaving?: string | undefined;
  /** Pods that rolling updates may have down at any moment, across all StatefulSets. */
  readonly rolling: number;
  readonly minVoters: number;
}

/**
 * The smallest `replicas` to which this StatefulSet alone can be scaled in one step. The remaining live voters must be
 * a quorum of all voters, including those about to join. Returns `set.replicas` if no smaller count qualifies.
 */
export function minSafeReplicas(set: SetFacts, memberSet: MemberSet, margin: Margin, namespace: string): number {
  const { voters, live, joining, leaving, rolling, minVoters } = margin;
  const spare = live.size - quorumOf(voters.length + joining) - rolling;
  const isLeaving = leaving === podName(set.name, set.start + set.replicas - 1);
  let safe = isLeaving ? set.replicas - 1 : set.replicas;
  let cut = 0;
  while (safe > 0 && cut <= spare) {
    const ordinal = set.start + safe - 1;
    const name = memberNameFor(memberSet.template, { set: set.name, ordinal }, namespace);
    if (voters.includes(name) && memberSet.protectedOrdinals.has(ordinal)) break;
    if (live.has(name)) cut++;
    if (cut > spare || voters.length - cut < minVoters) break;
    safe--;
  }
  return safe;
}

/** Whether the StatefulSet is losing pods. Until they are deleted, the effect of another step is unknown. */
export function isShrinking(set: SetFacts, pods: ReadonlyMap<string, PodFacts | 'absent'>): boolean {
  if (set.deleting || set.statusReplicas > set.replicas) return true;
  return [...pods.keys()].some((name) => {
    const ordinal = ordinalIn(set.name, name);
    return pods.get(name) !== 'absent' && ordinal !== undefined && !inRange(set, ordinal);
  });
}

/** The known members of the store, by name. */
export interface MemberNames {
  /** All members, of any suffrage. */
  readonly members: readonly string[];
  readonly voters: readonly string[];
  /** Names of live voters whose pod is not Terminating. */
  readonly live: ReadonlySet<string>;
}

/**
 * The margin that all StatefulSets share. Undefined while one of them is shrinking or unknown, because no step is safe
 * then. A desired ordinal without a member counts as joining, whether or not its pod exists.
 */
export function marginOf(names: MemberNames, facts: Facts, settings: Settings): Margin | undefined {
  const sets = settings.statefulSets.map((memberSet) => knownSet(memberSet, facts)).filter((set) => set !== undefined);
  const isKnown = settings.statefulSets.every(({ set }) => facts.sets.has(set));
  if (!isKnown || sets.some((set) => isShrinking(set, facts.pods))) return undefined;
  const desired = sets.reduce((sum, { replicas }) => sum + replicas, 0);
  // A pod that lost its data may be listed twice.
  const joined = new Set<string>();
  for (const name of names.members) {
    const podOrdinal = podOrdinalOf(name, settings);
    const isInRange = sets.some((set) => set.name === podOrdinal?.set && inRange(set, podOrdinal.ordinal));
    if (podOrdinal && isInRange) joined.add(podName(podOrdinal.set, podOrdinal.ordinal));
  }
  const next = leavingPod(facts, settings);
  const leaving = next !== undefined && !joined.has(next) ? next : undefined;
  const notJoining = new Set([...neverAdded(sets, settings), ...(leaving ? [leaving] : [])]).difference(joined);
  return {
    voters: names.voters,
    live: names.live,
    joining: desired - joined.size - notJoining.size,
    leaving,
    rolling: sets.reduce((sum, set) => sum + rollingIn(set, facts, settings), 0),
    minVoters: settings.minVoters,
  };
}

/** With `addMembers`, only the operator adds members, and it adds none beyond `spec.replicas`. */
function neverAdded(sets: readonly SetFacts[], { size }: Settings): readonly string[] {
  const set = sets.find(({ name }) => name === size?.set);
  if (!set || size?.addsMembers !== true) return [];
  return desiredPodsOf(set).slice(size.replicas);
}

/** The desired ordinals of a StatefulSet, in the form of the status. */
export function sizeOf({ replicas, start }: SetFacts): { readonly replicas: number; readonly start?: number } {
  return { replicas, ...(start > 0 && { start }) };
}

type StoredRow = NonNullable<RaftClusterStatus['statefulSets']>[number];

/** A stored row with the current PVC retention policy. A request to the scale subresource does not show that to the guards. */
export function withRetention(row: StoredRow, set: SetFacts | undefined): StoredRow {
  if (!set || row.scaleDownDeletesPVCs === set.deletesClaims) return row;
  const { scaleDownDeletesPVCs: _, ...rest } = row;
  return { ...rest, ...(set.deletesClaims === true && { scaleDownDeletesPVCs: true }) };
}

export function knownSet({ set: name }: Pick<MemberSet, 'set'>, { sets }: Pick<Facts, 'sets'>): SetFacts | undefined {
  const set = sets.get(name);
  return set === 'absent' ? undefined : set;
}

type RolloutFacts = Pick<Facts, 'cluster' | 'pods' | 'budgets'>;

/**
 * How many pods a rolling update of this StatefulSet may still stop at once. It skips pods below the partition, so a
 * paused canary counts as none, although the StatefulSet's revisions differ.
 */
export function rollingIn(set: SetFacts, facts: RolloutFacts, settings: Settings): number {
  const old = [...facts.pods.keys()].filter((name) => {
    const [pod, ordinal] = [facts.pods.get(name), ordinalIn(set.name, name)];
    if (typeof pod !== 'object' || ordinal === undefined || !inRange(set, ordinal)) return false;
    return ordinal >= set.start + set.partition && (set.revision === undefined || pod.revision !== set.revision);
  });
  return isRolloutHeld(old, facts, settings) ? 0 : Math.min(set.rolling, old.length);
}

/**
 * The disruption guard holds the rollout although every voter is live, so only a change of size can end the wait. Scaling
 * must not wait for it in turn. Both draw on one budget, so they cannot stop a voter each.
 */
function isRolloutHeld(pods: readonly string[], { cluster, budgets }: RolloutFacts, settings: Settings): boolean {
  const {
    disruptionGuard: { heldPods = [], releasedPods, evictionsAllowed } = {},
    liveVoters,
    voters,
  } = cluster.status;
  const isEnabled = settings.disruptionGuard?.rollouts === true && cluster.isGuardLifted !== true;
  const isEnforced = isEnabled && budgets?.kind === 'known' && budgets.policyProblem === undefined;
  const areHeld = releasedPods === undefined && pods.every((pod) => heldPods.includes(pod));
  return isEnforced && areHeld && evictionsAllowed === 0 && liveVoters === voters;
}

/** The status of one StatefulSet of the spec. */
export interface SetRow {
  readonly row: Omit<StoredRow, 'minSafeCause' | 'scaleDownWarning'>;
  /** Present if data, and not quorum, sets `minSafeReplicas`. */
  readonly minSafeCause: Explanation | undefined;
  readonly scaleDownWarning: Explanation | undefined;
  /** It has at least one pod, and its highest ordinal is not protected. */
  readonly mayShrink: boolean;
}

export function setRows(context: Context): readonly SetRow[] {
  const { facts, settings, raft, acceptedSets } = context;
  const { configuration } = raft;
  const margin = safeMargin(context);
  const live = liveMembers(context);
  const voters = knownMembers(facts, configuration).filter(({ suffrage }) => suffrage === 'Voter');
  return settings.statefulSets.map((memberSet) => {
    const set = knownSet(memberSet, facts);
    const known = acceptedSets.get(memberSet.set);
    const own = voters.filter(({ name }) => podOrdinalOf(name, settings)?.set === memberSet.set);
    const size = set ? sizeOf(set) : lastKnownSize(memberSet, context);
    const { replicas } = size;
    const forQuorum = set ? quorumLimit(set, memberSet, margin, context) : replicas;
    const forData =
      set && (margin !== undefined || forQuorum < replicas) && dataPolicyOf(context).lowestSafeSize(set, context);
    const byData = forData && forData.minSafeReplicas >= forQuorum ? forData : undefined;
    const row = {
      name: memberSet.set,
      ...(known?.uid !== undefined && { uid: known.uid }),
      ...(known?.confirmedMemberId !== undefined && { confirmedMemberId: known.confirmedMemberId }),
      ...size,
      ...(set?.deletesClaims === true && { scaleDownDeletesPVCs: true }),
      voters: own.length,
      liveVoters: own.filter(({ id }) => live.has(id)).length,
      minSafeReplicas: byData?.minSafeReplicas ?? forQuorum,
    };
    return {
      row,
      minSafeCause: byData?.minSafeCause,
      scaleDownWarning: set && scaleDownWarning(set, context),
      mayShrink: set !== undefined && replicas > 0 && !memberSet.protectedOrdinals.has(set.start + replicas - 1),
    };
  });
}

/** `minSafeReplicas` without regard to data. */
export function quorumLimit(set: SetFacts, memberSet: MemberSet, margin: Margin | undefined, context: Context): number {
  const { raft, state, settings, acceptedSets } = context;
  const byMargin = margin ? minSafeReplicas(set, memberSet, margin, settings.namespace) : set.replicas;
  const areMembersKnown = state.committed && raft.misnamed.length === 0 && acceptedSets.get(set.name)?.uid === set.uid;
  if (byMargin < set.replicas || !areMembersKnown) return byMargin;
  const members = raft.configuration.map(({ name }) => name);
  return sizeWithoutNonMembers(set, members, context);
}

type KnownSize = Pick<SetRow['row'], 'replicas' | 'start' | 'lastOrdinals' | 'scaleDownDeletesPVCs'>;

/** For a StatefulSet that was not read. One that does not exist has no replicas, and the guards check its successor. */
function lastKnownSize({ set: name }: MemberSet, { facts }: Context): KnownSize {
  const row: KnownSize = facts.cluster.status.statefulSets?.find((known) => known.name === name) ?? { replicas: 0 };
  const { replicas, start = 0, lastOrdinals, scaleDownDeletesPVCs } = row;
  if (replicas === 0) return { replicas, ...(lastOrdinals && { lastOrdinals }) };
  if (facts.sets.get(name) === 'absent') return { replicas: 0, lastOrdinals: { start, replicas } };
  return { replicas, ...(start > 0 && { start }), ...(scaleDownDeletesPVCs === true && { scaleDownDeletesPVCs }) };
}

/** Undefined if no step is safe: without a leader, while views disagree, or while a StatefulSet shrinks. */
export function safeMargin({ raft, settings, facts, state }: Context): Margin | undefined {
  if (!state.committed) return undefined;
  const { configuration, voters, stayingVoters } = raft;
  const named = (ids: Iterable<string>) => [...ids].map((id) => nameOf(id, configuration));
  const members = configuration.map(({ name }) => name);
  return marginOf({ members, voters: named(voters), live: new Set(named(stayingVoters)) }, facts, settings);
}
