import { quorumOf, votersOf } from '../../store/raft/configuration.ts';
import { cluster, namespace, type StoreType, type World, type WorldOptions } from '../../world/world.ts';
import type { Fault, Stage } from '../fault.ts';
import { addOverlaps, delayIn } from './overlaps.ts';

/** A member that lacks a local pod for a while, and is not dead. It takes several steps, timed around the removal delay. */
export interface Absence extends Fault {
  /** The only store that can have it. */
  readonly store?: StoreType;
  /** Changes what the run begins with. */
  readonly prepare?: (world: WorldOptions) => WorldOptions;
}

/** The StatefulSet that founds the store. */
const name = 'arc';

export const absences: readonly Absence[] = [
  { name: 'absence: a member joins from elsewhere', weight: 5, happen: joinFromElsewhere },
  { name: 'absence: a member moves elsewhere', weight: 5, happen: moveElsewhere },
  { name: 'absence: wake-up in steps', weight: 5, happen: wakeInSteps },
  { name: 'absence: a process without a pod is heard again', weight: 3, happen: lingerUnheard },
  { name: 'absence: a member is removed and added by hand', weight: 3, happen: replaceByHand },
  {
    name: 'absence: a process without a disk is heard again',
    weight: 6,
    store: 'Etcd',
    prepare: (world) => ({
      ...world,
      spec: { ...world.spec, removal: { ...world.spec?.removal, lostDisks: 'Remove' } },
    }),
    happen: loseDiskUnheard,
  },
];

/** Another Kubernetes cluster runs a StatefulSet of the same name, whose `ordinals.start` follows the local range. */
function joinFromElsewhere(stage: Stage): string | undefined {
  const { world, random } = stage;
  const { start, replicas } = rangeOf(world);
  const pod = `${name}-${start + replicas + random.pick([0, 0, 3])}`;
  const isTaken = world.store.committed.some(({ id }) => world.store.podOf(id) === pod);
  if (isTaken || world.elsewhere.has(pod) || replicas < 2) return undefined;
  const hosts = ['198.51.100.7', `${pod}.east.example.com`, `${pod}.east.arc.arc.svc.clusterset.local`];
  const host = random.chance(0.75) ? random.pick(hosts) : undefined;
  world.elsewhere.create({ name: pod, host });
  runElsewhere(stage, pod);
  return `${pod} starts elsewhere, as ${host ?? 'its local DNS name'}`;
}

/** The user scales one pod away at either end of the range, and starts it with its data in another cluster. */
function moveElsewhere(stage: Stage): string | undefined {
  const { world, random, later } = stage;
  const { objects, users, volumes } = world.kubernetes;
  const { start, replicas } = rangeOf(world);
  const isLowest = random.chance(0.4);
  const pod = `${name}-${isLowest ? start : start + replicas - 1}`;
  const object = objects.get('pods', namespace, pod);
  if (!object || world.elsewhere.has(pod) || replicas < 3) return undefined;
  const disk = volumes.diskOf(object);
  users.editCluster(cluster, (spec) => ({
    ...spec,
    members: spec.members.map((member) => (isLowest ? { ...member, protectedOrdinals: [] } : member)),
  }));
  users.editSet(world.set(name), (spec) => ({
    ...spec,
    replicas: replicas - 1,
    ...(isLowest && { ordinals: { start: start + 1 } }),
  }));
  later(random.between(0.2, 1.2) * delayIn(world), () => {
    if (objects.get('pods', namespace, pod)) return;
    world.elsewhere.create({ name: pod, disk });
    runElsewhere(stage, pod);
  });
  return `moves ${pod} elsewhere${isLowest ? ', by raising ordinals.start' : ''}`;
}

/** The member restarts now and then. It stops permanently with the other faults, or when a local pod takes its name. */
function runElsewhere(stage: Stage, pod: string): void {
  const { world, random, later } = stage;
  const { elsewhere, timeline, trace } = world;
  const delay = delayIn(world);
  let isOver = false;
  const end = (): void => {
    isOver = true;
    elsewhere.stop(pod);
  };
  const restart = (): void => {
    if (isOver) return;
    const down = random.pick([0.3, 0.7, 1.5]) * delay * random.between(0.7, 1.3);
    trace.log('fault', `${pod} is down elsewhere for ${Math.round(down)} ms`);
    elsewhere.stop(pod);
    timeline.after(down, () => {
      if (isOver) return;
      elsewhere.start(pod);
      run();
    });
  };
  const run = (): void => void timeline.after(random.pick([0.5, 1, 2.5]) * delay + random.between(0, 20_000), restart);
  run();
  later(random.pick([6, 20]) * delay, end);
  world.kubernetes.objects.watch('pods', ({ shown, before }) => {
    if (shown.name === pod && before === undefined) end();
  });
  addOverlaps(stage, pod);
}

/** The store rests at 0 or below its quorum. It then gets a quorum, and the other pods within or after the delay. */
function wakeInSteps(stage: Stage): string | undefined {
  const { world, random, later } = stage;
  const { objects, users } = world.kubernetes;
  const sets = objects
    .list('statefulsets', namespace)
    .map(({ metadata, spec }) => [metadata.name, spec.replicas] as const);
  const { start, replicas } = rangeOf(world);
  const quorum = quorumOf(world.store.committed);
  if (replicas < quorum || votersOf(world.store.committed).length < 3) return undefined;
  const resting = random.chance(0.75) ? 0 : quorum - 1;
  const delay = delayIn(world);
  for (const [set] of sets) users.scale(world.set(set), set === name ? resting : 0);
  later(delay + random.between(5_000, 50_000), () => {
    users.scale(world.set(name), quorum);
    later(random.between(0.3, 1.5) * delay, () => {
      for (const [set, before] of sets) users.scale(world.set(set), before);
    });
    addOverlaps(stage, `${name}-${start + replicas - 1}`);
  });
  return `scales ${name} to ${resting}, to wake it with ${quorum} and then ${replicas} pods`;
}

function lingerUnheard(stage: Stage): string | undefined {
  const { world } = stage;
  const { start, replicas } = rangeOf(world);
  const pod = `${name}-${start + replicas - 1}`;
  if (replicas < 3 || !partitionForAWhile(stage, pod)) return undefined;
  world.kubernetes.users.scale(world.set(name), replicas - 1);
  world.kubernetes.users.forceDeletePod(world.pod(pod));
  return `scales ${pod} away and deletes it by force, while it is cut off`;
}

function loseDiskUnheard(stage: Stage): string | undefined {
  const { world, random } = stage;
  const { start, replicas } = rangeOf(world);
  const pod = `${name}-${start + random.integer(1, Math.max(replicas - 1, 1))}`;
  const isWhole = world.store.runningVoters.length === votersOf(world.store.committed).length;
  if (replicas < 3 || !isWhole || !partitionForAWhile(stage, pod)) return undefined;
  world.kubernetes.volumes.discard(namespace, pod);
  world.kubernetes.users.forceDeletePod(world.pod(pod));
  return `${pod} loses its volume and is deleted by force, while it is cut off`;
}

/** Lets the pod's process outlive it behind a partition, which heals for a while. False if there is no such process. */
function partitionForAWhile(stage: Stage, pod: string): boolean {
  const { world, random, later } = stage;
  const { kubelets, objects } = world.kubernetes;
  const uid = objects.get('pods', namespace, pod)?.metadata.uid;
  const node = world.store.nodes.values().find(({ podUid }) => podUid === uid);
  if (!node) return false;
  const delay = delayIn(world);
  kubelets.linger(world.pod(pod), Infinity);
  node.isolate(true);
  later(random.between(0.2, 1) * delay, () => {
    world.trace.log('fault', `${pod} is reconnected`);
    node.isolate(false);
    later(random.pick([random.between(200, 6_000), random.between(0.5, 2) * delay]), () => kubelets.killLingering());
  });
  addOverlaps(stage, pod);
  return true;
}

/** The user removes a member whose pod is scaled away, and later adds one for that pod before scaling up again. */
function replaceByHand(stage: Stage): string | undefined {
  const { world, random, later } = stage;
  const { store, kubernetes } = world;
  const { start, replicas } = rangeOf(world);
  const pod = `${name}-${start + replicas - 1}`;
  const member = store.committed.find(({ id }) => store.podOf(id) === pod);
  if (!member || replicas < 3) return undefined;
  const delay = delayIn(world);
  const add = (): void => {
    const isListed = store.committed.some(({ id }) => store.podOf(id) === pod);
    if (isListed || kubernetes.objects.get('pods', namespace, pod)) return;
    world.trace.log('fault', `a member for ${pod} is added by hand`);
    if (world.options.store === 'Etcd') {
      kubernetes.volumes.discard(namespace, pod);
      world.etcd.add(pod);
    } else if ((world.options.store ?? 'Arc') === 'Arc') {
      store.leader?.raft.change({ kind: 'addVoter', id: member.id, address: member.address }, () => {});
    }
    later(random.between(0.3, 1.5) * delay, () => kubernetes.users.scale(world.set(name), replicas));
  };
  kubernetes.users.scale(world.set(name), replicas - 1);
  later(random.between(0.2, 1.3) * delay, () => {
    // On NATS, the user would lose the streams of that server.
    if (world.options.store !== 'Nats') store.leader?.raft.change({ kind: 'removeServer', id: member.id }, () => {});
    later(random.between(0.1, 2) * delay, add);
  });
  addOverlaps(stage, pod);
  return `scales ${pod} away, to remove its member by hand and add one again`;
}

function rangeOf({ kubernetes }: World): { readonly start: number; readonly replicas: number } {
  const { replicas = 0, ordinals } = kubernetes.objects.get('statefulsets', namespace, name)?.spec ?? {};
  return { start: ordinals?.start ?? 0, replicas };
}
