import { describe, expect, test } from '@jest/globals';

import { pvcsOfVoters } from '../../../src/membership/assess/storage.ts';
import type { PvcFacts } from '../../../src/membership/model/storage.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { replicated } from '../replicated.ts';

const lostAt = Date.parse('2027-01-31T12:00:10Z');
const [old, recent] = [{ createdAt: 0 }, { createdAt: lostAt + 5000 }];

/** The operator observed a healthy cluster, and then a scale-down to one pod. `pvcs` is by ordinal. */
function scaledToOne(pvcs: readonly PvcFacts[], claims = ['data']): Cluster {
  const world = cluster().set('arc', { replicas: pvcs.length, claims }).voters(pvcs.length);
  world.reconcile();
  world.after(10_000).scale('arc', 1).leader(undefined).reconcile();
  pvcs.forEach((pvc, ordinal) => world.pvcs.set(`data-arc-${ordinal}`, pvc));
  return world.after(60_000);
}

function adviceIn(world: Cluster): string | undefined {
  return world.reconcile().status.conditions?.find(({ type }) => type === 'QuorumHealthy')?.message;
}

describe('the case of a lost quorum', () => {
  const minority =
    /Only a minority .* PVCs of arc-1, arc-2 were deleted or replaced\. Do not scale up .* recover from arc-0 /;
  const undetermined =
    /Cannot determine .* volumes of arc-1, arc-2 predate the loss .* Only if they do, run `kubectl scale/;

  test.each<[string, readonly PvcFacts[], RegExp]>([
    ['older PVCs', [old, old, old], /Enough voters still have their data, so run `kubectl scale .* --replicas=3`/],
    ['no empty pod is started needlessly', [old, old, 'absent'], /so run `kubectl scale .* --replicas=2`/],
    ['an empty pod on the way', [old, 'absent', old], /first make sure that arc-1 cannot start a new cluster .*=3`/],
    ['deleted PVCs', [old, 'absent', 'absent'], minority],
    ['newer PVCs', [old, recent, recent], minority],
    ['unreadable PVCs', [old, 'unreadable', 'unreadable'], undetermined],
    ['PVCs that are being deleted', [old, { ...old, isDeleting: true }, { ...old, isDeleting: true }], undetermined],
    ['PVCs from the second of the loss', [old, { createdAt: lostAt }, { createdAt: lostAt }], undetermined],
  ])('%s', (_, pvcs, expected) => {
    expect(adviceIn(scaledToOne(pvcs))).toMatch(expected);
  });

  test('a minority is never advised to scale up', () => {
    expect(adviceIn(scaledToOne([old, 'absent', recent]))).not.toContain('kubectl scale');
  });

  test('a pod with one old and one deleted PVC is undetermined', () => {
    const world = scaledToOne([old, old, old], ['data', 'wal']);
    for (const pod of ['arc-1', 'arc-2']) world.pvcs.set(`wal-${pod}`, 'absent');
    expect(adviceIn(world)).toMatch(undetermined);
  });

  test('PVCs have no age for a loss that the operator did not witness', () => {
    const world = scaledToOne([old, old, old]);
    world.status = {};
    world.reconcile();
    expect(adviceIn(world.after(60_000))).toMatch(undetermined);
  });

  test('a store without terms was witnessed if its voters are known only from the status', () => {
    const world = scaledToOne([old, old, old]).hangs('arc-0');
    const { term: _, ...status } = world.status;
    world.status = status;
    expect(adviceIn(world)).toMatch(/Enough voters still have their data/);
  });

  test('a crash-looping pod may be on an empty volume, however old its PVC', () => {
    const world = scaledToOne([old, old, old]).scale('arc', 2).hangs('arc-1').pod('arc-1', { crashLooping: true });
    world.pvcs.set('data-arc-2', 'absent');
    expect(adviceIn(world)).toMatch(/Cannot determine .* volumes of arc-1 predate/);
  });

  test('the advice stays when empty pods make the loss unverifiable', () => {
    const world = scaledToOne([old, recent, recent]).scale('arc', 3).hangs('arc-1', 'arc-2');
    expect(adviceIn(world)).toMatch(minority);
    expect(adviceIn(world.after(60_000))).toMatch(minority);
  });

  test.each<[PvcFacts, RegExp]>([
    [recent, /No voter still has its data: .* restore a backup/],
    ['unreadable', /At most a minority .* recover from arc-0 /],
  ])('the last pod is silent, and its PVC is %j', (pvc, expected) => {
    expect(adviceIn(scaledToOne([pvc, 'absent', 'absent']).hangs('arc-0'))).toMatch(expected);
  });
});

describe('a lost quorum with OrderedReady', () => {
  const cause =
    /StatefulSet arc creates no pod while arc-0 is not Ready .*OrderedReady.* as Parallel .*#if-no-pod-is-created/;
  const unready = (pvcs = [old, old, old] as readonly PvcFacts[]) => scaledToOne(pvcs).pod('arc-0', { ready: false });
  const scaledBack = () => unready().scale('arc', 3).pod('arc-1', 'absent').pod('arc-2', 'absent');

  test.each<[string, () => Cluster]>([
    ['before the scale-up', unready],
    ['after the scale-up', scaledBack],
    ['with volumes of unknown age', () => unready([old, 'unreadable', 'unreadable'])],
  ])('names the pod that is not Ready %s', (_, given) => {
    expect(adviceIn(given())).toMatch(cause);
  });

  test.each<[string, () => Cluster]>([
    ['the survivor is Ready', () => unready().pod('arc-0', { ready: true })],
    ['the StatefulSet is Parallel', () => unready().set('arc', { replicas: 1, claims: ['data'], isParallel: true })],
    ['the missing pods would start empty', () => unready([old, 'absent', 'absent'])],
    [
      'only a later pod is not Ready',
      () => unready().scale('arc', 3).pod('arc-0', 'absent').pod('arc-1', 'absent').pod('arc-2', { ready: false }),
    ],
    [
      'a voter that can restore quorum does not wait',
      () => unready().scale('arc', 3).pod('arc-0', 'absent').pod('arc-1', { ready: false }).pod('arc-2', 'absent'),
    ],
  ])('does not advise Parallel if %s', (_, given) => {
    const advice = adviceIn(given());
    expect(advice).toMatch(/^Quorum is lost|last known voters/);
    expect(advice).not.toContain('Parallel');
  });
});

describe('the PVCs of the voters', () => {
  const read = (world: Cluster, comparesData: boolean) => {
    const { facts, settings, raft } = world.context();
    return pvcsOfVoters(facts, settings, raft, comparesData).length;
  };
  const silent = (world: Cluster) => world.hangs('arc-0', 'arc-1', 'arc-2');

  test.each<[string, (world: Cluster) => Cluster, number, number]>([
    ['in a steady state', (world) => world, 0, 0],
    ['under a new leader', (world) => world.leader('arc-1'), 0, 3],
    ['when the leader has just been lost', silent, 0, 3],
    ['without quorum', (world) => world.scale('arc', 1).leader(undefined), 3, 3],
    ['while a pod crash-loops and none responds', (world) => silent(world).pod('arc-1', { crashLooping: true }), 3, 3],
    ['while a pod is not Ready and none responds', (world) => silent(world).pod('arc-1', { ready: false }), 3, 3],
    ['while a pod is not Ready under the same leader', (world) => world.pod('arc-1', { ready: false }), 0, 0],
    ['in hibernation', (world) => world.scale('arc', 0), 0, 0],
  ])('%s', (_, change, otherwise, ifCompared) => {
    const world = cluster()
      .set('arc', { claims: ['data'] })
      .voters(3);
    world.reconcile();
    change(world);
    expect([read(world, false), read(world, true)]).toEqual([otherwise, ifCompared]);
  });

  test('are still read once the status has no leader, while empty pods wait without crashing', () => {
    const world = scaledToOne([old, recent, recent]).scale('arc', 3);
    silent(world).pod('arc-1', { ready: false }).pod('arc-2', { ready: false }).reconcile();
    expect(world.status.leader).toBeUndefined();
    expect(read(world, true)).toBe(3);
  });
});

describe('a lost quorum with volumes of unknown age', () => {
  test.each([
    [
      'scaling cannot restore the pods of a missing StatefulSet',
      () => cluster().set('arc').missing('brc').voters(1).member('brc-0').member('brc-1').leader(undefined),
      undefined,
    ],
    [
      'scaling cannot restore the pods of a StatefulSet that is being deleted',
      () =>
        cluster()
          .set('arc')
          .set('brc', { replicas: 0, deleting: true })
          .voters(1)
          .member('brc-0')
          .member('brc-1')
          .leader(undefined),
      undefined,
    ],
    [
      '3→1 at once: scaled back, it returns',
      () => cluster().set('arc', { replicas: 1 }).voters(3).leader(undefined),
      'Quorum is lost: 1 of 3 voters respond (quorum: 2). Missing: arc-1, arc-2. At least 1 of them must come back. … run `kubectl scale statefulset/arc -n db --replicas=3`.',
    ],
    [
      'the pods of two sets',
      () =>
        cluster()
          .set('arc', { replicas: 1 })
          .set('reader', { replicas: 0 })
          .voters(2)
          .voters(1, 'reader')
          .leader(undefined),
      'Quorum is lost: 1 of 3 voters respond (quorum: 2). Missing: arc-1, reader-0. At least 1 of them must come back. … run `kubectl scale statefulset/arc -n db --replicas=2`. Also run `kubectl scale statefulset/reader -n db --replicas=1`.',
    ],
    [
      'scaling cannot restore unmanaged voters',
      () => cluster().set('arc', { replicas: 2 }).voters(2).pod('arc-1', 'absent').member('x').leader(undefined),
      undefined,
    ],
    [
      'scaling cannot restore ordinals below start',
      () => cluster().set('arc', { start: 2, replicas: 1 }).voters(3).leader(undefined),
      'Quorum is lost: 1 of 3 voters respond (quorum: 2). Missing: arc-0, arc-1. At least 1 of them must come back. … bring back the pods of arc-0, arc-1.',
    ],
    [
      'desired pods return by themselves',
      () => cluster().set('arc').voters(3).pod('arc-1', 'absent').pod('arc-2', 'absent').leader(undefined),
      'Quorum is lost: 1 of 3 voters respond (quorum: 2). Missing: arc-1, arc-2. At least 1 of them must come back. … bring back the pods of arc-1, arc-2.',
    ],
    [
      'a voter outside the StatefulSets is named too',
      () => cluster().set('arc', { replicas: 2 }).voters(2).pod('arc-1', 'absent').member('x').leader(undefined),
      'Quorum is lost: 1 of 3 voters respond (quorum: 2). Missing: arc-1, x. At least 1 of arc-1, x must come back. … bring back the pods of arc-1, x.',
    ],
  ])('%s', (_, given, expected) => {
    const world = given();
    const { conditions } = world.reconcile().status;
    const found = conditions?.find(({ type }) => type === 'QuorumHealthy')?.message;
    if (expected === undefined) expect(found).not.toContain('kubectl scale');
    else
      expect(
        found?.replace(/Cannot determine .* Only if they do, /, '… ').split(' Only if too few can return')[0],
      ).toBe(expected);
  });
});

describe('after 5→3, with survivors that stay down', () => {
  const crashing = { problem: 'CrashLoopBackOff', stopped: 'all', ready: false } as const;

  /** `pvcs` are those of the two pods that were scaled away. */
  function waysWith(pvcs: readonly PvcFacts[], down = ['arc-2'], isParallel = true): string {
    const world = cluster()
      .set('arc', { replicas: 5, claims: ['data'], isParallel })
      .voters(5);
    world.reconcile();
    world.after(10_000).scale('arc', 3).leader(undefined);
    for (const pod of down)
      world.pod(pod, crashing).responds(pod, { kind: 'failed', failure: 'unreachable', message: 'refused' });
    world.reconcile();
    [old, old, old, ...pvcs].forEach((pvc, ordinal) => world.pvcs.set(`data-arc-${ordinal}`, pvc));
    const { steps = [] } = world.after(60_000).reconcile().status.findings?.[0] ?? {};
    return steps.map(({ kind, replicas = '' }) => `${kind}${replicas}`).join(' ');
  }

  test.each<[string, readonly PvcFacts[], string]>([
    ['old volumes', [old, old], 'BringBackPods ScaleStatefulSet5 '],
    ['a deleted last volume', [old, 'absent'], 'BringBackPods ScaleStatefulSet4 '],
    ['a last volume of unknown age', [old, 'unreadable'], 'BringBackPods ScaleStatefulSet4 '],
    ['volumes of unknown age', ['unreadable', 'unreadable'], 'BringBackPods ListPvcs ScaleStatefulSet5 '],
    ['an empty pod on the way', ['absent', old], ''],
    ['newer volumes', [recent, recent], ''],
  ])('every safe way back is given: %s', (_, pvcs, scaleUp) => {
    expect(waysWith(pvcs)).toBe(`${scaleUp}ShowPreviousLog RecoverData`);
  });

  test('the repair comes first if OrderedReady would create no pod', () => {
    expect(waysWith([old, old], ['arc-2'], false)).toBe(
      'ShowPreviousLog ScaleStatefulSet5 RecreateAsParallel RecoverData',
    );
  });

  test('no scale-up is advised that is too small', () => {
    expect(waysWith([old, 'absent'], ['arc-1', 'arc-2'])).not.toContain('Scale');
  });
});

test('a scale-up that is not enough names the pods that must return too', () => {
  const world = cluster().set('arc', { replicas: 4 }).voters(5).leader(undefined);
  for (const pod of ['arc-1', 'arc-2', 'arc-3']) world.pod(pod, 'absent');
  expect(adviceIn(world)).toMatch(/At least 2 of .*--replicas=5`\. Also bring back 1 of arc-1, arc-2, arc-3\./);
});

test('no revert is advised for a renamed server that holds replicas', () => {
  const world = replicated(cluster().set('arc', { replicas: 2 }).voters(2)).responds('arc-1', { name: 'eu-arc-1' });
  expect(adviceIn(world)).toMatch(/^(?!.*revert).*recover-identity\.md/);
});

test('a missing voter without a name is named by its ID', () => {
  const configuration = ['arc-0', 'arc-1', 'S1Nunr6R'].map(
    (id) => ({ id, name: id.startsWith('arc') ? id : '', suffrage: 'Voter', address: '' }) as const,
  );
  const world = cluster().set('arc', { replicas: 1 }).voters(2).leader(undefined).responds('arc-0', { configuration });
  expect(adviceIn(world)).toContain('At least 1 of S1Nunr6R, arc-1 must come back.');
});
