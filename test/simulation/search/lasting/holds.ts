/** Scale-downs that wait for a user, who then does what the status advises. */
import type { RaftClusterSpec } from '../../../../src/api/spec.ts';
import type { Seeded } from '../../engine/seeded.ts';
import { delayOf } from '../../oracles/progress/work.ts';
import type { World } from '../../world/world.ts';
import { cluster } from '../../world/world.ts';

const minute = 60_000;

/** Each begins a hold of `arc-4`, and returns its release. */
const holds: readonly ((world: World) => () => void)[] = [
  (world) => {
    editRemoval(world, { mode: 'Observe' });
    return () => editRemoval(world, { mode: 'Automatic' });
  },
  (world) => {
    editRemoval(world, { minVoters: 5 });
    return () => editRemoval(world, { minVoters: 3 });
  },
  (world) => {
    edit(world, { members: [{ statefulSet: 'arc', memberId: '{pod}', protectedOrdinals: [0, 4] }] });
    return () => edit(world, { decommission: ['arc-4'] });
  },
  (world) => {
    const { kubelets } = world.kubernetes;
    const pods = [world.pod('arc-1'), world.pod('arc-2')];
    const stop = (): void => {
      for (const pod of pods) {
        kubelets.hold(pod);
        kubelets.crash(pod);
      }
    };
    world.timeline.after(5_000, stop);
    return () => pods.forEach((pod) => kubelets.release(pod));
  },
];

export async function holdAndRelease(world: World, random: Seeded): Promise<void> {
  const release = random.pick(holds)(world);
  world.kubernetes.users.scale(world.set('arc'), 4);
  await world.pass(delayOf(world) + random.between(8, 24) * minute);
  world.trace.log('fault', 'the user ends the hold');
  release();
}

/** Suspends the RaftCluster during a removal delay, and meanwhile hibernates, scales or restarts the store. */
export async function suspendAndChange(world: World, random: Seeded): Promise<void> {
  const { users } = world.kubernetes;
  const set = world.set('arc');
  users.scale(set, 3);
  await world.pass(random.between(0.4, 0.95) * delayOf(world));
  edit(world, { suspend: true });
  await world.pass(random.between(0, 5_000));
  const replicas = random.pick([0, 0, 0, 3, 5]);
  if (replicas === 3) users.restart(set);
  else users.scale(set, replicas);
  await world.pass(random.between(1, 3) * minute);
  users.scale(set, 3);
  await world.pass(random.between(0, minute));
  edit(world, { suspend: false });
}

function edit(world: World, change: Partial<RaftClusterSpec>): void {
  world.kubernetes.users.editCluster(cluster, (spec) => ({ ...spec, ...change }));
}

function editRemoval(world: World, change: Partial<RaftClusterSpec['removal']>): void {
  world.kubernetes.users.editCluster(cluster, (spec) => ({ ...spec, removal: { ...spec.removal, ...change } }));
}
