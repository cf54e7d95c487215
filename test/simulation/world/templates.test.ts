import { describe, expect, test } from '@jest/globals';

import { isReady, outdatedPods } from '../kubernetes/sets/pod-of-set.ts';
import { namespace, type StoreType, World } from './world.ts';

/** Three voters whose highest pod alone follows the template. */
async function withCanary(store: StoreType) {
  const spec = { disruptionGuard: { evictions: true } };
  const world = new World({ seed: 1, store, spec, sets: [{ name: 'arc', replicas: 3 }], settings: { leaves: false } });
  const { users, objects } = world.kubernetes;
  await world.formed();
  const set = world.set('arc');
  users.setPartition(set, 2);
  return { world, users, set, canary: () => objects.get('pods', namespace, 'arc-2') };
}

describe('a bad template', () => {
  test.each(['Arc', 'Etcd'] as const)('starts a Ready %s cluster of its own, until it is reverted', async (store) => {
    const { world, users, set, canary } = await withCanary(store);
    users.breakTemplate(set, 'stray');
    await world.pass(60_000);
    const stray = [...world.store.nodes.values()].find(({ isStray }) => isStray);
    expect(stray?.raft.isLeader).toBe(true);
    expect([canary()].every((pod) => pod && isReady(pod))).toBe(true);
    expect(world.store.runningVoters.toSorted()).toEqual(['arc-0', 'arc-1']);
    users.revertTemplate(set);
    await world.pass(60_000);
    expect(world.store.liveVoters).toHaveLength(3);
    expect(outdatedPods(world.kubernetes.objects)).toEqual([]);
    expect(world.store.ledger.breaches).toEqual([]);
  });

  test('crash-loops, and the kubelet reports the backoff', async () => {
    const { world, users, set, canary } = await withCanary('Etcd');
    users.breakTemplate(set, 'crash');
    await world.pass(60_000);
    expect(canary()?.status.containerStatuses).toMatchObject([
      { state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: { terminated: {} } },
    ]);
  });
});

test('without a rollingUpdate block, a low ordinal returns at the old revision', async () => {
  const { world, users, set } = await withCanary('Etcd');
  users.setBareRollingUpdate(set);
  world.kubernetes.kubelets.hold(world.pod('arc-2'));
  users.restart(set);
  await world.pass(30_000);
  users.deletePod(world.pod('arc-0'));
  await world.pass(30_000);
  expect(outdatedPods(world.kubernetes.objects)).toEqual(['arc-0', 'arc-1']);
});
