import type { Seeded } from '../../engine/seeded.ts';
import type { World } from '../../world/world.ts';

/** A fault that returns for the whole run. */
export interface Recurring {
  /** The key under which it is counted. */
  readonly name: string;
  readonly weight: number;
  /** Injects it once. `pod` is never scaled away, and is the same each time. Returns its length in milliseconds. */
  readonly strike: (world: World, random: Seeded, pod: string) => number;
}

export const crashLoop: Recurring = { name: 'recurring: a pod crashes', weight: 4, strike: crash };
export const elections: Recurring = { name: 'recurring: election', weight: 2, strike: elect };
const rollouts: Recurring = { name: 'recurring: rollout', weight: 2, strike: rollOut };
export const failovers: Recurring = { name: 'recurring: operator failover', weight: 3, strike: failOver };
export const hangs: Recurring = { name: 'recurring: an admin API hangs', weight: 1, strike: hang };

export const recurring: readonly Recurring[] = [crashLoop, elections, rollouts, failovers, hangs];

/** Its clock has the right rate, so that the bounds on progress need no allowance for drift. */
export function startOperator(world: World, random: Seeded): void {
  world.startOperator({ elects: true, clock: { rate: 1, ahead: random.pick([0, 0, -20_000, 20_000]) } });
}

function crash(world: World, random: Seeded, pod: string): number {
  const length = keepDown(world, random, pod);
  world.kubernetes.kubelets.crash(world.pod(pod));
  return length;
}

function elect({ store }: World, random: Seeded): number {
  const followers = store.liveVoters.filter((id) => id !== store.leader?.id);
  if (followers.length > 0) store.node(random.pick(followers))?.raft.timeoutNow();
  return 0;
}

function rollOut(world: World, random: Seeded, pod: string): number {
  world.kubernetes.users.restart(world.set('arc'));
  return 15_000 + keepDown(world, random, pod);
}

function failOver(world: World, random: Seeded): number {
  const { leaseHolder, timeline } = world;
  if (!leaseHolder) return 0;
  const isKilled = random.chance(0.5);
  if (isKilled) leaseHolder.crash();
  else leaseHolder.stop();
  timeline.after(random.between(10, 5_000), () => startOperator(world, random));
  return isKilled ? 20_000 : 5_000;
}

function hang({ store, timeline }: World, random: Seeded, pod: string): number {
  const length = random.between(5_000, 40_000);
  const node = store.node(pod);
  node?.faults.set({ view: 'hang' });
  timeline.after(length, () => node?.faults.set({}));
  return length;
}

/** Also replaces the kubelet's backoff, which would soon leave the store down for most of the run. */
function keepDown(world: World, random: Seeded, pod: string): number {
  const { kubelets } = world.kubernetes;
  const length = random.between(2_000, 30_000);
  kubelets.hold(world.pod(pod));
  world.timeline.after(length, () => kubelets.release(world.pod(pod)));
  return length;
}
