import { describe, expect, test } from '@jest/globals';
import { readRecordings } from '../../cluster/recorder/recordings.ts';
import { arc, Harness } from './harness.ts';
import type { DesiredSet } from './users.ts';

const namespace = 'arc';
const one = { namespace, name: 'arc-1' };

async function withPods(desired: Partial<DesiredSet> = {}, nodes: readonly string[] = ['n1']) {
  const harness = new Harness({ nodes });
  const { kubernetes, workload } = harness;
  kubernetes.users.createSet({ ...arc, replicas: 3, parallel: true, grace: 10, ...desired });
  await harness.pass(30_000);
  const pod = () => kubernetes.objects.get('pods', namespace, 'arc-1');
  const isReady = () => pod()?.status.conditions?.some(({ status }) => status === 'True') ?? false;
  const { kubelets, users } = kubernetes;
  return { harness, workload, kubelets, users, pod, isReady, nodes: kubelets.nodes };
}

test('a pod has its own IP address, and is Ready when its process reports so', async () => {
  const { harness, workload, pod, isReady } = await withPods();
  expect(new Set(workload.processes.map(({ pod: { ip } }) => ip)).size).toBe(3);
  expect(pod()?.status).toMatchObject({ phase: 'Running', podIP: workload.of('arc-1').pod.ip });
  expect(isReady()).toBe(true);
  workload.of('arc-1').isReady = false;
  await harness.pass(15_000);
  expect(isReady()).toBe(false);
});

test('a process that exits is restarted in the same pod, with increasing backoff', async () => {
  const { harness, workload, kubelets, pod } = await withPods();
  const before = pod()?.metadata.uid;
  kubelets.crash(one);
  await harness.pass(3_000);
  expect(workload.running).toHaveLength(3);
  workload.of('arc-1').exit();
  await harness.pass(3_000);
  expect(workload.running).toHaveLength(2);
  await harness.pass(10_000);
  expect(workload.running).toHaveLength(3);
  expect(pod()?.metadata.uid).toBe(before);
  expect(pod()?.status.containerStatuses?.[0]?.restartCount).toBe(2);
  expect(workload.of('arc-1').pod.ip).toBe(pod()?.status.podIP);
});

test('the status shows each run of a container, and since when the pod is not Ready', async () => {
  const harness = new Harness({ reportsBackOff: true });
  const { users, objects, kubelets } = harness.kubernetes;
  const status = () => objects.get('pods', namespace, 'arc-1')?.status;
  const container = () => status()?.containerStatuses?.[0];
  kubelets.hold(one);
  users.createSet({ ...arc, replicas: 2, parallel: true });
  await harness.pass(5_000);
  expect(container()?.state).toEqual({ waiting: { reason: 'ContainerCreating' } });
  kubelets.release(one);
  await harness.pass(5_000);

  kubelets.crash(one);
  const first = container()?.state.terminated;
  expect(container()).toMatchObject({ restartCount: 0, state: { terminated: { exitCode: 137 } } });
  await harness.pass(1_200);
  expect(container()).toMatchObject({ restartCount: 1, state: { running: {} }, lastState: { terminated: first } });
  harness.workload.of('arc-1').exit();
  await harness.pass(5_000);
  expect(container()).toMatchObject({
    restartCount: 1,
    state: { waiting: { reason: 'CrashLoopBackOff' } },
    lastState: { terminated: { exitCode: 1 } },
  });
  expect(status()?.conditions).toEqual([{ type: 'Ready', status: 'False', lastTransitionTime: first?.finishedAt }]);
});

function phaseOf(container: Partial<Record<'state' | 'lastState' | 'restartCount', unknown>> | undefined): string {
  const { state, lastState, restartCount } = container ?? {};
  return [restartCount, ...Object.keys(state ?? {}), ...Object.keys(lastState ?? {})].map(String).join(' ');
}

test('a crash loop passes only through phases that a real kubelet reported', async () => {
  const harness = new Harness({ reportsBackOff: true });
  const { users, objects, kubelets } = harness.kubernetes;
  const phase = () => phaseOf(objects.get('pods', namespace, 'arc-1')?.status.containerStatuses?.[0]);
  users.createSet({ ...arc, replicas: 2, parallel: true });
  const phases: string[] = [];
  for (const pause of [5_000, 2_000, 11_000, 21_000]) {
    await harness.pass(pause);
    phases.push(phase());
    kubelets.crash(one);
    phases.push(phase());
  }
  const recorded = readRecordings()
    .filter((each) => each.case.startsWith('crash-loop'))
    .map(({ status }) => phaseOf(status.containerStatuses?.[0]));
  const real = new Set(recorded);
  expect([new Set(phases).size, phases.filter((each) => !real.has(each))]).toEqual([8, []]);
});

test('a deletion sends SIGTERM, then SIGKILL, then removes the object', async () => {
  const { harness, workload, users, pod } = await withPods();
  workload.heedsSigterm = false;
  const old = workload.of('arc-1');
  users.deletePod(one);
  await harness.pass(9_000);
  expect([old.log, pod()?.metadata.deletionTimestamp !== undefined]).toEqual([['SIGTERM'], true]);
  await harness.pass(5_000);
  expect(old.log).toEqual(['SIGTERM', 'SIGKILL']);
  expect(pod()?.metadata.uid).not.toBe(old.pod.uid);
});

test('an evicted pod has failed, and is replaced', async () => {
  const { harness, workload, kubelets, pod } = await withPods();
  const old = workload.of('arc-1');
  kubelets.evict(one);
  expect(pod()?.status).toMatchObject({ phase: 'Failed', reason: 'Evicted' });
  await harness.pass(10_000);
  expect(pod()?.metadata.uid).not.toBe(old.pod.uid);
  expect(workload.running).toHaveLength(3);
});

test('a pod that is held starts no process until it is released', async () => {
  const { harness, workload, kubelets, users, pod } = await withPods();
  kubelets.hold(one);
  users.deletePod(one);
  await harness.pass(60_000);
  expect([pod()?.status.phase, workload.running.toSorted()]).toEqual(['Pending', ['arc-0', 'arc-2']]);
  kubelets.release(one);
  await harness.pass(1_000);
  expect(pod()?.status.phase).toBe('Running');
});

describe('a force-deleted pod', () => {
  test('becomes Terminating first, at the same instant', async () => {
    const { harness, users, pod } = await withPods();
    const uid = pod()?.metadata.uid;
    const shown: string[] = [];
    harness.kubernetes.objects.watch('pods', ({ after, shown: { object } }) => {
      if (object.metadata.uid !== uid) return;
      const { deletionTimestamp, deletionGracePeriodSeconds } = object.metadata;
      const isMarked = deletionTimestamp !== undefined && deletionGracePeriodSeconds === 0;
      shown.push(`${isMarked ? 'marked' : 'not marked'}, ${after === undefined ? 'gone' : 'there'}`);
    });
    users.forceDeletePod(one);
    expect(shown).toEqual(['marked, there', 'marked, gone']);
    expect(pod()).toBeUndefined();
  });

  test('leaves its process running for a while, and its successor waits for the disk', async () => {
    const { harness, workload, kubelets, users, pod } = await withPods();
    const old = workload.of('arc-1');
    kubelets.linger(one, 20_000);
    users.forceDeletePod(one);
    expect(pod()).toBeUndefined();
    await harness.pass(15_000);
    expect([old.isAlive, pod()?.status.phase]).toEqual([true, 'Pending']);
    await harness.pass(10_000);
    expect([old.isAlive, pod()?.status.phase]).toEqual([false, 'Running']);
  });

  test('leaves its process running beside the successor if each has its own disk', async () => {
    const { harness, workload, kubelets, users } = await withPods({ keepsData: false });
    kubelets.linger(one, Number.POSITIVE_INFINITY);
    users.forceDeletePod(one);
    await harness.pass(600_000);
    expect(workload.running.filter((name) => name === 'arc-1')).toHaveLength(2);
    expect(workload.past).toEqual([]);
    kubelets.killLingering();
    expect(workload.running.filter((name) => name === 'arc-1')).toHaveLength(1);
    expect(workload.past).toEqual([workload.processes.find(({ pod }) => pod.name === 'arc-1')?.pod.uid]);
  });
});

test('a process that has outlived its pod is not restarted when it exits', async () => {
  const { harness, workload, kubelets, users } = await withPods({ keepsData: false });
  const old = workload.of('arc-1');
  kubelets.linger(one, Number.POSITIVE_INFINITY);
  users.forceDeletePod(one);
  await harness.pass(30_000);
  old.exit();
  await harness.pass(600_000);
  expect(workload.processes.filter(({ pod }) => pod.uid === old.pod.uid)).toEqual([old]);
  expect(workload.running.toSorted()).toEqual(['arc-0', 'arc-1', 'arc-2']);
});

describe('a lost node', () => {
  test('keeps its pods Terminating and their processes running until it returns', async () => {
    const { harness, workload, nodes, users, pod, isReady } = await withPods({}, ['n1', 'n2', 'n3']);
    const node = pod()?.spec.nodeName ?? '';
    nodes.lose(node);
    await harness.pass(60_000);
    expect([isReady(), pod()?.metadata.deletionTimestamp]).toEqual([false, undefined]);
    await harness.pass(300_000);
    expect(pod()?.metadata.deletionTimestamp).toBeDefined();
    users.scale(arc, 1);
    await harness.pass(3_600_000);
    expect([pod() !== undefined, workload.of('arc-1').isAlive]).toEqual([true, true]);
    nodes.recover(node);
    await harness.pass(60_000);
    expect([pod(), workload.of('arc-1').isAlive]).toEqual([undefined, false]);
  });

  test('loses its pods when its Node object is deleted, and they start on another node', async () => {
    const { harness, workload, kubelets, nodes, pod } = await withPods({}, ['n1', 'n2', 'n3']);
    const node = pod()?.spec.nodeName ?? '';
    nodes.lose(node);
    kubelets.powerOff(node);
    nodes.remove(node);
    await harness.pass(120_000);
    expect([pod()?.spec.nodeName !== node, workload.running.length]).toEqual([true, 3]);
  });

  test('that is drained becomes empty and receives no new pods', async () => {
    const { harness, nodes, pod } = await withPods({}, ['n1', 'n2']);
    const node = pod()?.spec.nodeName ?? '';
    nodes.drain(node);
    await harness.pass(60_000);
    expect(pod()?.spec.nodeName).toBe(node === 'n1' ? 'n2' : 'n1');
  });
});

test('the same seed gives the same history', async () => {
  const history = async (): Promise<readonly string[]> => {
    const { harness, kubelets, users } = await withPods({}, ['n1', 'n2']);
    const lines: string[] = [];
    harness.kubernetes.objects.onWrite(({ at, actor, shown }) => void lines.push(`${at} ${actor} ${shown.text}`));
    users.scale(arc, 5);
    await harness.pass(5_000);
    kubelets.crash(one);
    users.scale(arc, 2);
    await harness.pass(60_000);
    return lines;
  };
  const first = await history();
  expect(first.length).toBeGreaterThan(20);
  expect(await history()).toEqual(first);
});
