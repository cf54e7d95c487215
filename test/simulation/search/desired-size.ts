import type { Oracles } from '../oracles/oracles.ts';
import { votersOf } from '../store/raft/configuration.ts';
import { cluster, namespace } from '../world/world.ts';
import type { World } from '../world/world.ts';
import { blamesStreamsWrongly } from './stuck-streams.ts';
import { rolloutRisksData } from './unblocked.ts';
import { followRemedies } from './user/follow-remedies.ts';
import { remediesOf } from './user/remedies.ts';

/** Covers the hourly removal budget, and then the time after which scaling reports that it is stuck. Milliseconds. */
const patience = 90 * 60_000;

/**
 * L2: once faults have stopped and the store has a quorum, the desired size is reached, or `Stalled` names what the
 * user must do. Unlike rule L, this has no exception for pods that do not start or do not join.
 */
export async function expectDesiredSize(world: World, oracles: Oracles): Promise<void> {
  const isOver = (): boolean => oracles.isBroken || shortfall(world) === undefined;
  // A rollout that waits for the user can hold up scaling. The size then has to be reached once its remedy is followed.
  await world.until(() => isOver() || (isStalled(world) && hasRolloutCommand(world)), patience);
  if (isOver()) return;
  if (hasRolloutCommand(world)) {
    await followRemedies(world, oracles);
    if (await world.until(isOver, patience)) return;
  }
  oracles.fail('L2', shortfall(world) ?? '');
}

function isStalled({ status }: World): boolean {
  return status.conditions?.some(({ type }) => type === 'Stalled') === true;
}

function hasRolloutCommand({ status }: World): boolean {
  const isWaiting = status.conditions?.some(({ reason }) => reason === 'RolloutWaiting') === true;
  return isWaiting && remediesOf(status).some(({ isCommand }) => isCommand);
}

/** Why the outcome is not acceptable yet; undefined if it is. */
function shortfall(world: World): string | undefined {
  const { store, kubernetes, status } = world;
  const { spec } = kubernetes.objects.get('raftclusters', cluster.namespace, cluster.name) ?? {};
  const name = spec?.scaling?.statefulSet ?? spec?.members[0]?.statefulSet ?? '';
  const set = kubernetes.objects.get('statefulsets', namespace, name);
  if (spec?.replicas === undefined || !set || !store.hasQuorum) return undefined;
  const [scaled, stalled] = ['Scaled', 'Stalled'].map((type) => status.conditions?.find((each) => each.type === type));
  if (scaled?.status === 'True' && set.spec.replicas === spec.replicas) return undefined;
  const state = `${name} has ${set.spec.replicas} of ${spec.replicas} replicas`;
  if (stalled?.status !== 'True') return `${state} and is not Stalled: ${scaled?.reason}: ${scaled?.message}`;
  if (blamesStreamsWrongly(world, stalled.message))
    return `${state} and is Stalled, although every stream can move: ${stalled.message}`;
  if (stalled.message.includes('DisruptionGuarded') && rolloutRisksData(world)) return undefined;
  // A deadline turns every deadlock into Stalled. That counts only if a pod really needs the user.
  const isTimedOut =
    ['RolloutWaiting', 'PodPresent', 'PodTerminating', 'DeadVoterPending'].includes(stalled.reason) ||
    stalled.message.includes('no progress for');
  if (isTimedOut && !needsUser(world, spec.scaling?.addMembers === true ? name : undefined))
    return `${state} and is Stalled, although nothing needs the user: ${stalled.message}`;
  return undefined;
}

/** Whether a voter is down, or a pod is not a running member. Adding an empty pod of `managedSet` is the operator's job. */
function needsUser(world: World, managedSet: string | undefined): boolean {
  const { store, kubernetes } = world;
  if (store.runningVoters.length < votersOf(store.committed).length) return true;
  return kubernetes.objects.list('pods', namespace).some((pod) => {
    const { name } = pod.metadata;
    const member = store.committed.find(({ id }) => store.podOf(id) === name);
    if (member) return store.node(member.id) === undefined;
    const isEmpty = store.disk(kubernetes.volumes.diskOf(pod)).member === undefined;
    return !(isEmpty && name.replace(/-\d+$/, '') === managedSet);
  });
}
