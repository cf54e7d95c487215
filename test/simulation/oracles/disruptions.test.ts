import { describe, expect, jest, test } from '@jest/globals';

import { bypassKey } from '../../../src/api/disruption-guard.ts';
import { Guard } from '../scenarios/disruptions/guard.ts';
import { Stage } from '../scenarios/stage.ts';
import { adminSecret, cluster, namespace } from '../world/world.ts';
import { evidenceAge, poll, reaction, retry, windows, writesPerReaction } from './limits.ts';

const allowed = poll + reaction;
const margin = 1_000;
const budget = { namespace, name: 'raftcluster-arc' };
const spec = { disruptionGuard: { evictions: true, rollouts: true } };

function setUp() {
  const sets = [{ name: 'arc', replicas: 3, parallel: true }];
  const stage = new Stage({ options: { sets, spec, settings: { leaves: false } } }, { seed: 1, isStrict: false });
  const { world, oracles } = stage;
  world.kubernetes.rolloutPolicy.install();
  const guard = new Guard(stage);
  return {
    stage,
    world,
    guard,
    /** The operator runs, and no fault is injected, but it does nothing. */
    neglect: () => jest.spyOn(stage.operator.process, 'deliver').mockImplementation(() => {}),
    evict: async (pod: string, actor = 'drain') => {
      stage.pods.hold(pod);
      world.kubernetes.evictions.evictAdmitted({ ...world.pod(pod), actor });
      await world.pass(500);
    },
    /** The violated invariants, and the limits that excused a loss of quorum. */
    verdicts: () => [
      ...oracles.violations.map(({ rule }) => rule),
      ...Object.entries(windows).flatMap(([name, window]) => (world.counts.of(window) > 0 ? name : [])),
    ],
  };
}

/** Three healthy voters under an active guard, whose operator has just stopped doing its work. */
async function neglected() {
  const setup = setUp();
  await setup.stage.healthy();
  setup.neglect();
  return setup;
}

describe('a failure excuses an eviction', () => {
  test.each([
    [allowed - margin, 'failure'],
    [allowed + margin, 'D1'],
  ])('only for a poll and the reaction time: after %d ms, %s', async (wait, verdict) => {
    const { stage, world, evict, verdicts } = await neglected();
    stage.store.isolate('arc-2');
    await world.pass(wait);
    await evict('arc-1');
    expect(verdicts()).toEqual([verdict]);
  });

  test.each([
    [allowed + writesPerReaction * 3_000 - margin, 'failure'],
    [allowed + writesPerReaction * 3_000 + margin, 'D1'],
  ])('a little longer under slow admission: after %d ms, %s', async (wait, verdict) => {
    const { stage, world, evict, verdicts } = await neglected();
    world.kubernetes.slowAdmission(3_000);
    stage.store.isolate('arc-2');
    await world.pass(wait);
    await evict('arc-1');
    expect(verdicts()).toEqual([verdict]);
  });

  test.each([
    [retry + allowed - margin, 'failure'],
    [retry + allowed + margin, 'D1'],
  ])('until the operator has recovered from an API server outage: after %d ms, %s', async (wait, verdict) => {
    const { stage, world, evict, verdicts } = await neglected();
    world.kubernetes.server.stop();
    stage.store.isolate('arc-2');
    await world.pass(100_000);
    world.kubernetes.server.start();
    await world.pass(wait);
    await evict('arc-1');
    expect(verdicts()).toEqual([verdict]);
  });

  test.each([
    [0, 'failure'],
    [allowed + margin, 'D1'],
  ])('while the operator is down, unless it had its time before: down after %d ms, %s', async (wait, verdict) => {
    const { stage, world, evict, verdicts } = await neglected();
    stage.store.isolate('arc-2');
    await world.pass(wait);
    stage.operator.crash();
    await world.pass(100_000);
    await evict('arc-1');
    expect(verdicts()).toEqual([verdict]);
  });

  test('no longer if the store cannot be read', async () => {
    const { stage, world, evict, verdicts } = await neglected();
    stage.users.deleteSecret(adminSecret);
    stage.store.faults({ view: 'hang' });
    stage.store.isolate('arc-2');
    await world.pass(allowed + margin);
    await evict('arc-1');
    expect(verdicts()).toEqual(['D1']);
  });

  test('by the operator only for the age of its evidence', async () => {
    const { stage, world, evict, verdicts } = await neglected();
    stage.store.isolate('arc-2');
    await world.pass(evidenceAge + margin);
    await evict('arc-1', 'operator-1');
    expect(verdicts()).toEqual(['D6', 'D1']);
  });
});

test.each([
  [0, 'growth'],
  [allowed + margin, 'D1'],
])('added voters excuse an eviction only as long: after %d ms, %s', async (wait, verdict) => {
  const { stage, world, evict, verdicts } = await neglected();
  stage.scale(4);
  await world.formed();
  await world.pass(wait + margin);
  await evict('arc-3');
  await evict('arc-2');
  expect(verdicts()).toEqual([verdict]);
});

test.each([
  [margin, 'comeback'],
  [allowed + margin, 'D1'],
])('a voter that has returned may be unselected only as long: after %d ms, %s', async (wait, verdict) => {
  const { stage, world, guard, neglect, evict, verdicts } = setUp();
  await stage.healthy();
  stage.store.isolate('arc-2');
  await guard.needs(2, ['arc-0', 'arc-1']);
  neglect();
  stage.store.reconnect();
  stage.store.isolate('arc-1');
  await world.pass(wait);
  await evict('arc-2');
  expect(verdicts()).toEqual([verdict]);
});

test.each([
  [margin, 'race'],
  [reaction + margin, 'D1'],
])('an unselected voter’s eviction may go uncounted only briefly: after %d ms, %s', async (wait, verdict) => {
  const { stage, world, guard, neglect, evict, verdicts } = setUp();
  const { objects, evictions } = world.kubernetes;
  await stage.healthy();
  const whole = stage.oracles.budgets.budget?.spec;
  stage.store.isolate('arc-2');
  await guard.needs(2, ['arc-0', 'arc-1']);
  neglect();
  stage.store.reconnect();
  const latencies = [60_000];
  evictions.latency = () => latencies.pop() ?? 1;
  await evict('arc-2');
  objects.change('poddisruptionbudgets', budget, 'operator-1', (stored) => ({ ...stored, spec: whole ?? {} }));
  await world.pass(wait);
  await evict('arc-1');
  expect(verdicts()).toEqual([verdict]);
});

test('no failure and no outage of the operator excuses a rollout that deletes a voter', async () => {
  const { stage, world, verdicts } = await neglected();
  stage.operator.crash();
  stage.store.isolate('arc-1');
  jest.spyOn(world.kubernetes.rolloutPolicy, 'denies').mockReturnValue(false);
  stage.users.restart(world.set('arc'));
  await world.pass(margin);
  expect(verdicts()).toEqual(['D8', 'D1']);
});

test('evicting the unstarted successor of a force-deleted pod stops no voter', async () => {
  const { stage, world, evict, verdicts } = await neglected();
  stage.store.isolate('arc-1');
  await world.pass(allowed + margin);
  stage.pods.deleteByForce('arc-2', Infinity);
  await world.pass(margin);
  expect(stage.pods.find('arc-2')?.status.phase).toBe('Pending');
  await evict('arc-2');
  expect(verdicts()).toEqual([]);
});

describe('the budget', () => {
  test.each([
    ['must appear once the store is healthy', false, ['D2']],
    ['need not appear while the store cannot be read', true, []],
  ])('%s', async (_, isUnreadable, expected) => {
    const { stage, world, neglect, verdicts } = setUp();
    await world.formed();
    if (isUnreadable) stage.users.deleteSecret(adminSecret);
    world.apply();
    stage.startOperator();
    neglect();
    await world.pass(allowed - margin);
    expect(verdicts()).toEqual([]);
    await world.pass(2 * margin);
    expect(verdicts()).toEqual(expected);
  });

  test.each([
    [allowed - margin, []],
    [allowed + margin, ['D2']],
  ])('may be deleted %d ms after the guard was last off: %j', async (wait, expected) => {
    const { stage, world, verdicts } = await neglected();
    const disruptionGuard = world.raftCluster?.spec.disruptionGuard;
    stage.users.editCluster(cluster, (current) => ({ ...current, disruptionGuard: undefined }));
    await world.pass(margin);
    stage.users.editCluster(cluster, (current) => ({ ...current, disruptionGuard }));
    await world.pass(wait);
    world.kubernetes.objects.delete('poddisruptionbudgets', budget, 'operator-1');
    expect(verdicts()).toEqual(expected);
  });
});

test('the operator must not evict before its first budget', () => {
  const { stage, verdicts } = setUp();
  stage.oracles.budgets.checkActive('operator-1');
  expect(verdicts()).toEqual(['D2']);
});

test.each([
  [allowed - margin, []],
  [allowed + margin, ['D7']],
])('a budget that exempts a stopped pod %d ms after quorum was lost: %j', async (wait, expected) => {
  const { stage, world, guard, neglect, verdicts } = setUp();
  await stage.healthy();
  stage.pods.stayDown('arc-2');
  await guard.needs(2, ['arc-0', 'arc-1']);
  neglect();
  stage.pods.stayDown('arc-1');
  await world.pass(wait);
  expect(verdicts()).toEqual(expected);
});

describe('the controller deletes a voter that quorum can spare', () => {
  const stop = ({ pods }: Stage) => pods.stayDown('arc-2');
  const deletePvc = ({ world }: Stage) => world.kubernetes.volumes.deleteClaim(namespace, 'arc-2');
  const bypass = ({ users }: Stage) => users.annotateSet(cluster, bypassKey, 'now');
  const update = ({ users }: Stage) => users.restart(cluster);

  test.each([
    ['while it runs', [update], ['D8']],
    ['while it is stopped', [update, stop], []],
    ['while it is stopped and its PVC is Terminating', [update, stop, deletePvc], ['D8']],
    ['during a bypass', [update, bypass], []],
    ['after a bypass of an earlier revision', [update, bypass, update], ['D8']],
  ])('%s', async (_, steps, expected) => {
    const { stage, world, verdicts } = await neglected();
    for (const step of steps) {
      step(stage);
      await world.pass(allowed + margin);
    }
    world.kubernetes.objects.delete('pods', world.pod('arc-2'), 'statefulset-controller');
    expect(verdicts()).toEqual(expected);
  });
});
