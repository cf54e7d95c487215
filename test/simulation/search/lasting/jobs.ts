import type { Seeded } from '../../engine/seeded.ts';
import { cluster, namespace, type StoreType, type World } from '../../world/world.ts';
import { holdAndRelease, suspendAndChange } from './holds.ts';
import { crashLoop, elections, failovers, hangs, type Recurring } from './recurring.ts';

/** Work that the operator must finish or report, in a StatefulSet `arc` of five voters. */
export interface Job {
  /** The key under which it is counted. */
  readonly name: string;
  readonly weight: number;
  /** Default: any. */
  readonly store?: StoreType;
  readonly isGuarded?: boolean;
  /** The faults that would not undo it. Default: all. */
  readonly faults?: readonly Recurring[];
  /** The range of milliseconds between two faults, if the job depends on it. */
  readonly pause?: readonly [number, number];
  readonly begin: (world: World, random: Seeded) => void | Promise<void>;
}

const withoutRollouts = [crashLoop, elections, failovers, hangs];
const pods = ['arc-0', 'arc-1', 'arc-2', 'arc-3', 'arc-4'];

export const jobs: readonly Job[] = [
  { name: 'job: scale-down', weight: 14, begin: scaleDown },
  {
    name: 'job: scale-down without a healthy period',
    weight: 1,
    faults: [elections, failovers],
    pause: [6_000, 12_000],
    begin: scaleDown,
  },
  { name: 'job: lost volume', weight: 1, store: 'Etcd', faults: withoutRollouts, begin: loseVolume },
  { name: 'job: a pod stays Terminating', weight: 1, begin: strandPod },
  { name: 'job: planned scaling', weight: 2, begin: resize },
  { name: 'job: guarded rollout', weight: 1, isGuarded: true, faults: withoutRollouts, begin: rollOut },
  { name: 'job: a dead store is scaled to 0 and back', weight: 2, faults: [failovers], begin: restartDead },
  { name: 'job: a store wakes slowly or never', weight: 1, faults: [failovers], begin: wake },
  { name: 'job: a pod cannot be created', weight: 2, faults: [elections, failovers], begin: forbidPod },
  { name: 'job: a pod joins slowly or never', weight: 1, faults: [elections, failovers], begin: joinSlowly },
  { name: 'job: a long hold and its release', weight: 3, faults: [elections, failovers], begin: holdAndRelease },
  { name: 'job: a suspension overlaps a change', weight: 4, faults: [elections, hangs], begin: suspendAndChange },
];

function scaleDown(world: World, random: Seeded): void {
  world.kubernetes.users.scale(world.set('arc'), random.pick([3, 3, 3, 4]));
}

function forbidPod(world: World, random: Seeded): void {
  const { sets: controller, users } = world.kubernetes;
  controller.isCreationForbidden = true;
  users.scale(world.set('arc'), random.pick([6, 7]));
  if (random.chance(0.5))
    world.timeline.after(random.between(30_000, 400_000), () => void (controller.isCreationForbidden = false));
}

function joinSlowly(world: World, random: Seeded): void {
  const { kubelets, users } = world.kubernetes;
  kubelets.hold(world.pod('arc-5'));
  users.scale(world.set('arc'), random.pick([6, 7]));
  if (random.chance(0.7))
    world.timeline.after(random.between(60_000, 1_500_000), () => kubelets.release(world.pod('arc-5')));
}

function loseVolume(world: World): void {
  world.kubernetes.volumes.discard(namespace, 'arc-4');
  world.kubernetes.users.deletePod(world.pod('arc-4'));
}

function strandPod(world: World, random: Seeded): void {
  const { objects, kubelets, users } = world.kubernetes;
  const node = objects.get('pods', namespace, 'arc-4')?.spec.nodeName ?? '';
  kubelets.nodes.lose(node);
  if (random.chance(0.7)) kubelets.powerOff(node);
  users.scale(world.set('arc'), 4);
}

/** The new pod of a scale-up may never start. */
function resize(world: World, random: Seeded): void {
  if (random.chance(0.7)) world.kubernetes.kubelets.hold(world.pod('arc-5'));
  world.kubernetes.users.wantSize(cluster, random.pick([3, 3, 6, 7]));
}

/** An updated pod may never start. */
function rollOut(world: World, random: Seeded): void {
  if (random.chance(0.6)) world.kubernetes.kubelets.hold(world.pod('arc-4'));
  world.kubernetes.users.restart(world.set('arc'));
}

async function restartDead(world: World, random: Seeded): Promise<void> {
  const { kubelets, users } = world.kubernetes;
  const isDeleted = random.chance(0.5);
  for (const pod of pods.map((name) => world.pod(name))) {
    kubelets.hold(pod);
    if (isDeleted) users.deletePod(pod);
    else kubelets.crash(pod);
  }
  await world.pass(random.between(120_000, 300_000));
  await scaleToZeroAndBack(world, random);
}

async function wake(world: World, random: Seeded): Promise<void> {
  const { kubelets } = world.kubernetes;
  for (const pod of pods) kubelets.hold(world.pod(pod));
  await scaleToZeroAndBack(world, random);
  if (random.chance(0.5)) return;
  world.timeline.after(random.between(60_000, 1_200_000), () => {
    for (const pod of pods) kubelets.release(world.pod(pod));
  });
}

async function scaleToZeroAndBack(world: World, random: Seeded): Promise<void> {
  world.kubernetes.users.scale(world.set('arc'), 0);
  await world.pass(random.between(60_000, 180_000));
  world.kubernetes.users.scale(world.set('arc'), pods.length);
}
