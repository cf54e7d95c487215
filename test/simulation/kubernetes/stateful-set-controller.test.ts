import { describe, expect, test } from '@jest/globals';
import { arc, Harness } from './harness.ts';
import type { KubernetesOptions } from './kubernetes.ts';
import type { DesiredSet } from './users.ts';

const namespace = 'arc';

async function withSet(desired: Partial<DesiredSet> = {}, options: Partial<KubernetesOptions> = {}) {
  const harness = new Harness(options);
  const { kubernetes, workload } = harness;
  kubernetes.users.createSet({ ...arc, replicas: 3, ...desired });
  await harness.pass(60_000);
  /** Pod changes from now on: `+arc-0` (created), `!arc-0` (Terminating), `-arc-0` (gone). */
  const log: string[] = [];
  kubernetes.objects.watch('pods', ({ before, after, shown: { name, object } }) => {
    if (before === undefined) log.push(`+${name}`);
    else if (after === undefined) log.push(`-${name}`);
    else if (object.metadata.deletionTimestamp !== before.object.metadata.deletionTimestamp) log.push(`!${name}`);
  });
  const pods = (): readonly string[] => kubernetes.objects.list('pods').map(({ metadata }) => metadata.name);
  const uidOf = (name: string) => kubernetes.objects.get('pods', namespace, name)?.metadata.uid;
  const status = () => kubernetes.objects.get('statefulsets', namespace, 'arc')?.status;
  return { harness, kubernetes, workload, users: kubernetes.users, log, pods, uidOf, status };
}

test('a pod has the same labels and owner as a real one', async () => {
  const { kubernetes } = await withSet();
  const set = kubernetes.objects.get('statefulsets', namespace, 'arc');
  expect(kubernetes.objects.get('pods', namespace, 'arc-1')?.metadata).toMatchObject({
    labels: { app: 'arc', 'statefulset.kubernetes.io/pod-name': 'arc-1', 'apps.kubernetes.io/pod-index': '1' },
    ownerReferences: [{ kind: 'StatefulSet', name: 'arc', uid: set?.metadata.uid, controller: true }],
  });
});

describe('OrderedReady', () => {
  test('starts pods one at a time, and stops the highest ordinal first', async () => {
    const { harness, users, workload, log } = await withSet();
    expect(workload.running).toEqual(['arc-0', 'arc-1', 'arc-2']);
    users.scale(arc, 5);
    await harness.pass(60_000);
    users.scale(arc, 2);
    await harness.pass(60_000);
    expect(log).toEqual(['+arc-3', '+arc-4', '!arc-4', '-arc-4', '!arc-3', '-arc-3', '!arc-2', '-arc-2']);
  });

  test('stops no pod while a desired pod is not Ready', async () => {
    const { harness, users, workload, pods } = await withSet();
    workload.of('arc-0').isReady = false;
    await harness.pass(15_000);
    users.scale(arc, 1);
    await harness.pass(600_000);
    expect(pods()).toEqual(['arc-0', 'arc-1', 'arc-2']);
    workload.of('arc-0').isReady = true;
    await harness.pass(60_000);
    expect(pods()).toEqual(['arc-0']);
  });
});

describe('Parallel', () => {
  test('stops all condemned pods at once, Ready or not', async () => {
    const { harness, users, workload, log } = await withSet({ parallel: true, replicas: 4 });
    workload.of('arc-0').isReady = false;
    await harness.pass(15_000);
    users.scale(arc, 1);
    await harness.pass(100);
    expect(log.filter((each) => each.startsWith('!'))).toEqual(['!arc-3', '!arc-2', '!arc-1']);
  });
});

test('raising the start ordinal condemns the lowest ordinals', async () => {
  const { harness, users, pods } = await withSet({ parallel: true });
  users.setStart(arc, 2);
  await harness.pass(60_000);
  expect(pods()).toEqual(['arc-2', 'arc-3', 'arc-4']);
});

test('a deleted pod is recreated with the same name and disk, and a new UID', async () => {
  const { harness, users, workload, uidOf } = await withSet();
  const before = { uid: uidOf('arc-1'), disk: workload.of('arc-1').pod.disk };
  users.deletePod({ namespace, name: 'arc-1' });
  await harness.pass(60_000);
  expect(uidOf('arc-1')).toBeDefined();
  expect(uidOf('arc-1')).not.toBe(before.uid);
  expect(workload.of('arc-1').pod.disk).toBe(before.disk);
});

test('a pod that was scaled away returns empty if its volume was deleted', async () => {
  const { harness, users, workload } = await withSet({ dropsScaled: true });
  const { disk } = workload.of('arc-2').pod;
  users.scale(arc, 2);
  await harness.pass(60_000);
  users.scale(arc, 3);
  await harness.pass(60_000);
  expect(workload.of('arc-2').pod.disk).not.toBe(disk);
});

test('a rolling restart replaces pods one at a time, from the highest ordinal down to the partition', async () => {
  const { harness, users, log, status } = await withSet();
  users.setPartition(arc, 1);
  users.restart(arc);
  await harness.pass(60_000);
  expect(log).toEqual(['!arc-2', '-arc-2', '+arc-2', '!arc-1', '-arc-1', '+arc-1']);
  expect(status()?.currentRevision).not.toBe(status()?.updateRevision);
  users.setPartition(arc, 0);
  await harness.pass(60_000);
  expect(log.slice(6)).toEqual(['!arc-0', '-arc-0', '+arc-0']);
  expect(status()?.currentRevision).toBe(status()?.updateRevision);
});

test.each([
  [2, 2],
  ['50%', 2],
  ['10%', 1],
])('a rolling restart with maxUnavailable %p has %i of 5 pods down at once', async (maxUnavailable, most) => {
  const { harness, kubernetes, users, status } = await withSet({ parallel: true, replicas: 5 });
  let fewest = 5;
  kubernetes.objects.watch('pods', () => {
    const there = kubernetes.objects.list('pods').filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    fewest = Math.min(fewest, there.length);
  });
  users.setMaxUnavailable(arc, maxUnavailable);
  users.restart(arc);
  await harness.pass(300_000);
  expect(5 - fewest).toBe(most);
  expect(status()?.currentRevision).toBe(status()?.updateRevision);
});

test.each([
  ['1.36', false],
  ['1.37', true],
] as const)(
  'an OnDelete update deletes no pod; in %s it completes when all pods are updated: %p',
  async (release, ends) => {
    const { harness, users, log, status } = await withSet({}, { release });
    users.setOnDelete(arc);
    users.restart(arc);
    await harness.pass(60_000);
    expect(log).toEqual([]);
    for (const name of ['arc-0', 'arc-1', 'arc-2']) users.deletePod({ namespace, name });
    await harness.pass(120_000);
    expect(status()).toMatchObject({ updatedReplicas: 3, readyReplicas: 3 });
    expect(status()?.currentRevision === status()?.updateRevision).toBe(ends);
  },
);

test('before 1.37 a rolling restart has one pod down at a time, regardless of maxUnavailable', async () => {
  const { harness, users, log } = await withSet({ parallel: true }, { release: '1.36' });
  users.setMaxUnavailable(arc, 3);
  users.restart(arc);
  await harness.pass(60_000);
  expect(log).toEqual(['arc-2', 'arc-1', 'arc-0'].flatMap((name) => [`!${name}`, `-${name}`, `+${name}`]));
});

describe('the StatefulSet status', () => {
  test('reports the observed generation, and counts pods that still exist', async () => {
    const { harness, users, workload, status } = await withSet();
    workload.heedsSigterm = false;
    users.scale(arc, 2);
    await harness.pass(1_000);
    expect(status()).toMatchObject({ observedGeneration: 2, replicas: 3 });
    await harness.pass(60_000);
    expect(status()).toMatchObject({ observedGeneration: 2, replicas: 2, readyReplicas: 2 });
  });

  test('is stale while the controller is down', async () => {
    const { harness, kubernetes, users, status, pods } = await withSet();
    kubernetes.sets.stop();
    users.scale(arc, 1);
    await harness.pass(60_000);
    expect([status()?.observedGeneration, pods().length]).toEqual([1, 3]);
    kubernetes.sets.start();
    await harness.pass(60_000);
    expect([status()?.observedGeneration, pods().length]).toEqual([2, 1]);
  });

  test("is stale while the controller's cache is stale", async () => {
    const { harness, kubernetes, users, status } = await withSet();
    kubernetes.sets.sets.hold();
    users.scale(arc, 1);
    users.deletePod({ namespace, name: 'arc-2' });
    await harness.pass(60_000);
    expect(status()).toMatchObject({ observedGeneration: 1, replicas: 3 });
    kubernetes.sets.sets.release();
    await harness.pass(60_000);
    expect(status()).toMatchObject({ observedGeneration: 2, replicas: 1 });
  });
});

test('the controller converges despite a lagging cache', async () => {
  const { harness, users, pods } = await withSet({}, { controllerLag: () => 700 });
  users.scale(arc, 5);
  users.deletePod({ namespace, name: 'arc-1' });
  await harness.pass(120_000);
  expect(pods()).toEqual(['arc-0', 'arc-1', 'arc-2', 'arc-3', 'arc-4']);
});

describe('a deleted StatefulSet', () => {
  test('is removed immediately, and its pods later', async () => {
    const { harness, kubernetes, users, pods, workload } = await withSet();
    users.deleteSet(arc);
    expect(kubernetes.objects.get('statefulsets', namespace, 'arc')).toBeUndefined();
    expect(pods()).toHaveLength(3);
    await harness.pass(60_000);
    expect([pods(), workload.running]).toEqual([[], []]);
  });

  test('leaves orphaned pods that a new StatefulSet of the same name adopts', async () => {
    const { harness, kubernetes, users, uidOf, workload } = await withSet();
    const uids = ['arc-0', 'arc-1', 'arc-2'].map(uidOf);
    const old = users.deleteSet(arc, 'orphan');
    await harness.pass(60_000);
    expect(kubernetes.objects.get('statefulsets', namespace, 'arc')).toBeUndefined();
    expect(kubernetes.objects.get('pods', namespace, 'arc-0')?.metadata.ownerReferences).toBeUndefined();
    const next = old && users.recreateSet(old);
    await harness.pass(60_000);
    expect(['arc-0', 'arc-1', 'arc-2'].map(uidOf)).toEqual(uids);
    const owner = kubernetes.objects.get('pods', namespace, 'arc-0')?.metadata.ownerReferences?.[0]?.uid;
    expect(owner).toBe(next?.metadata.uid);
    expect(workload.processes).toHaveLength(3);
  });

  test('that returns with another claim template recreates no pod above one that lacks it', async () => {
    const { harness, users, uidOf } = await withSet();
    const old = users.deleteSet(arc, 'orphan');
    await harness.pass(60_000);
    if (old) users.recreateSetWithSnapshots(old);
    for (const name of ['arc-2', 'arc-0', 'arc-1']) {
      users.deletePod({ namespace, name });
      await harness.pass(60_000);
      expect(uidOf('arc-2') !== undefined).toBe(name === 'arc-1');
    }
  });

  test('remains until its pods are deleted, with foreground deletion', async () => {
    const { harness, kubernetes, users, workload } = await withSet();
    workload.heedsSigterm = false;
    users.deleteSet(arc, 'first');
    await harness.pass(10_000);
    expect(kubernetes.objects.get('statefulsets', namespace, 'arc')?.metadata.deletionTimestamp).toBeDefined();
    await harness.pass(60_000);
    expect(kubernetes.objects.get('statefulsets', namespace, 'arc')).toBeUndefined();
  });

  test('that is recreated gets its pod names once the old pods are deleted', async () => {
    const { harness, users, uidOf, pods } = await withSet();
    const uid = uidOf('arc-0');
    const old = users.deleteSet(arc);
    if (old !== undefined) users.recreateSet(old);
    await harness.pass(120_000);
    expect(pods()).toHaveLength(3);
    expect(uidOf('arc-0')).not.toBe(uid);
  });
});
