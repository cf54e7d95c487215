import { describe, expect, test } from '@jest/globals';

import type { SetFacts } from '../../../../src/membership/model/observation.ts';
import { cluster } from '../../cluster.ts';
import { after, all, evictionIn, Guarded, guarded, parallel, rolling, stop, updated } from './guarded.ts';
import type { Change } from './guarded.ts';

function rolloutOf(guard: Guarded) {
  guard.settle();
  return guard.world.status.disruptionGuard?.rollouts?.[0];
}

const stalled = ({ world }: Guarded) => world.status.conditions?.find(({ type }) => type === 'Stalled');

describe('the risk of handing a rollout to Kubernetes', () => {
  test.each<[string, Change, Partial<SetFacts>, RegExp]>([
    [
      'another voter hangs',
      (world) => world.hangs('arc-1'),
      {},
      /stop pod arc-2 next.* 1 live voter for a quorum of 2/,
    ],
    ['the new pod does not join', (world) => world.pod('arc-2', updated(2)).hangs('arc-2'), {}, /stop pod arc-1 next/],
    ['a lower pod has stopped', (world) => stop(world, 'arc-1'), parallel, /stop pod arc-2 next/],
    ['two pods stop at once', () => undefined, { rolling: 2 }, /1 live voter/],
    ['the store cannot be read', (world) => world.hangs(...all), {}, /arc-2 .* no quorum is verified/],
  ])('is that of quorum if %s', (_, change, set, risk) =>
    expect(rolloutOf(after(change, set))).toEqual({
      statefulSet: 'arc',
      revision: 'new',
      quorumRisk: expect.stringMatching(risk),
    }),
  );

  test.each<[string, Change, Partial<SetFacts>?]>([
    ['every voter is live', () => undefined],
    ['the next pod is the one that hangs', (world) => world.hangs('arc-2')],
    ['Kubernetes would wait too', (world) => stop(world, 'arc-1')],
    ['the next pod has stopped, without a quorum', (world) => stop(world.hangs(...all), 'arc-2'), parallel],
    [
      'only a non-voter stops beside it',
      (world) =>
        world.set('arc', { replicas: 4, rolling: 2 }).pod('arc-3', { revision: 'old' }).member('arc-3', 'Nonvoter'),
    ],
  ])('is none if %s', (...[, change, set]) =>
    expect(rolloutOf(after(change, set))).toEqual({ statefulSet: 'arc', revision: 'new' }),
  );
});

describe('a suspended RaftCluster', () => {
  const suspended = (guard: Guarded) => {
    guard.world.spec({ suspend: true });
    guard.settle();
    return guard;
  };

  test('keeps holding a rollout, which it cannot check', () => {
    const guard = suspended(rolling());
    expect(guard.world.status.disruptionGuard?.heldPods).toEqual(all);
    expect(rolloutOf(guard)?.bypassRisk).toContain('has not checked revision new');
    expect(guard.condition).toContain('Rolling updates wait until you run `kubectl raft resume arc -n db`');
  });

  test.each<[string, Guarded]>([
    ['OnDelete', rolling(3, { strategy: 'OnDelete' })],
    ['no outdated pod', guarded(3, { rollouts: true })],
    ['only outdated non-voters', readers(guarded(3, { rollouts: true }))],
  ])('reports no rollout with %s', (_, guard) => expect(rolloutOf(suspended(guard))).toBeUndefined());

  test.each([
    [{ isPolicyOutdated: true }, /older than the operator/],
    [{ policyProblem: 'The policy is missing.' }, /The policy is missing/],
  ])('does not claim to hold pods with %j', (budgets, message) => {
    const { condition } = suspended(Object.assign(rolling(), { budgets }));
    expect(condition).toMatch(message);
    expect(condition).not.toContain('raft resume');
  });

  test.each([
    ['guards only evictions', guarded()],
    ['is not active yet', new Guarded(cluster().set('arc').voters(3), { rollouts: true })],
  ])('says nothing of rollouts if the guard %s', (_, guard) =>
    expect(suspended(guard).condition).not.toContain('Rolling updates'),
  );
});

function readers(guard: Guarded): Guarded {
  guard.world.set('read', { replicas: 1, revision: 'new' }).member('read-0', 'Nonvoter');
  return guard;
}

describe('if the controller cannot be woken', () => {
  const refusedWake = { set: 'arc', cause: 'Forbidden.', at: 0 };
  const command = /annotate statefulset arc .* raftcluster\.dev\/requestedAt=1970-01-01T00:00:00\.000Z`\. Forbidden\./;

  test.each<[string, Change]>([
    ['a bypass', (world) => world.set('arc', { bypassRequests: ['now'] })],
    ['a lift', (world) => world.facts({ isGuardLifted: true })],
    ['a suspension', (world) => world.spec({ suspend: true })],
    ['the end of the guard', (world) => world.spec({ disruptionGuard: undefined })],
  ])('the condition gives the command after %s', (_, change) => {
    const guard = after(change).remember({ refusedWake });
    guard.settle();
    expect(guard.condition).toMatch(command);
    guard.remember({ refusedWake: undefined }).settle();
    expect(guard.condition ?? '').not.toContain('requestedAt');
  });
});

describe('a rollout that replaces no pod', () => {
  test('is Stalled after ten minutes, until it replaces one', () => {
    const guard = after((world) => stop(world, 'arc-2', updated(2)));
    guard.settle();
    guard.world.after(599_999);
    guard.settle();
    expect(stalled(guard)).toBeUndefined();
    guard.world.after(1);
    guard.settle();
    expect(stalled(guard)).toMatchObject({ reason: 'RolloutWaiting', message: expect.stringContaining('pod arc-1') });
    guard.world.pod('arc-1', updated(1));
    guard.settle();
    expect(stalled(guard)).toBeUndefined();
  });

  const scaledDown = (change: Change, set: Partial<SetFacts> = {}) => {
    const guard = after(
      (world) => change(world.set('arc', { replicas: 2 }).pod('arc-2').pod('arc-1', { ready: false })),
      set,
    );
    expect(evictionIn(guard)).toBeUndefined();
    return guard;
  };

  test('is Stalled with a remedy if it and a scale-down wait for each other', () => {
    const guard = scaledDown(() => undefined);
    guard.world.after(600_000);
    guard.settle();
    expect(guard.condition).toContain('kubectl scale statefulset/arc -n db --replicas=3');
    expect(guard.world.status.conditions?.map(({ type }) => type)).not.toContain('Reconciling');
    expect(stalled(guard)?.reason).toBe('RolloutWaiting');
  });

  test.each<[string, Change, Partial<SetFacts>?]>([
    ['the pods are Parallel', () => undefined, parallel],
    ['the scaled-away pod is terminating', (world) => world.pod('arc-2', { terminating: true })],
    [
      'the pod below the first ordinal is the one that lingers',
      (world) => world.set('arc', { start: 1 }).pod('arc-0').pod('arc-2', { ready: false }).pod('arc-1'),
    ],
    ['the rollout waits for another reason', (world) => world.set('arc', { generation: 2 })],
  ])('does not advise scaling back if %s', (...[, change, set]) =>
    expect(scaledDown(change, set).condition).not.toContain('Scale back'),
  );
});
