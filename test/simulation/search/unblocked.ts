import { guardsEvictions, holdsRollouts } from '../kubernetes/disruption/rollout-policy.ts';
import { identityOf, isHealthy, outdatedPods } from '../kubernetes/sets/pod-of-set.ts';
import type { PodObject } from '../kubernetes/storage/objects-of.ts';
import { flawOf } from '../kubernetes/workload.ts';
import { availableVoters, isDesired } from '../oracles/available-voters.ts';
import { podsOf } from '../oracles/budget-history.ts';
import { lastCopyOn } from '../oracles/evictions/copies.ts';
import { hasQuorumWithout } from '../oracles/evictions/harms.ts';
import type { Oracles } from '../oracles/oracles.ts';
import { quorumOf, votersOf } from '../store/raft/configuration.ts';
import { namespace, type World } from '../world/world.ts';

/** Covers the longest backoff of the StatefulSet controller, and a rollout after it. Milliseconds. */
const patience = 30 * 60_000;
/** A rollout passes through unhealthy states, in which nothing is expected. They end within this time. Milliseconds. */
const longestRestart = 45_000;

/**
 * L3: once faults have stopped, pods that are not desired are deleted, and a fixed template reaches every broken pod beside a quorum. If
 * every pod is then a running member, the budget selects exactly the voters and allows every eviction that quorum allows,
 * and a rollout that quorum allows finishes.
 */
export async function expectUnblocked(world: World, oracles: Oracles): Promise<void> {
  let [last, lastAt] = ['', world.now];
  const isOver = (): boolean => {
    const found = blockage(world, oracles);
    if (found !== undefined) [last, lastAt] = [found, world.now];
    return oracles.isBroken || world.now - lastAt > longestRestart;
  };
  if (await world.until(isOver, patience)) return;
  // Only for the failure message.
  const guarded = world.status.conditions?.find(({ type }) => type === 'DisruptionGuarded');
  oracles.fail('L3', `${last}: ${guarded?.message}`);
}

function blockage(world: World, { budgets: { budget } }: Oracles): string | undefined {
  const { store, kubernetes, raftCluster: object } = world;
  if (!object || !guardsEvictions(object)) return undefined;
  const pods = kubernetes.objects.list('pods', namespace);
  const held = pods.find((pod) => !isDesired(world, pod) && kubernetes.rolloutPolicy.denies(pod));
  if (held) return `${held.metadata.name} is not desired, and is held`;
  // The views need not agree then. D4 checks who caused it.
  if (store.ledger.breaches.length > 0) return undefined;
  const broken = holdsRollouts(object) ? pods.find((pod) => mustBeFixed(world, pod)) : undefined;
  if (broken) return `the fixed template does not reach ${broken.metadata.name}`;
  const voters = availableVoters(world).map((id) => store.podOf(id));
  const replicas = kubernetes.objects.list('statefulsets').reduce((sum, { spec }) => sum + spec.replicas, 0);
  const members = new Set(store.committed.map(({ id }) => store.podOf(id)));
  const isWhole = voters.length === votersOf(store.committed).length && store.committed.length === replicas;
  const isMember = (pod: PodObject): boolean => members.has(pod.metadata.name) && flawOf(pod.metadata) === undefined;
  const isRunning = pods.length === replicas && pods.every((pod) => isHealthy(pod) && isMember(pod));
  // The budget allows no eviction while one would erase a voter's data.
  const isDeleting = pods.some((pod) => kubernetes.volumes.mountOf(pod)?.doom === 'has a Terminating PVC');
  if (!isWhole || !isRunning || isDeleting || store.leader === undefined) return undefined;
  if (podsOf(budget).toSorted().join() !== voters.toSorted().join())
    return `the budget selects [${podsOf(budget).join(', ')}], not [${voters.join(', ')}]`;
  // An etcd learner may be promoted at any time.
  const joining = world.options.store === 'Etcd' ? store.committed : votersOf(store.committed);
  const quorum = quorumOf(joining.map((member) => ({ ...member, suffrage: 'Voter' })));
  const forQuorum = Math.max(voters.length - quorum - (object.spec.disruptionGuard?.spareVoters ?? 0), 0);
  // Any two servers may share a stream.
  const spare = world.options.store === 'Nats' ? Math.min(forQuorum, 1) : forQuorum;
  if ((budget?.status.disruptionsAllowed ?? 0) < spare) return `fewer than ${spare} evictions are allowed`;
  const outdated = outdatedPods(kubernetes.objects);
  if (spare > 0 && outdated.length > 0 && !rolloutRisksData(world)) return `${outdated.join(', ')} is not updated`;
  return undefined;
}

/** Whether replacing an outdated pod may lose data or a member, so that only the user can let the rollout continue. */
export function rolloutRisksData(world: World): boolean {
  const { objects } = world.kubernetes;
  const outdated = outdatedPods(objects);
  return objects
    .list('pods', namespace)
    .some((pod) => outdated.includes(pod.metadata.name) && (mayLoseData(world, pod) || cannotRejoin(world, pod)));
}

function cannotRejoin({ kubernetes, options: { store } }: World, pod: PodObject): boolean {
  return (store === 'Etcd' || store === 'Vault') && kubernetes.volumes.mountOf(pod)?.doom === 'has no PVC';
}

/** A pod that its template has broken, unless the operator must leave the decision to the user. */
function mustBeFixed(world: World, pod: PodObject): boolean {
  const { kubernetes, store } = world;
  const flaw = flawOf(pod.metadata);
  const { set = '' } = identityOf(pod) ?? {};
  const spec = kubernetes.objects.get('statefulsets', namespace, set)?.spec;
  // No template undoes a twin. Without a `rollingUpdate` block, the pod might return at its old revision.
  if (flaw === undefined || flaw === 'twin' || spec?.updateStrategy.rollingUpdate === undefined) return false;
  const voters = votersOf(store.committed).map(({ id }) => store.podOf(id));
  // The guard has no part in the rollouts of a StatefulSet without voters, unless it holds them up.
  if (!voters.some((name) => name.replace(/-\d+$/, '') === set) && !kubernetes.rolloutPolicy.denies(pod)) return false;
  if (mayLoseData(world, pod)) return false;
  // Without a quorum, the guard only has to let the controller replace a stopped pod.
  if (!hasQuorumWithout(world, pod)) return flaw === 'crash' && kubernetes.sets.wouldDelete().includes(pod);
  // Only a quorum of several voters can be distinguished from a stray cluster.
  return flaw !== 'stray' || voters.length > 1;
}

/** Only a quorum of the pod's own cluster can show that the data of a pod without a PVC is complete elsewhere. */
function mayLoseData(world: World, pod: PodObject): boolean {
  const doom = world.kubernetes.volumes.mountOf(pod)?.doom;
  if (doom !== 'has no PVC') return doom !== undefined;
  // An Arc writer also keeps files outside the log, which the model leaves out.
  const { store = 'Arc', sets } = world.options;
  if (store === 'Arc' && sets.find(({ name }) => name === identityOf(pod)?.set)?.role !== 'reader') return true;
  // No list of streams shows whether a consumer has its only replica there.
  if (store === 'Nats' && world.nats.streams.of(pod.metadata.name).length > 0) return true;
  return !world.store.hasQuorum || flawOf(pod.metadata) === 'stray' || lastCopyOn(world, pod) !== undefined;
}
