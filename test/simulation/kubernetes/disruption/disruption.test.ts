import { describe, expect, test } from '@jest/globals';

import { podDisruptionBudgets } from '../../../../src/kube/resource.ts';
import { arc, Harness } from '../harness.ts';
import { budgetFailures } from '../serving/faults.ts';
import { Drain } from './drain.ts';

const pod = (name: string) => ({ namespace: arc.namespace, name });
const selector = { matchLabels: { app: 'arc' } };

/** Three Ready pods under a budget that allows one eviction. */
async function withBudget() {
  const harness = new Harness();
  const { kubernetes } = harness;
  kubernetes.users.createSet({ ...arc, replicas: 3 });
  kubernetes.objects.create('poddisruptionbudgets', { metadata: arc, spec: { selector, minAvailable: 2 } }, 'user');
  await harness.pass(30_000);
  const evict = async (name: string, uid?: string): Promise<string> => {
    let outcome = 'pending';
    kubernetes.evictions.evict({
      ...pod(name),
      actor: 'user',
      uid,
      done: (refusal) => (outcome = refusal?.reason ?? 'granted'),
    });
    await harness.timeline.run(harness.timeline.now + 20_000, () => outcome !== 'pending');
    return outcome;
  };
  const status = () => kubernetes.objects.get('poddisruptionbudgets', arc.namespace, arc.name)?.status;
  return { harness, kubernetes, evict, status };
}

describe('an eviction', () => {
  test('conflicts with another that read the same status, and only one passes', async () => {
    const { harness, kubernetes } = await withBudget();
    const drain = new Drain(kubernetes, [pod('arc-1'), pod('arc-2')]);
    drain.cancel();
    await harness.pass(900);
    expect(drain.evicted).toHaveLength(1);
    expect(drain.refusals).toEqual([expect.stringMatching(/TooManyRequests/)]);
    expect(harness.counts).toContain('eviction: conflict on the budget');
  });

  test('is refused until the controller has observed a changed spec', async () => {
    const { harness, kubernetes, evict } = await withBudget();
    kubernetes.disruptionController.stop();
    kubernetes.objects.change('poddisruptionbudgets', arc, 'user', (budget) => ({
      ...budget,
      spec: { selector, minAvailable: 1 },
    }));
    expect(await evict('arc-0')).toBe('TooManyRequests');
    kubernetes.disruptionController.start();
    await harness.pass(100);
    expect(await evict('arc-0')).toBe('granted');
  });

  test('with a wrong UID fails, and is charged for two minutes', async () => {
    const { harness, evict, status } = await withBudget();
    expect(await evict('arc-0', 'another')).toBe('Conflict');
    await harness.pass(110_000);
    expect(status()).toMatchObject({ currentHealthy: 2, disruptionsAllowed: 0 });
    await harness.pass(15_000);
    expect(status()).toMatchObject({ currentHealthy: 3, disruptionsAllowed: 1 });
  });

  test('of an unready pod passes only while the budget is met', async () => {
    const { harness, kubernetes, evict } = await withBudget();
    const stop = async (name: string): Promise<void> => {
      kubernetes.kubelets.hold(pod(name));
      kubernetes.kubelets.crash(pod(name));
      await harness.pass(100);
    };
    await stop('arc-2');
    expect(await evict('arc-2')).toBe('granted');
    await stop('arc-1');
    expect(await evict('arc-1')).toBe('TooManyRequests');
  });

  test('fails if two budgets select the pod', async () => {
    const { kubernetes, evict } = await withBudget();
    kubernetes.objects.create('poddisruptionbudgets', { metadata: pod('other'), spec: { selector } }, 'user');
    expect(await evict('arc-0')).toBe('InternalError');
  });
});

describe('admission', () => {
  async function withWriter() {
    const { harness, kubernetes } = await withBudget();
    const client = harness.client();
    const write = async (timeout: number) =>
      harness.refusal(client.patch(podDisruptionBudgets, arc, { spec: { minAvailable: 3 } }, { timeout }));
    const stored = () => kubernetes.objects.get('poddisruptionbudgets', arc.namespace, arc.name)?.spec.minAvailable;
    return { harness, kubernetes, write, stored };
  }

  test('that is slow drops a write whose client has given up', async () => {
    const { harness, kubernetes, write, stored } = await withWriter();
    kubernetes.slowAdmission(3_000);
    expect(await write(1_000)).not.toBe('none');
    await harness.pass(10_000);
    expect(stored()).toBe(2);
    expect(await write(5_000)).toBe('none');
    expect(stored()).toBe(3);
  });

  test('that is slow checks an eviction against the budget as it is afterwards', async () => {
    const { kubernetes, evict } = await withBudget();
    kubernetes.slowAdmission(3_000);
    const outcome = evict('arc-0');
    kubernetes.users.deletePod(pod('arc-1'));
    kubernetes.kubelets.hold(pod('arc-1'));
    expect(await outcome).toBe('TooManyRequests');
  });

  test.each(budgetFailures)('fails budget writes: %s', async (failure) => {
    const { kubernetes, write, stored } = await withWriter();
    kubernetes.server.faults.budgetFailure = failure;
    expect(await write(5_000)).not.toBe('none');
    expect(stored()).toBe(2);
  });
});

test('the StatefulSet controller retries a held deletion with backoff, and at once after an event', async () => {
  const { harness, kubernetes } = await withBudget();
  const { objects, users, rolloutPolicy } = kubernetes;
  const disruptionGuard = { evictions: true, rollouts: true };
  users.createCluster(arc, { store: { type: 'Arc' }, members: [{ statefulSet: 'arc' }], disruptionGuard });
  const guard = { podDisruptionBudget: 'arc', minAvailable: 2, evictionsAllowed: 1, heldPods: ['arc-2'] };
  objects.change('raftclusters', arc, 'operator', (cluster) => ({ ...cluster, status: { disruptionGuard: guard } }));
  rolloutPolicy.install();
  const uid = () => objects.get('pods', arc.namespace, 'arc-2')?.metadata.uid;
  const held = uid();
  users.restart(arc);
  await harness.pass(700_000);
  users.editCluster(arc, (spec) => ({ ...spec, disruptionGuard: undefined }));
  await harness.pass(60_000);
  expect(uid()).toBe(held);
  users.setPartition(arc, 1);
  await harness.pass(60_000);
  expect(uid()).not.toBe(held);
});
