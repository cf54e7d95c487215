import { describe, expect, test } from '@jest/globals';

import { podDisruptionBudgets } from '../../../src/kube/resource.ts';
import { pod } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';
import {
  before,
  budgetOf,
  budgets,
  conditionOf,
  edit,
  failing,
  guard,
  guarded,
  lifted,
  replicasOf,
} from './guarded-world.ts';

test('the pods are held in the status before the budget is created, and it belongs to the RaftCluster', async () => {
  const world = World.healthy(guard);
  let held: unknown;
  before(world, 'create', budgets, () => (held = world.status().disruptionGuard?.heldPods));
  await world.reconcile();
  expect(held).toHaveLength(5);
  expect(world.budgets.all()).toMatchObject([{ name: 'raftcluster-arc', ownerUid: 'uid-arc' }]);
  expect(budgetOf(world)).toEqual(['3 of 5']);
});

test('at rest there is no request, and the metrics show the budget', async () => {
  const world = await guarded();
  world.kube.calls.length = 0;
  await world.clock.advance(60_000);
  await world.reconcile();
  expect(world.kube.calls).toEqual([]);
  const series = Object.entries(await world.series()).filter(([name]) => /disruption|evictions/.test(name));
  expect(Object.fromEntries(series)).toEqual({
    'raftcluster_disruption_guarded{namespace="store",name="arc",reason="EvictionsAllowed"}': 1,
    'raftcluster_evictions_allowed{namespace="store",name="arc"}': 2,
    'raftcluster_disruption_blocked{namespace="store",name="arc",operation="eviction"}': 0,
    'raftcluster_disruption_blocked{namespace="store",name="arc",operation="rollout"}': 0,
  });
});

test('a replaced pod closes the budget before the store is queried, and it reopens afterwards', async () => {
  const world = await guarded();
  const seen: string[] = [];
  before(world, 'update', budgets, () => seen.push(...budgetOf(world)), 9);
  world.apply(pod('arc-4', { uid: 'new' }));
  await world.reconcile();
  expect([...seen, ...budgetOf(world)]).toEqual(['3 of 5', '5 of 5', '3 of 5']);
});

test('the annotation deletes the budget, with a warning', async () => {
  const world = await guarded();
  edit(world, guard, lifted);
  await world.reconcile();
  expect(budgetOf(world)).toEqual([]);
  expect(world.events.at(-1)).toMatchObject({ type: 'Warning', reason: 'GuardLifted' });
});

test('a deleted budget is restored, unless the RaftCluster has changed since it was read', async () => {
  const world = await guarded();
  await world.kube.delete(podDisruptionBudgets, { namespace: 'store', name: 'raftcluster-arc' });
  before(world, 'get', 'raftclusters', () => edit(world, guard, lifted));
  await world.reconcile().catch(() => {});
  expect(budgetOf(world)).toEqual([]);
  edit(world, guard);
  await world.reconcile();
  expect(budgetOf(world)).toEqual(['5 of 5']);
});

test('the budget closes if the credentials cannot be read', async () => {
  const world = await guarded();
  edit(world, { ...guard, admin: { tokenSecretRef: { name: 'token' } } });
  before(world, 'get', 'secrets', failing('timeout'));
  await expect(world.reconcile()).rejects.toThrow('failed');
  expect(budgetOf(world)).toEqual(['5 of 5']);
});

test('a budget that another owner has taken over is not changed', async () => {
  const world = await guarded();
  world.budgets.freeze();
  const object = world.kube.peek(budgets, 'raftcluster-arc');
  world.kube.put({ ...object, metadata: { ...object.metadata, ownerReferences: [] } });
  edit(world, {});
  expect(await world.reconcile()).toBe(1000);
  expect(budgetOf(world)).toEqual(['3 of 5']);
});

test('a budget is not created once the confirming reads have expired', async () => {
  const world = World.healthy(guard);
  before(world, 'get', budgets, () => (world.leading = false));
  await expect(world.reconcile()).rejects.toThrow('confirming reads expired');
  expect(budgetOf(world)).toEqual([]);
});

test.each([
  ['forbidden', 'User "x" cannot create resource "poddisruptionbudgets"', 'apply config/rbac-disruption'],
  ['timeout', 'timed out', 'cannot write its PodDisruptionBudget: timed out.'],
  ['invalid', 'denied by a webhook.', 'cannot write its PodDisruptionBudget: denied by a webhook.'],
] as const)('a write that is %s is reported, and retried later', async (code, message, reported) => {
  const world = World.healthy(guard);
  before(world, 'create', budgets, failing(code, message));
  await expect(world.reconcile()).rejects.toThrow(message);
  await world.reconcile();
  expect(conditionOf(world)).toMatchObject({ reason: 'BudgetUnavailable', message: expect.stringContaining(reported) });
  await world.clock.advance(10_000);
  for (let round = 0; round < 3; round++) await world.reconcile();
  expect(conditionOf(world)?.reason).toBe('EvictionsAllowed');
});

test('a budget that a webhook rewrites is reported, and not replaced in a loop', async () => {
  const world = World.healthy(guard);
  const create = world.kube.create.bind(world.kube);
  world.kube.create = async (resource, object) => create(resource, { ...object, spec: { maxUnavailable: 1 } });
  await expect(world.reconcile()).rejects.toThrow('admission webhook');
  await world.reconcile();
  await world.reconcile();
  expect(conditionOf(world)?.reason).toBe('BudgetUnavailable');
  expect([world.kube.count('create', budgets), world.kube.count('delete', budgets)]).toEqual([1, 0]);
});

describe('tightening', () => {
  const spare = { disruptionGuard: { evictions: true, spareVoters: 1 } };

  test('is repeated at once after a conflict with the disruption controller', async () => {
    const world = await guarded();
    edit(world, spare);
    before(world, 'update', budgets, () => world.budgets.process(), 2);
    await world.reconcile();
    expect(budgetOf(world)).toEqual(['4 of 5']);
  });

  test('outlasts a slow webhook, and until then the status shows the stored budget', async () => {
    const world = await guarded();
    edit(world, spare);
    before(world, 'update', budgets, async () => world.clock.sleep(20_000));
    await world.reconcile();
    await world.reconcile();
    expect(world.status().disruptionGuard).toMatchObject({ minAvailable: 3 });
    expect(conditionOf(world)).toMatchObject({ status: 'False', reason: 'BudgetPending' });
    await world.clock.advance(20_000);
    await world.reconcile();
    expect([budgetOf(world), world.kube.count('update', budgets)]).toEqual([['4 of 5'], 1]);
    expect(conditionOf(world)?.status).toBe('True');
  });

  test.each<[string, (world: World) => unknown, string]>([
    ['the others are running', () => {}, '3 of 4'],
    ['an eviction of another was just granted', (world) => world.budgets.process('arc-1'), '3 of 5'],
    ['another is terminating', (world) => unseen(world, { deletionTimestamp: '2027-01-01T00:00:00Z' }), '3 of 5'],
    ['another was replaced', (world) => unseen(world, { uid: 'new' }), '3 of 5'],
  ])('that drops a running pod, where %s, leaves %s', async (_, change, budget) => {
    const world = await guarded();
    world.apply({ ...pod('arc-4'), status: { phase: 'Running' } });
    change(world);
    await world.reconcile();
    expect(budgetOf(world)).toEqual([budget]);
  });

  /** Changes pod arc-1 on the API server, but not in the cache. */
  function unseen(world: World, metadata: object): void {
    const object = world.kube.peek('pods', 'arc-1');
    world.kube.put({ ...object, metadata: { ...object.metadata, ...metadata } });
  }

  test('starts no second write while the first is in flight', async () => {
    const world = await guarded();
    before(world, 'update', budgets, async () => world.clock.sleep(20_000));
    world.apply(pod('arc-4', { uid: 'new' }));
    await world.reconcile();
    await world.reconcile();
    expect(world.kube.count('update', budgets)).toBe(1);
  });

  test('gives up after three conflicts, and the condition is False', async () => {
    const world = await guarded();
    edit(world, spare);
    before(world, 'update', budgets, () => world.budgets.process(), Infinity);
    expect(await world.reconcile()).toBe(1000);
    expect(conditionOf(world)).toMatchObject({ status: 'False', reason: 'BudgetPending' });
  });

  test('that fails holds up neither the status nor the removal of dead voters', async () => {
    const world = await guarded();
    before(world, 'get', budgets, failing('timeout'), Infinity);
    await world.settleAt(3);
    await world.reconcile();
    expect(world.status().removal?.member).toBe('arc-4');
  });
});

describe('an eviction and a scaling step', () => {
  /** Five voters of which one is being evicted: there is room for one more eviction or for the step, but not for both. */
  async function stepDue(): Promise<World> {
    const world = await guarded();
    edit(world, { ...guard, replicas: 4 });
    world.budgets.process('arc-1');
    world.budgets.freeze();
    return world;
  }

  test('if the step is first, the budget is raised before the StatefulSet is scaled', async () => {
    const world = await stepDue();
    let raised: unknown;
    before(world, 'update', 'statefulsets/scale', () => (raised = budgetOf(world)));
    await world.reconcile();
    expect([raised, replicasOf(world)]).toEqual([['4 of 5'], 4]);
  });

  test('an eviction between the read and the write of the budget wins', async () => {
    const world = await stepDue();
    before(world, 'update', budgets, () => world.budgets.process('arc-1', 'arc-2'));
    await expect(world.reconcile()).rejects.toMatchObject({ code: 'conflict' });
    expect([budgetOf(world), replicasOf(world)]).toEqual([['3 of 5'], 5]);
  });

  test('an eviction that the watch has not delivered wins', async () => {
    const world = await stepDue();
    world.budgets.process('arc-1', 'arc-2');
    await expect(world.reconcile()).rejects.toThrow('cannot afford the step');
    await world.reconcile();
    expect(replicasOf(world)).toBe(5);
  });

  test('a step that failed after its reservation is retried only on a processed budget', async () => {
    const world = await stepDue();
    before(world, 'update', 'statefulsets/scale', failing('timeout'));
    await expect(world.reconcile()).rejects.toThrow('failed');
    await world.reconcile();
    expect(replicasOf(world)).toBe(5);
  });

  test('a reservation that is in place is checked, and not written again', async () => {
    const world = await stepDue();
    before(world, 'update', 'statefulsets/scale', failing('timeout'));
    await expect(world.reconcile()).rejects.toThrow('failed');
    world.budgets.process();
    world.budgets.freeze();
    await world.reconcile();
    expect([replicasOf(world), world.kube.count('update', budgets)]).toEqual([4, 1]);
  });

  test('a step is not taken before a slow reservation is stored', async () => {
    const world = await stepDue();
    before(world, 'update', budgets, async () => world.clock.sleep(3000));
    await expect(world.reconcile()).rejects.toThrow('is still being written');
    expect(replicasOf(world)).toBe(5);
    await world.clock.advance(3000);
    world.budgets.process();
    world.budgets.freeze();
    await world.reconcile();
    expect([budgetOf(world), replicasOf(world)]).toEqual([['4 of 5'], 4]);
  });

  test('an outdated status affords no step', async () => {
    const world = await stepDue();
    world.kube.put({ ...world.kube.peek(budgets, 'raftcluster-arc'), status: { currentHealthy: 5 } });
    await expect(world.reconcile()).rejects.toThrow('cannot afford the step');
  });
});
