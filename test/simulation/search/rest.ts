import { protectedOrdinals } from '../../../src/api/spec.ts';
import type { ClusterObject, PodObject } from '../kubernetes/storage/objects-of.ts';
import type { Oracles } from '../oracles/oracles.ts';
import { unregisteredWriter } from '../oracles/progress/verdict.ts';
import { votersOf } from '../store/raft/configuration.ts';
import { cluster, namespace } from '../world/world.ts';
import type { World } from '../world/world.ts';
import { blamesStreamsWrongly, isHeldByStreams } from './stuck-streams.ts';
import type { Stage } from './fault.ts';
import { decommissionOutlived } from './user/decommission-outlived.ts';
import { startUncomparedVoter } from './user/start-uncompared.ts';

/** Milliseconds allowed for recovery: a backoff of up to 5 minutes, a Lease expiry and a poll. */
const patience = 20 * 60_000;
/** Milliseconds until every pod that can restart has done so. */
const firstRead = 4 * 60_000;
/** Milliseconds until the hourly removal budget is available again. */
const budget = 75 * 60_000;
/** At two removals an hour, this many hours remove more members than a run has. */
const mostHours = 5;

/** Ends the fault phase: restores the spec and makes sure that an operator runs. */
export function calm(world: World, stage: Pick<Stage, 'start'>): void {
  const { users } = world.kubernetes;
  users.editCluster(cluster, (spec) => ({
    ...spec,
    suspend: false,
    decommission: [],
    members: spec.members.map((member) => ({ ...member, memberId: '{pod}' })),
    removal: { ...spec.removal, mode: 'Automatic' },
  }));
  if (world.operators.every(({ isOver }) => isOver)) stage.start();
  world.trace.log('calm', 'the faults have stopped');
}

/**
 * Liveness: if a quorum exists, every removable member is removed, the RaftCluster becomes Ready, and nothing more is
 * sent. Returns how the run ended, and reports violations to the oracles.
 */
export async function expectRest(
  world: World,
  oracles: Oracles,
  isBroken: () => boolean,
  atLength: boolean,
): Promise<string> {
  const end = await endOf(world, oracles, isBroken, atLength);
  // Lost data excuses everything else, so it must not be the operator's doing.
  if (!isBroken()) oracles.ownEvictions.checkLostData();
  return isBroken() ? 'violated' : end;
}

async function endOf(world: World, oracles: Oracles, isBroken: () => boolean, atLength: boolean): Promise<string> {
  const rests = (): boolean => {
    decommissionOutlived(world, oracles);
    return isBroken() || unrest(world) === undefined;
  };
  let isAtRest = await world.until(rests, firstRead);
  // Every pod that could return has done so, so any remaining obstacle is permanent.
  const obstacle = isAtRest || isBroken() ? undefined : excuseOf(world);
  if (obstacle !== undefined) return obstacle;
  if (!isAtRest) isAtRest = await world.until(rests, patience - firstRead);
  if (!isAtRest && (await startUncomparedVoter(world))) isAtRest = await world.until(rests, patience);
  for (let hour = 0; hour < mostHours && !isAtRest && isSpent(world); hour++)
    isAtRest = await world.until(rests, budget);
  if (isBroken()) return 'violated';
  const excuse = excuseOf(world);
  if (excuse !== undefined) return excuse;
  if (!isAtRest) {
    oracles.fail('L', unrest(world) ?? 'not at rest');
    return 'violated';
  }
  const sent = oracles.sends.members.length;
  await world.timeline.run(world.now + (atLength ? 3_600_000 : 30_000), isBroken);
  // A lost disk is detectable only once the pod has started on another one.
  const lost = new Set(world.status.removals?.flatMap(({ member, lostDisk }) => (lostDisk ? member : [])));
  const more = oracles.sends.members.slice(sent).filter((member) => !lost.has(member));
  if (more.length > 0 && excuseOf(world) === undefined)
    oracles.fail('L', `${more.join(', ')} sent after the cluster had settled`);
  return isBroken() ? 'violated' : 'settled';
}

/** Whether a dead member or a planned step waits for `maxPerHour`. */
function isSpent(world: World): boolean {
  const isStepHeld = scaledIn(world)?.message.includes('spec.removal.maxPerHour') === true;
  return isStepHeld || (world.status.members ?? []).some(({ reason }) => reason === 'BudgetSpent');
}

/** Reasons for which scaling waits for the user. */
const waitsForUser: ReadonlySet<string> = new Set(['ScalingBlocked', 'ScalingOverruled']);

/** Describes what is still pending, or returns undefined if the cluster has settled. */
function unrest(world: World): string | undefined {
  const object = world.kubernetes.objects.get('raftclusters', cluster.namespace, cluster.name);
  if (!object) return 'there is no RaftCluster';
  // A store that has just recovered has yet to elect a leader.
  if (world.store.hasQuorum && world.store.leader === undefined) return 'the store has no leader';
  const undesired = undesiredPods(world);
  if (undesired.length > 0) return `${undesired.join(', ')} has not terminated`;
  const ghosts = removable(world, object);
  if (ghosts.length > 0) return `${ghosts.join(', ')} is not desired, but is still a member`;
  const { runningVoters } = world.store;
  const unseen = votersOf(world.store.committed).find(
    ({ id }) => !runningVoters.includes(id) && world.status.members?.some((row) => row.id === id && row.live),
  );
  if (unseen) return `the status does not show that ${unseen.id} is gone`;
  const going = world.status.members?.find(({ verdict }) => verdict === 'Waiting' || verdict === 'Removing');
  if (going) return `${going.id} is still to be removed: ${going.message}`;
  if (world.status.removal) return `the removal of ${world.status.removal.member} has not finished`;
  const scaled = scaledIn(world);
  if (object.spec.replicas !== undefined && scaled?.observedGeneration !== object.metadata.generation)
    return `the status does not show that ${object.spec.replicas} pods are desired`;
  if (scaled && scaled.status !== 'True' && !waitsForUser.has(scaled.reason))
    return `${scaled.reason}: ${scaled.message}`;
  if (scaled && blamesStreamsWrongly(world, scaled.message)) return `every stream can move: ${scaled.message}`;
  if (scaled && !isSizeSeen(world)) return 'the status does not show the current replicas';
  if (scaled?.reason === 'ScalingBlocked' && mayStillVote(world, object))
    return 'the number of voters may still change';
  const ready = world.status.conditions?.find(({ type }) => type === 'Ready');
  if (ready?.status === 'True' || staysUnready(world)) return undefined;
  if (ready?.reason === 'MemberMissing' && unregisteredWriter(world) !== undefined) return undefined;
  return `Ready is ${ready?.status}: ${ready?.reason}: ${ready?.message}`;
}

/** A learner may promote itself or be promoted, and a recent promotion shows only at the next poll. */
function mayStillVote(world: World, { spec }: ClusterObject): boolean {
  const { store, options, status } = world;
  const learners = store.committed.filter(({ suffrage }) => suffrage === 'Nonvoter');
  const isPromoted = ({ id }: { readonly id: string }): boolean => {
    if (options.etcd?.joins === 'learning first') return true;
    const place = placeOf(world, store.podOf(id));
    return options.etcd?.joins === 'announced' && place !== undefined && isDesired(world, place, spec.replicas);
  };
  return learners.some(isPromoted) || votersOf(store.committed).length !== status.voters;
}

/** A StatefulSet may have been scaled back, or recreated with the same replicas, after the last status was written. */
function isSizeSeen({ kubernetes, status: { statefulSets = [], scaling } }: World): boolean {
  return statefulSets.every(({ name, replicas }) => {
    const set = kubernetes.objects.get('statefulsets', namespace, name);
    return set?.spec.replicas === replicas && (scaling?.statefulSet !== name || scaling.uid === set.metadata.uid);
  });
}

function scaledIn({ status }: World) {
  return status.conditions?.find(({ type }) => type === 'Scaled');
}

function isReady({ status }: PodObject): boolean {
  return status.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') ?? false;
}

/** Pods that are no longer desired but still exist. */
function undesiredPods(world: World): readonly string[] {
  return world.kubernetes.objects.list('pods', namespace).flatMap(({ metadata: { name } }) => {
    const place = placeOf(world, name);
    return place === undefined || isDesired(world, place) ? [] : [name];
  });
}

/** Unprotected members whose ordinal is out of range. */
function removable(world: World, { spec }: ClusterObject): readonly string[] {
  return world.store.committed.flatMap(({ id }) => {
    const place = placeOf(world, world.store.podOf(id));
    if (place === undefined || isDesired(world, place) || isHeldByStreams(world, id)) return [];
    const index = spec.members.findIndex(({ statefulSet }) => statefulSet === place.set);
    return index < 0 || protectedOrdinals(spec, index).includes(place.ordinal) ? [] : [id];
  });
}

/**
 * Whether the user must step in: a protected or unmanaged member is gone, a StatefulSet was recreated, or the cleanup
 * attempts are exhausted.
 */
function staysUnready(world: World): boolean {
  const blocked = new Set([
    'Protected',
    'Unmanaged',
    'MinVoters',
    'TargetReplaced',
    'IdentityMismatch',
    'DecommissionSpent',
  ]);
  const isDecommissioned = (id: string): boolean =>
    world.raftCluster?.spec.decommission.includes(world.store.shownId(id)) === true;
  return (world.status.members ?? []).some(
    ({ id, verdict, reason }) =>
      (blocked.has(reason) && !(reason === 'Unmanaged' && isDecommissioned(id))) ||
      (verdict === 'Blocked' && reason === 'DataAtRisk' && isHeldByStreams(world, id)),
  );
}

/** Why liveness cannot be expected in this state. */
function excuseOf(world: World): string | undefined {
  const { store, kubernetes } = world;
  // An empty member rejoined under its old ID, or all pods returned empty. The views need not agree then.
  if (store.ledger.breaches.length > 0) return 'the store lost what was committed';
  if (!store.hasQuorum) return 'quorum lost';
  if (store.leader === undefined) return 'no leader';
  if (store.ledger.histories.filter(({ entries }) => entries.length > 0).length > 1 && isSplit(world))
    return 'split brain';
  const sets = kubernetes.objects.list('statefulsets', namespace);
  if (sets.length < world.options.sets.length) return 'a set is missing';
  if (sets.every(({ spec }) => spec.replicas === 0)) return 'hibernating';
  if (staysUnready(world)) return 'waits for the user';
  const pods = sets.reduce((sum, { spec }) => sum + spec.replicas, 0);
  if (undesiredPods(world).length > 0) return 'pods do not end';
  const isRunning =
    kubernetes.objects.list('pods', namespace).filter(({ status }) => status.phase === 'Running').length >= pods;
  if (!isRunning) return 'pods do not start';
  // For example, a process that outlived its force-deleted pod left the cluster. The successor rejoins only on restart.
  const members = new Set(store.committed.map(({ id }) => store.podOf(id)));
  const isOut = kubernetes.objects.list('pods', namespace).some(({ metadata: { name } }) => !members.has(name));
  if (isOut) return 'a node stays out of the cluster';
  // For example, a member has lost its disk and is still listed. Scaling waits until the user removes it.
  const isStuck = kubernetes.objects.list('pods', namespace).some((pod) => !isReady(pod));
  return isStuck && scaledIn(world)?.reason === 'ScalingWaits'
    ? 'sizes wait for a node that does not start'
    : undefined;
}

/** Whether leaders of two different clusters are running. */
function isSplit({ store }: World): boolean {
  const lineages = [...store.nodes.values()].flatMap(({ raft }) => (raft.isLeader ? [raft.disk.lineage] : []));
  return new Set(lineages).size > 1;
}

function placeOf(world: World, pod: string): { readonly set: string; readonly ordinal: number } | undefined {
  const [, set = '', ordinal] = /^(.*)-(\d+)$/.exec(pod) ?? [];
  return world.options.sets.some(({ name }) => name === set) ? { set, ordinal: Number(ordinal) } : undefined;
}

/** Uses the StatefulSet's replicas by default. */
function isDesired(
  world: World,
  { set, ordinal }: { readonly set: string; readonly ordinal: number },
  replicas?: number,
): boolean {
  const object = world.kubernetes.objects.get('statefulsets', namespace, set);
  if (object === undefined) return true;
  const start = object.spec.ordinals?.start ?? 0;
  return ordinal >= start && ordinal < start + (replicas ?? object.spec.replicas);
}
