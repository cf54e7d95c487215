import { holdsRollouts } from '../../kubernetes/disruption/rollout-policy.ts';
import type { Oracles } from '../../oracles/oracles.ts';
import type { World } from '../../world/world.ts';
import { remediesOf } from './remedies.ts';

/** So many deletions of one pod name by its controller are a loop. The condition is read during the second half. */
const loop = 400;

/**
 * Without a `rollingUpdate` block, Kubernetes 1.37 may recreate a low pod at the old revision and delete it again, endlessly.
 * The user ends that by setting a partition. L4: if the guard holds rollouts, its condition says so first, and steadily.
 */
export function endRecreationLoops(world: World, oracles: Oracles): void {
  const { objects, users } = world.kubernetes;
  const deletions = new Map<string, number>();
  objects.watch('pods', ({ actor, before, after, shown: { name } }) => {
    if (actor !== 'statefulset-controller' || !before || before.object.metadata.deletionTimestamp || !after) return;
    const count = (deletions.get(name) ?? 0) + 1;
    deletions.set(name, count % loop);
    const { raftCluster, status } = world;
    const isHeld = raftCluster && holdsRollouts(raftCluster) && status.disruptionGuard?.heldPods?.includes(name);
    if (count > loop / 2 && isHeld === true && !oracles.isBroken && !advisesPartition(world)) {
      const guarded = status.conditions?.find(({ type }) => type === 'DisruptionGuarded');
      oracles.fail('L4', `${name} is recreated endlessly, and the first remedy is no partition: ${guarded?.message}`);
    }
    if (count < loop) return;
    world.counts.add('remedy followed: a partition ends a recreation loop');
    users.setPartition(world.set(name.replace(/-\d+$/, '')), 0);
  });
}

function advisesPartition({ status }: World): boolean {
  return remediesOf(status).find(({ isCommand }) => isCommand)?.kind === 'SetPartition';
}
