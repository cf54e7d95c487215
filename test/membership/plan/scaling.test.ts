import { describe, expect, test } from '@jest/globals';

import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

/** One voter per pod. `replicas` is `spec.replicas`. */
function scalingTo(replicas: number, pods = 5): Cluster {
  return cluster()
    .set('arc', { replicas: pods, statusReplicas: pods, selector: 'app=arc' })
    .voters(pods)
    .spec({ replicas });
}

const condition = ({ status }: Cluster) => status.conditions?.find(({ type }) => type === 'Scaled');

/** The `Scaled` condition after one more reconcile. */
function scaledText(world: Cluster): string {
  world.reconcile();
  const { status, reason, message } = condition(world) ?? {};
  return `${status} ${reason}: ${message}`;
}

/** Applies the planned step as the operator does, and updates the StatefulSet's status. */
function applyStep(world: Cluster): string | undefined {
  const { step } = world.reconcile();
  if (!step) return undefined;
  world.status = { ...world.status, scaling: step.record };
  world.scale('arc', step.to).event('arc', { statusReplicas: step.to });
  return `${step.from}→${step.to}`;
}

test('the operator does not scale without spec.replicas', () => {
  const world = cluster().set('arc').voters(3);
  const { step, status } = world.reconcile();
  expect([step, condition(world), status.scaling, status.selector, status.replicas]).toEqual(Array(5).fill(undefined));
});

describe('scaling down', () => {
  test('deletes one pod, removes its member after 5 s instead of the removal delay, then deletes the next', () => {
    const world = scalingTo(3);
    expect(scaledText(world)).toBe(
      'False ScalingDown: Scaling StatefulSet arc from 5 to 3 replicas. Deleting pod arc-4.',
    );
    expect(applyStep(world)).toBe('5→4');
    expect(world.reconcile().removal).toBeUndefined();
    expect(world.after(300).verdictOn('arc-4')).toBe('Waiting Settling');
    expect(world.status.members?.at(-1)?.message).toMatch(/Waiting 5s before/);
    expect(world.after(10_100).verdictOn('arc-4')).toBe('Removing RemovingVoter, to be removed');
    expect(world.status.scaling).toMatchObject({ from: 5, replicas: 4, wanted: 3, finishedAt: expect.any(String) });
    expect(applyStep(world)).toBeUndefined();
    expect(scaledText(world)).toMatch(/^False ScalingWaits: .* arc-4 is still a member\. /);
    expect(scaledText(world.notMember('arc-4'))).toMatch(/leftover records of arc-4 must be cleaned up first\.$/);
    expect(applyStep(world.keepsNoRecords())).toBe('4→3');
    world.notMember('arc-3');
    expect(scaledText(world)).toBe('True SizeReached: StatefulSet arc has 3 pods, each a live member.');
    expect(world.status).toMatchObject({ replicas: 3, selector: 'app=arc' });
  });

  test('applies the full delay to a pod that a user scaled away', () => {
    const world = scalingTo(3, 4);
    world.reconcile();
    world.scale('arc', 3);
    world.reconcile();
    expect(world.after(300).verdictOn('arc-3')).toBe('Waiting Settling');
  });

  test('applies the full delay if the deleted pod returned in between', () => {
    const world = scalingTo(4);
    applyStep(world);
    world.reconcile();
    expect(scaledText(world.scale('arc', 5))).toMatch(/^False ScalingOverruled/);
    world.scale('arc', 4).reconcile();
    world.after(300).reconcile();
    expect(world.after(10_100).verdictOn('arc-4')).toBe('Waiting Settling');
  });

  test('keeps the member if a user scales back up', () => {
    const world = scalingTo(3);
    applyStep(world);
    world.spec({ replicas: 5 }).reconcile();
    expect(world.after(300).verdictOn('arc-4')).toBe('Waiting Settling');
  });

  test('stops at two voters, because one could not remove the other', () => {
    expect(scaledText(scalingTo(1, 2))).toMatch(/^False ScalingBlocked: .* arc-1 is one of two voters/);
  });

  test.each([
    [4, /ScalingBlocked: .* arc-4 is protected/],
    [3, /ScalingDown: .*will stop at 4 replicas\. Ordinal 3 is protected/],
    [2, /ScalingDown: .*to 3 replicas\. Deleting pod arc-4/],
  ])('scales non-voters down no further than protected ordinal %i', (ordinal, expected) => {
    const world = scalingTo(3).set('arc', { protectedOrdinals: [ordinal] });
    expect(scaledText(world.member('arc-3', 'Nonvoter').member('arc-4', 'Nonvoter'))).toMatch(expected);
  });

  test('deletes no pod whose member may not be removed', () => {
    const protects = scalingTo(3).set('arc', { protectedOrdinals: [4] });
    expect(scaledText(protects)).toMatch(/ScalingBlocked: .* arc-4 is protected/);
    expect(scaledText(scalingTo(3).spec({ removal: { minVoters: 5 } }))).toMatch(/ScalingBlocked: .*minVoters is 5/);
    expect(scaledText(scalingTo(3).spec({ removal: { minVoters: 6 } }))).toMatch(
      /ScalingBlocked: .*has 5 voters, .* is 6/,
    );
    expect(scaledText(scalingTo(3).spec({ removal: { mode: 'Observe' } }))).toMatch(
      /ScalingBlocked: .*mode is Observe/,
    );
  });

  test('deletes no pod while the RaftCluster is being deleted', () => {
    const world = scalingTo(3).facts({ deleting: true });
    expect(scaledText(world)).toMatch(/ScalingBlocked: .* The RaftCluster is being deleted/);
    expect(world.reconcile().step).toBeUndefined();
  });

  test('deletes no pod whose removal would wait for the hourly limit', () => {
    const startedAt = '2027-01-31T11:30:00Z';
    const one = { member: 'x', startedAt, finishedAt: startedAt, result: 'Removed' as const, answer: '', evidence: '' };
    const limited = scalingTo(3).spec({ removal: { maxPerHour: 1 } });
    limited.status = { ...limited.status, removals: [one] };
    expect(scaledText(limited)).toMatch(/ScalingWaits: .* Hourly limit reached: 1 voter removals in the last hour/);
    expect(limited.reconcile().requeueAt).toBeLessThanOrEqual(limited.monotonic + 1_800_000);
  });

  test('deletes no pod while too few voters are live', () => {
    expect(scaledText(scalingTo(3).hangs('arc-1', 'arc-2'))).toMatch(
      /ScalingWaits: .* Too few voters are live to delete pod arc-4/,
    );
    expect(applyStep(scalingTo(3).hangs('arc-1'))).toBe('5→4');
  });

  test('deletes a pod without a voter at any time', () => {
    expect(applyStep(scalingTo(3, 4).notMember('arc-3'))).toBe('4→3');
    expect(applyStep(scalingTo(1, 2).member('arc-1', 'Nonvoter'))).toBe('2→1');
  });
});

describe('scaling up', () => {
  test('waits for each pod to be a live member before the next', () => {
    const world = scalingTo(3, 1);
    expect(applyStep(world)).toBe('1→2');
    expect(applyStep(world)).toBeUndefined();
    expect(scaledText(world)).toMatch(/Pod arc-1 is not a live member yet\. clustering is off$/);
    world.voters(2);
    expect(applyStep(world)).toBe('2→3');
    expect(scaledText(world)).toMatch(
      /^False ScalingWaits: StatefulSet arc is scaled to 3 pods, but .* Pod arc-2 is not a live member yet/,
    );
    expect(scaledText(world.voters(3))).toMatch(/^True SizeReached/);
  });

  test('adds no pod whose failure to start would break quorum', () => {
    const world = scalingTo(4, 3).member('elsewhere').member('other');
    expect(scaledText(world)).toMatch(/Only 3 of 5 voters are live/);
  });

  test('waits for a desired pod that is absent', () => {
    expect(scaledText(scalingTo(4, 3).pod('arc-2', 'absent').hangs('arc-2'))).toMatch(
      /arc-2 is not a live member yet\.$/,
    );
  });
});

describe('no step is taken', () => {
  test.each<[string, (world: Cluster) => Cluster, RegExp]>([
    ['without a leader', (world) => world.leader(undefined), /leader/],
    [
      'while voters disagree',
      (world) => world.responds('arc-1', { term: 6n }).responds('arc-2', { term: 6n }).responds('arc-3', { term: 6n }),
      /./,
    ],
    [
      'while a request of an earlier operator process may be in flight',
      (world) => {
        world.reconcile();
        world.memory = { ...world.memory, quietUntil: world.monotonic + 1000 };
        return world;
      },
      /previous operator process/,
    ],
    ['during a rolling update', (world) => world.event('arc', { rolling: 1 }), /arc is still being updated/],
    ['while a set shrinks', (world) => world.event('arc', { statusReplicas: 6 }), /arc is still being updated/],
    [
      'before its controller has seen the newest spec',
      (world) => world.event('arc', { generation: 2 }),
      /is still being updated/,
    ],
    ['for a set that is being deleted', (world) => world.event('arc', { deleting: true }), /is being deleted/],
    [
      'beside an older RaftCluster of the same set',
      (world) => world.facts({ otherClusters: [{ name: 'aaa', createdAt: '2026-01-01T00:00:00Z', sets: ['arc'] }] }),
      /older RaftCluster aaa/,
    ],
  ])('%s', (_, change, expected) => {
    const world = change(scalingTo(4));
    expect(world.reconcile().step).toBeUndefined();
    expect(condition(world)?.message).toMatch(expected);
  });

  test('for a set that does not exist', () => {
    const world = scalingTo(4);
    world.reconcile();
    world.missing('arc').reconcile();
    expect(condition(world)).toMatchObject({ status: 'Unknown', message: expect.stringMatching(/does not exist/) });
    expect(world.status).toMatchObject({ replicas: 5, selector: 'app=arc', scaling: { replicas: 5 } });
  });

  test('while a member may have lost its disk', () => {
    const world = scalingTo(4).pod('arc-2', { crashLooping: true }).hangs('arc-2');
    const { traits, holder } = world.environment;
    world.environment = { holder, traits: { ...traits, idBoundToVolume: true } };
    expect(scaledText(world)).toMatch(/arc-2 may have lost its volume/);
  });

  test('for a while after the API server refused one, and then again', () => {
    const world = scalingTo(4);
    world.reconcile();
    const until = world.monotonic + 10_000;
    world.memory = { ...world.memory, refusedStep: { message: 'The operator may not change sizes.', to: 4, until } };
    const { step, requeueAt } = world.reconcile();
    expect([step, requeueAt]).toEqual([undefined, until]);
    expect(condition(world)).toMatchObject({
      reason: 'ScalingBlocked',
      message: expect.stringMatching(/may not change sizes/),
    });
    expect(applyStep(world.after(10_000))).toBe('5→4');
    world.memory = { ...world.memory, refusedStep: { message: 'It would find old data.', to: 5, until: Infinity } };
    expect(scaledText(world)).not.toMatch(/old data/);
  });
});

describe('replicas that another client sets', () => {
  const overruled = () => {
    const world = scalingTo(3, 3);
    world.reconcile();
    return world.event('arc', { replicas: 5, statusReplicas: 5, generation: 2, observedGeneration: 2 }).voters(5);
  };

  test('are reported and not reverted', () => {
    const world = overruled();
    expect(world.reconcile().step).toBeUndefined();
    expect(condition(world)?.message).toMatch(
      /^Another client scaled StatefulSet arc to 5 replicas, but spec.replicas is 3\. .*`kubectl scale raft\/arc -n db --replicas=5/,
    );
    const types = world.status.conditions?.map(({ type, status, reason }) => `${type} ${status} ${reason}`);
    expect(types).toContain('Stalled True ScalingOverruled');
    expect(types).toContain('Ready True ScalingOverruled');
  });

  test('become the starting point after spec.replicas changes or a reconcile is requested', () => {
    expect(applyStep(overruled().spec({ replicas: 4 }))).toBe('5→4');
    const requested = overruled();
    requested.reconcile();
    expect(applyStep(requested.requestsReconcile('now'))).toBe('5→4');
  });

  test('are accepted if they equal spec.replicas', () => {
    const world = scalingTo(3);
    world.reconcile();
    world.event('arc', { replicas: 3, statusReplicas: 3, generation: 2, observedGeneration: 2 });
    world.notMember('arc-3').notMember('arc-4');
    expect(scaledText(world)).toMatch(/^True SizeReached/);
  });

  test('are distinguished from an operator step that has not been applied yet', () => {
    const world = scalingTo(3);
    const { step } = world.reconcile();
    world.status = { ...world.status, ...(step && { scaling: step.record }) };
    expect(applyStep(world)).toBe('5→4');
  });
});

test('one replica is a valid size, and no pods are expected from a missing StatefulSet', () => {
  expect(scaledText(scalingTo(1, 1))).toBe('True SizeReached: StatefulSet arc has 1 pod, each a live member.');
  const world = cluster().set('arc', { statusReplicas: 3 }).set('reader').voters(3).missing('reader');
  expect(scaledText(world.spec({ replicas: 3, scaling: { statefulSet: 'arc' } }))).toMatch(/^True SizeReached/);
});

test('a selector that is too long for the status does not block the rest of it', () => {
  expect(
    scalingTo(3, 3)
      .set('arc', { selector: 'x'.repeat(4097) })
      .reconcile().status,
  ).toMatchObject({ selector: '', voters: 3 });
});

test('Scaled is Unknown for an invalid spec', () => {
  const world = scalingTo(3);
  world.reconcile();
  expect(scaledText(world.facts({ invalid: 'spec.replicas: is no size' }))).toMatch(/^Unknown InvalidSpec/);
});

test('the spec selects which of several StatefulSets is scaled', () => {
  const world = cluster()
    .set('writer', { replicas: 3, statusReplicas: 3 })
    .set('reader', { replicas: 3, statusReplicas: 3 });
  world.voters(3);
  for (const ordinal of [0, 1, 2]) world.member(`reader-${ordinal}`, 'Nonvoter');
  world.spec({ replicas: 1, scaling: { statefulSet: 'reader' } });
  expect(world.reconcile().step).toMatchObject({ set: 'reader', from: 3, to: 2 });
});
