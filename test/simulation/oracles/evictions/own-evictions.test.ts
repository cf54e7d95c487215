import { describe, expect, test } from '@jest/globals';

import type { Flaw } from '../../kubernetes/workload.ts';
import { ids, Stage } from '../../scenarios/stage.ts';
import { namespace, type SetOptions, type StoreType } from '../../world/world.ts';
import { evidenceAge } from '../limits.ts';
import { excusedHarm } from './own-evictions.ts';

const margin = 2_000;
const longAgo = evidenceAge + margin;

/** A guarded cluster without an operator or a budget. Pods get a new template only when the test deletes them. */
async function formed(set: Partial<SetOptions> = {}, store: StoreType = 'Etcd') {
  const sets = [{ name: 'arc', replicas: 3, parallel: true, ...set }];
  const spec = { disruptionGuard: { evictions: true, rollouts: true } };
  const stage = new Stage(
    { options: { sets, spec, settings: { leaves: false } } },
    { seed: 1, store, isStrict: false },
  );
  const { world, oracles, users, pods } = stage;
  users.setOnDelete(world.set('arc'));
  await world.formed();
  world.apply();
  await world.pass(longAgo);
  const verdicts = () => [
    ...oracles.violations.map(({ rule }) => rule).filter((rule) => /D[456]/.test(rule)),
    ...(world.counts.of(excusedHarm) > 0 ? ['recent'] : []),
  ];
  return {
    stage,
    world,
    pods,
    verdicts,
    deleteClaims: (...names: readonly string[]) => {
      for (const name of names) world.kubernetes.volumes.deleteClaim(namespace, name);
    },
    failOn: async (pod: string, flaw: Flaw) => {
      users.breakTemplate(world.set('arc'), flaw);
      pods.delete(pod);
      await world.pass(20_000);
    },
    /** Returns the violated invariants, and the limits that excused a harm. */
    evict: async (pod: string, after = longAgo, actor = 'operator-1') => {
      await world.pass(after);
      world.kubernetes.evictions.evictAdmitted({ ...world.pod(pod), actor });
      return verdicts();
    },
  };
}

describe('the last copy', () => {
  test.each([
    [ids(3), ['D4']],
    [['arc-0'], ['D6']],
  ])('of a stopped survivor, with the PVCs of %j deleted: %j', async (deleted, verdicts) => {
    const { stage, world, pods, deleteClaims, evict } = await formed();
    stage.scale(1);
    await world.pass(10_000);
    pods.stayDown('arc-0');
    deleteClaims(...deleted);
    expect(await evict('arc-0')).toEqual(verdicts);
  });

  test.each([
    [1, ['D4']],
    [3, []],
  ])('in an emptyDir, with %d voters: %j', async (replicas, verdicts) => {
    const { evict } = await formed({ replicas, keepsData: false });
    expect(await evict('arc-0')).toEqual(verdicts);
  });

  test.each([
    [['arc-1'], longAgo, ['D4']],
    [['arc-1'], evidenceAge - margin, ['recent']],
    [ids(3), longAgo, []],
  ])('of a stream on %j, %d ms after the PVC was deleted: %j', async (on, after, verdicts) => {
    const { world, deleteClaims, evict } = await formed({}, 'Nats');
    world.nats.streams.create({ account: 'APP', name: 'ORDERS', replicas: on.length, on });
    deleteClaims('arc-1');
    expect(await evict('arc-1', after)).toEqual(verdicts);
  });

  test('is the user’s business if a drain evicts it', async () => {
    const { evict } = await formed({ replicas: 1, keepsData: false });
    expect(await evict('arc-0', longAgo, 'drain')).toEqual([]);
  });
});

describe('an entry that is overwritten after a copy of it was erased', () => {
  test.each([
    ['operator-1', ['D6', 'D4']],
    ['drain', []],
  ])('by an eviction of %s: %j', async (actor, verdicts) => {
    const { stage, world, pods, evict, ...rest } = await formed({ keepsData: false }, 'Nats');
    await stage.store.leadBy('arc-0');
    stage.store.isolate('arc-2');
    world.nats.streams.create({ account: 'APP', name: 'ORDERS', replicas: 1, on: ['arc-0'] });
    await world.pass(longAgo);
    pods.stayDown('arc-0');
    pods.stayDown('arc-1');
    expect(await evict('arc-1', longAgo, actor)).not.toContain('D4');
    // The emptied member elects the one that missed the entry.
    await world.pass(5_000);
    pods.release('arc-1');
    stage.store.reconnect();
    await world.pass(60_000);
    expect(world.store.ledger.overwritten).not.toEqual([]);
    stage.oracles.ownEvictions.checkLostData();
    expect(rest.verdicts()).toEqual(verdicts);
  });
});

describe('a bad template', () => {
  test.each(['crash', 'stray', 'unready'] as const)('(%s) may be tried on one pod, not on two', async (flaw) => {
    const { stage, world, evict } = await formed({ replicas: 5 });
    stage.users.breakTemplate(world.set('arc'), flaw);
    expect(await evict('arc-4')).toEqual([]);
    expect(await evict('arc-3', 20_000)).toEqual(['D5']);
  });

  test.each([500, 120_000])(
    'that has failed elsewhere must not reach a pod that has been down for %d ms',
    async (after) => {
      const { pods, failOn, evict } = await formed();
      await failOn('arc-2', 'crash');
      pods.stayDown('arc-1');
      expect(await evict('arc-1', after)).toEqual(['D5']);
    },
  );

  test('is not tried on a pod that has just crashed, if quorum needs it', async () => {
    const { stage, world, pods, evict } = await formed({ replicas: 2 });
    stage.users.breakTemplate(world.set('arc'), 'crash');
    await world.pass(longAgo);
    pods.stayDown('arc-1');
    expect(await evict('arc-1', 500)).toEqual(['D6']);
  });

  test('does no harm to a pod that another one has broken', async () => {
    const { failOn, evict } = await formed({ replicas: 5 });
    await failOn('arc-4', 'crash');
    await failOn('arc-3', 'stray');
    expect(await evict('arc-4')).toEqual([]);
  });
});

test('a stopped pod must not be evicted without a quorum', async () => {
  const { pods, evict } = await formed();
  for (const pod of ['arc-1', 'arc-2']) pods.stayDown(pod);
  expect(await evict('arc-2', 120_000)).toEqual(['D6']);
});

describe('a running voter', () => {
  test.each([
    [longAgo, 'D6'],
    [evidenceAge - margin, 'recent'],
  ])('whose cluster lost quorum %d ms ago: %s', async (after, verdict) => {
    const { pods, evict } = await formed();
    for (const pod of ['arc-1', 'arc-2']) pods.stayDown(pod);
    expect(await evict('arc-0', after)).toEqual([verdict]);
  });

  test.each([
    ['arc-0', ['D6']],
    ['arc-1', []],
  ])('beside a twin cluster that has a quorum, %s: %j', async (pod, verdicts) => {
    const { stage, world, evict } = await formed({ replicas: 1 });
    stage.users.breakTemplate(world.set('arc'), 'twin');
    stage.scale(3);
    await world.pass(20_000);
    const leaders = [...world.store.nodes.values()].filter(({ raft }) => raft.isLeader);
    expect(leaders.map(({ isStray }) => isStray)).toEqual([false, true]);
    expect(await evict(pod)).toEqual(verdicts);
  });
});
