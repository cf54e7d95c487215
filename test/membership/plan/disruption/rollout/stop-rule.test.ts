import { describe, expect, test } from '@jest/globals';

import type { SetFacts } from '../../../../../src/membership/model/observation.ts';
import type { Cluster } from '../../../cluster.ts';
import { deletingPvc, withoutPvc } from '../../../storage.ts';
import {
  after,
  all,
  evictionIn,
  failure,
  guarded,
  parallel,
  stop,
  stray,
  updated,
  withoutLastLeader,
} from '../guarded.ts';
import type { Change } from '../guarded.ts';

const unready = (world: Cluster, ...pods: string[]) => pods.map((pod) => world.pod(pod, { ready: false }));

/** Pods 1 and 2 are new and form a second cluster, which lists all three pods and has the higher term. */
function twin(world: Cluster): Cluster {
  const configuration = all.map((id) => ({ id, name: id, suffrage: 'Voter', address: '' }) as const);
  const view = { clusterName: 'twin', term: 20n, lastLogTerm: 20n, leaderId: 'arc-1', configuration };
  return world
    .responds('arc-1', { ...view, role: 'Leader', leaderContact: 0 })
    .responds('arc-2', view)
    .pod('arc-1', updated(1))
    .pod('arc-2', updated(2));
}

describe('a broken pod is replaced outside the budget if', () => {
  test.each<[string, Change, string, Partial<SetFacts>?]>([
    ['it is stopped', (world) => stop(world.leader('arc-1'), 'arc-0'), 'arc-0'],
    ['a quorum is verified without it', (world) => world.hangs('arc-1'), 'arc-1'],
    ['it leads a cluster of its own', (world) => stray(world, 'arc-2'), 'arc-2'],
    ['it is live but not Ready', (world) => unready(world, 'arc-2'), 'arc-2'],
    [
      'it is live but not Ready, and a voter of another StatefulSet is down',
      (world) => unready(stop(world.set('b', { replicas: 2, revision: 'old' }).voters(2, 'b'), 'b-1'), 'arc-2'),
      'arc-2',
    ],
    ['every pod is live but not Ready', (world) => unready(world, ...all), 'arc-2', parallel],
    [
      'it has no PVC, and a quorum holds the log',
      (world) => world.hangs('arc-1').storage.set('arc-1', withoutPvc),
      'arc-1',
    ],
  ])('%s', (...[, change, pod, set]) => {
    const guard = after(change, set);
    expect(evictionIn(guard)).toBe(`${pod} after 30s`);
    expect(guard.budget).not.toContain(pod);
    expect(guard.world.status.disruptionGuard).toMatchObject({ evictionsAllowed: 0 });
    expect(guard.world.status.disruptionGuard?.heldPods).toEqual(expect.arrayContaining(['arc-0', 'arc-1']));
  });

  test.each<[string, Change, string, Partial<SetFacts>?]>([
    ['a scale-down waits for it', (world) => stop(world, 'arc-1').scale('arc', 4).pod('arc-4'), 'arc-1'],
    ['minReadySeconds have not elapsed', (world) => stop(world, 'arc-1'), 'arc-1', { available: 3 }],
    [
      'OrderedReady keeps a later pod missing',
      (world) => world.pod('arc-4', 'absent').hangs('arc-1').pod('arc-1', { ready: false }),
      'arc-1',
    ],
    [
      'the template works on one pod, and another is down',
      (world) => stop(world.pod('arc-4', updated(4)), 'arc-3', updated(3)).hangs('arc-1'),
      'arc-1',
    ],
    [
      'the previous pod is no worse: all are live but not Ready',
      (world) => (unready(world, ...all, 'arc-3'), world.pod('arc-4', { ...updated(4), ready: false })),
      'arc-3',
      parallel,
    ],
    [
      'it is the lowest, which OrderedReady recreates first',
      (world) => stop(world, 'arc-3').hangs('arc-1').pod('arc-1', { ready: false }),
      'arc-1',
    ],
  ])('among five, %s', (...[, change, pod, set]) => expect(evictionIn(after(change, set, 5))).toBe(`${pod} after 30s`));

  test('it leads a cluster of its own, and most of the verified pods have been recreated since', () => {
    const guard = after((world) => stray(world, 'arc-4'), parallel, 5);
    for (const pod of ['arc-1', 'arc-2', 'arc-3']) guard.world.pod(pod, { uid: `${pod}-recreated`, revision: 'new' });
    guard.world.pod('arc-4', { uid: 'stray' });
    expect(evictionIn(guard)).toBe('arc-4 after 30s');
  });
});

describe('a pod is held', () => {
  const soleSurvivor: Change = (world) => world.scale('arc', 1).leader(undefined).pod('arc-0', { ready: false });

  test.each<[string, Change, RegExp, Partial<SetFacts>?]>([
    ['as the sole survivor', soleSurvivor, /arc-0 is running, and no quorum is verified without it/],
    [
      'if it is sealed without a quorum',
      (world) => all.map((pod) => world.responds(pod, failure('sealed'))),
      /no quorum/,
    ],
    ['if the operator only cannot reach the store', (world) => world.hangs(...all), /no quorum/],
    [
      'if only its sidecar is stopped',
      (world) => world.hangs(...all).pod('arc-0', { ready: false, stopped: [15_090] }),
      /no quorum/,
    ],
    [
      'if its status is stale',
      (world) => world.commitsNothing().pod('arc-0', { ready: false, stopped: 'all' }),
      /no quorum/,
    ],
    ['beside a second cluster with the same pod names', twin, /arc-0 is running, and no quorum/],
    [
      'beside a stray cluster, while the real one is out of reach',
      (world) =>
        withoutLastLeader(world)
          .notMember('arc-0')
          .notMember('arc-1')
          .hangs('arc-0', 'arc-1')
          .leader('arc-2')
          .pod('arc-2', updated(2)),
      /stray cluster/,
    ],
    [
      'if it is not Ready, but quorum needs it',
      (world) => unready(stop(world, 'arc-1', updated(1)), 'arc-2'),
      /arc-1 is not Ready/,
      parallel,
    ],
    [
      'if an updated pod leads a cluster of its own',
      (world) => stray(world, 'arc-2').pod('arc-2', updated(2)),
      /revert the template/,
    ],
    [
      'if its PVC is being deleted',
      (world) => stop(world, 'arc-2').storage.set('arc-2', deletingPvc('arc-2')),
      /PVC data-arc-2 is being deleted/,
    ],
    ['if its storage was not read', (world) => world.storage.set('arc-2', undefined), /Checking the storage/],
    [
      'without a PVC and a quorum',
      (world) => stop(world.leader(undefined), 'arc-0').storage.set('arc-0', withoutPvc),
      /no PVC\. No quorum/,
    ],
    [
      'without a PVC beside another cluster',
      (world) => stray(world, 'arc-2').storage.set('arc-2', withoutPvc),
      /no PVC/,
    ],
    [
      'if the controller would not recreate it',
      (world) => stop(world, 'arc-1').pod('arc-0', { ...updated(0), ready: false }),
      /OrderedReady/,
    ],
    [
      'until the controller has observed the spec',
      (world) => stop(world, 'arc-1'),
      /being scaled or updated/,
      { generation: 2 },
    ],
    ['with the Recreate strategy', (world) => stop(world, 'arc-1'), /Use RollingUpdate/, { strategy: 'Recreate' }],
  ])('%s', (...[, change, message, set]) => {
    const guard = after(change, set);
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.released).toEqual([]);
    expect(guard.condition).toMatch(message);
  });

  test.each<[string, Change]>([
    ['not live', (world) => world.hangs('arc-1')],
    ['not Ready', (world) => unready(world, 'arc-1')],
    ['stopped', (world) => stop(world, 'arc-1')],
  ])('if it is %s, and the template has failed elsewhere', (_, change) => {
    const guard = after((world) => change(stop(world, 'arc-4', updated(4))), parallel, 5);
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.condition).toContain(
      'Pod arc-4 is not Ready yet. If this lasts, fix that pod or revert the template.',
    );
  });

  test('if it is in a second cluster of several pods, which may be serving clients', () => {
    const guard = guarded(1, { rollouts: true });
    twin(guard.world.scale('arc', 3))
      .set('arc', { revision: 'fixed', ...parallel })
      .pod('arc-0', { revision: 'fixed' });
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.condition).toContain('belongs to a second cluster');
    expect(guard.world.status.conditions).toContainEqual(
      expect.objectContaining({ message: expect.stringContaining('arc (arc-0), twin (arc-1, arc-2)') }),
    );
  });

  test('as the only verified voter, and the updated pods are said to be in another cluster', () => {
    const guard = guarded(1, { rollouts: true });
    twin(guard.world.scale('arc', 3)).set('arc', { revision: 'new', ...parallel });
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.condition).toMatch(/Pod arc-1 belongs to a second cluster.*split-brain\.md/);
  });

  test('if the only verified pod that remains has started a cluster of its own', () => {
    const guard = after((world) => stray(world.leader(undefined), 'arc-0'), parallel);
    for (const pod of ['arc-1', 'arc-2']) guard.world.pod(pod, { uid: `${pod}-recreated` });
    expect(evictionIn(guard)).toBeUndefined();
  });

  test('as the only verified voter, while it is out of reach and new pods have a quorum', () => {
    const guard = guarded(1, { rollouts: true });
    guard.world.scale('arc', 3).set('arc', { revision: 'new' }).hangs('arc-0');
    guard.settle();
    twin(guard.world);
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  });

  test('if it is not Ready, and one of only two voters', () => {
    const guard = after((world) => unready(world, 'arc-1'), {}, 2);
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.budget).toBe('2 of arc-0 arc-1');
    expect(guard.condition).toContain('too few live voters');
  });

  test('while the budget still selects it', () => {
    const guard = after((world) => stray(world, 'arc-2'));
    guard.settle();
    guard.failsToWrite = true;
    guard.world.after(30_000);
    expect(guard.reconcile().action).toBeUndefined();
  });
});

describe('the 30 s', () => {
  test('spare a pod that crashes briefly during a bad rollout', () => {
    const guard = after((world) => stop(stop(world, 'arc-1'), 'arc-2', updated(2)), parallel);
    expect(guard.settle()).toBeUndefined();
    guard.world.after(29_000);
    expect(guard.settle()).toBeUndefined();
    guard.world.pod('arc-1').responds('arc-1', {});
    expect(evictionIn(guard)).toBeUndefined();
  });

  test('count from the failure, so that a revert reaches the pod at once', () => {
    const guard = after((world) => stop(world, 'arc-2', updated(2)));
    expect(evictionIn(guard)).toBeUndefined();
    guard.world.set('arc', { revision: 'old' });
    expect(evictionIn(guard)).toBe('arc-2 after 0s');
  });

  test.each<[string, Change]>([
    ['the pod recovers', (world) => world.pod('arc-1').responds('arc-1', {}).set('arc', { generation: 2 })],
    ['the pod runs again', (world) => world.pod('arc-1', { ready: false })],
    ['the RaftCluster is suspended', (world) => world.spec({ suspend: true })],
  ])('start again if %s', (_, interrupt) => {
    const guard = after((world) => stop(world, 'arc-1'));
    guard.settle();
    interrupt(guard.world.after(29_000));
    guard.settle();
    stop(guard.world.spec({ suspend: false }).set('arc', { generation: 1 }), 'arc-1');
    expect(evictionIn(guard)).toBe('arc-1 after 30s');
  });
});
