import { afterEach, beforeEach, expect, test } from '@jest/globals';

import { budgetObject, projectBudget } from '../../../src/controller/budgets/budget.ts';
import { BudgetWatch } from '../../../src/controller/budgets/budget-watch.ts';
import type { BudgetScope } from '../../../src/controller/budgets/budget-scope.ts';
import { projectCluster, projectPod } from '../../../src/controller/cache/projections.ts';
import { createHttpClient } from '../../../src/http/client.ts';
import { KubeClient } from '../../../src/kube/kube-client.ts';
import { createClock } from '../../../src/ports/clock.ts';
import { FakeApiServer, status } from '../../kube/fake-api-server.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { testLog } from '../../kube/test-log.ts';
import { eventually } from '../../ports/eventually.ts';
import { namespace, pod, raftCluster } from '../fakes/objects.ts';

const cluster = projectCluster(raftCluster({ spec: { disruptionGuard: { evictions: true } } }));
const pods = [projectPod(pod('arc-0'))];

let stop: AbortController;
let server: FakeApiServer;
let client: KubeClient;
let watch: BudgetWatch;
let changes: BudgetScope[];

beforeEach(async () => {
  stop = new AbortController();
  server = await FakeApiServer.start();
  client = new KubeClient(server.connection(), createHttpClient, createClock());
  changes = [];
  watch = new BudgetWatch({
    client,
    clock: new ManualClock(),
    random: { fraction: () => 0.5, uuid: () => 'uuid' },
    log: testLog(),
    namespace: undefined,
    stopping: stop.signal,
    onChange: (scope) => changes.push(scope),
  });
});

afterEach(async () => {
  stop.abort();
  await watch.stopped();
  await client.close();
  await server.stop();
});

/** Both watches start together, in either order. */
async function watchOf(resource: string) {
  const streams = [await server.next(), await server.next()];
  const stream = streams.find(({ path }) => path.endsWith(resource));
  if (!stream) throw new Error(`${resource} are not watched`);
  return stream;
}

function own(resourceVersion: string, currentHealthy: number) {
  const object = budgetObject(cluster, { pods: new Map([['arc-0', 'uid-arc-0']]), minAvailable: 1, labels: '' });
  const metadata = { ...object.metadata, uid: 'own', resourceVersion, generation: 1 };
  return { ...object, metadata, status: { observedGeneration: 1, currentHealthy } };
}

function other(resourceVersion: string, currentHealthy: number): object {
  const metadata = { name: 'chart', namespace, uid: 'chart', resourceVersion, generation: 1 };
  return { metadata, spec: { selector: {} }, status: { observedGeneration: 1, currentHealthy } };
}

test('budgets are watched from the first request, and only changes that affect a decision are forwarded', async () => {
  expect(watch.factsOf(cluster, pods)).toBeUndefined();
  const stream = await watchOf('poddisruptionbudgets');
  expect(stream.path).toBe('/apis/policy/v1/poddisruptionbudgets');
  stream.event('ADDED', own('1', 0)).bookmark('2', true);
  stream.event('ADDED', other('3', 0)).event('MODIFIED', other('4', 1)).event('MODIFIED', own('5', 1));
  await eventually('the last event', () => changes.length >= 3);
  expect(changes).toEqual([
    {},
    { namespace, current: expect.objectContaining({ name: 'chart' }) },
    { namespace, uid: cluster.uid, current: expect.objectContaining({ ownerUid: cluster.uid }), isRecounted: true },
  ]);
  expect(watch.factsOf(cluster, pods)).toMatchObject({
    own: { minAvailable: 1, healthy: 1 },
    others: [{ name: 'chart', pods: ['arc-0'] }],
  });
});

test('a budget of the operator that appears or disappears concerns only the pods that it names', async () => {
  watch.factsOf(cluster, pods);
  const stream = await watchOf('poddisruptionbudgets');
  stream.bookmark('1', true).event('ADDED', own('2', 0)).event('DELETED', own('3', 0));
  await eventually('the last event', () => changes.length >= 3);
  const scope = { namespace, budget: { name: 'raftcluster-arc', pods: ['arc-0'] } };
  expect(changes).toEqual([{}, { ...scope, current: expect.anything() }, scope]);
});

test('budgets are matched against the pods again only after either has changed', async () => {
  const known = (current = pods) => {
    const facts = watch.factsOf(cluster, current);
    return facts?.kind === 'known' ? facts : undefined;
  };
  known();
  const stream = await watchOf('poddisruptionbudgets');
  stream.event('ADDED', own('1', 0)).bookmark('2', true);
  await eventually('the sync', () => changes.length > 0);
  expect(known()?.others).toBe(known([...pods])?.others);
  watch.put(projectBudget(own('3', 1)));
  expect(known()?.own?.healthy).toBe(1);
  stream.event('ADDED', other('4', 0));
  await eventually('the other budget', () => changes.length > 1);
  expect(known()?.others).toMatchObject([{ pods: ['arc-0'] }]);
  expect(known([projectPod(pod('arc-1'))])?.others).toMatchObject([{ pods: ['arc-1'] }]);
  expect(known([projectPod(pod('arc-1')), ...pods])?.others).toMatchObject([{ pods: ['arc-1', 'arc-0'] }]);
});

test('a budget that lets unready pods be evicted is a problem, and so is a broken watch', async () => {
  watch.factsOf(cluster, pods);
  const stream = await watchOf('poddisruptionbudgets');
  stream.event('ADDED', { ...own('1', 0), spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' } }).bookmark('2', true);
  await eventually('the sync', () => changes.length > 0);
  expect(watch.factsOf(cluster, pods)).toMatchObject({ problem: expect.stringContaining('AlwaysAllow') });
  stream.error(500, 'InternalError');
  await eventually('the error', () => changes.length > 1);
  expect(watch.factsOf(cluster, pods)).toMatchObject({ problem: expect.stringContaining('cannot watch') });
});

test('a missing permission is named with its fix', async () => {
  watch.factsOf(cluster, pods);
  const refusal = { ...status(403, 'Forbidden'), message: 'User "x" cannot watch resource "poddisruptionbudgets"' };
  (await watchOf('poddisruptionbudgets')).respond(refusal, 403);
  await eventually('the refusal', () => changes.length > 0);
  expect(watch.factsOf(cluster, pods)).toEqual({
    kind: 'unavailable',
    message: expect.stringContaining('apply config/rbac-disruption, or set disruptionGuard.evictions'),
  });
});

test('PVCs are known once they are being deleted, and a missing permission for them disables nothing else', async () => {
  watch.factsOf(cluster, pods);
  const streams = [await server.next(), await server.next()].toSorted((a, b) => a.path.localeCompare(b.path));
  const [pvcs, budgets] = streams[0]?.path.endsWith('claims') ? streams : streams.toReversed();
  const pvc = (name: string, resourceVersion: string, more: object = {}) => ({
    metadata: { name, namespace, uid: name, resourceVersion, ...more },
  });
  const deleting = { deletionTimestamp: '2027-01-01T00:00:00Z' };
  budgets?.bookmark('1', true);
  pvcs
    ?.event('ADDED', pvc('data-arc-0', '1'))
    .event('ADDED', pvc('data-other-0', '2', deleting))
    .bookmark('2', true);
  await eventually('the sync', () => changes.length >= 3);
  expect(watch.factsOf(cluster, pods)).toMatchObject({ deletingPvcs: [] });
  pvcs?.event('MODIFIED', pvc('data-arc-0', '3', deleting));
  await eventually('the deletion', () => changes.length >= 4);
  expect(watch.factsOf(cluster, pods)).toMatchObject({ deletingPvcs: ['data-arc-0'] });
  pvcs?.error(403, 'Forbidden');
  await eventually('the refusal', () => changes.length >= 5);
  expect(watch.factsOf(cluster, pods)).toMatchObject({
    kind: 'known',
    pvcProblem: expect.stringContaining('watch PVCs'),
  });
});
