import { describe, expect, test } from '@jest/globals';

import type { PodFacts, SetFacts } from '../../../../src/membership/model/observation.ts';
import { cluster } from '../../cluster.ts';
import type { Cluster } from '../../cluster.ts';
import { failure, Guarded, rolling, updated } from './guarded.ts';

type Change = (world: Cluster) => unknown;

const all = ['arc-0', 'arc-1', 'arc-2'];
const stopped = { ready: false, stopped: 'all' } as const;
const stop = (world: Cluster, pod: string) => world.pod(pod, stopped).answers(pod, failure('unreachable'));

/** The pod leads a cluster of its own. */
function stray(world: Cluster, pod: string): Cluster {
  const configuration = [{ id: pod, name: pod, suffrage: 'Voter', address: '' } as const];
  return world.answers(pod, { clusterName: 'stray', role: 'Leader', leaderId: pod, leaderContact: 0, configuration });
}

/** `arc-0 notLive after 30s`, for the first eviction within a minute. */
function releaseIn(guard: Guarded): string | undefined {
  for (let seconds = 0; seconds <= 60; seconds += 1, guard.world.after(1000)) {
    const action = guard.settle();
    if (action?.kind === 'EvictPod') return `${action.pod} ${action.release} after ${seconds}s`;
  }
  return undefined;
}

function after(change: Change, set: Partial<SetFacts> = {}, voters = 3): Guarded {
  const guard = rolling(voters, set);
  change(guard.world);
  return guard;
}

describe('an outdated pod is replaced without the budget if', () => {
  test.each<[string, Change, string]>([
    ['it is stopped', (world) => stop(world.leader('arc-1'), 'arc-0'), 'arc-0 stopped after 0s'],
    [
      'it is stopped, and nothing is known of the others',
      (world) => stop(world.hangs(...all), 'arc-0'),
      'arc-0 stopped after 0s',
    ],
    [
      'its container with the admin port is stopped',
      (world) => world.hangs(...all).pod('arc-0', { ready: false, stopped: [world.settings().adminPort] }),
      'arc-0 stopped after 0s',
    ],
    [
      'it is stopped, and a scale-down waits for it',
      (world) => stop(world, 'arc-0').scale('arc', 2).pod('arc-2'),
      'arc-0 stopped after 0s',
    ],
    ['a quorum is verified without it', (world) => world.hangs('arc-1'), 'arc-1 notLive after 30s'],
    ['it leads a cluster of its own', (world) => stray(world, 'arc-2'), 'arc-2 outsideQuorum after 30s'],
    ['quorum is lost, and it reports no leader', (world) => world.leader(undefined), 'arc-0 noQuorum after 30s'],
    [
      'quorum is lost, and it is sealed',
      (world) => all.map((pod) => world.answers(pod, failure('sealed'))),
      'arc-0 noQuorum after 30s',
    ],
  ])('%s', (_, change, release) => {
    const guard = after(change);
    expect(releaseIn(guard)).toBe(release);
    expect(guard.budget).not.toContain(release.split(' ')[0]);
    expect(guard.world.status.disruptionGuard).toMatchObject({ evictionsAllowed: 0 });
    expect(guard.world.status.disruptionGuard?.heldPods).toEqual(expect.arrayContaining(['arc-0', 'arc-1']));
  });

  test('it is a stray pod without a PVC, whatever became of an updated pod', () => {
    const change: Change = (world) => stray(world, 'arc-2').pod('arc-2', { uid: 'stray' }).pod('arc-4', 'absent');
    expect(releaseIn(after(change, { claims: [] }, 5))).toBe('arc-2 outsideQuorum after 30s');
  });

  test('it is one of several stray pods, whose members have left the real cluster', () => {
    const strays = ['arc-2', 'arc-3', 'arc-4'];
    const change: Change = (world) => strays.map((pod) => stray(world.notMember(pod), pod));
    expect(releaseIn(after(change, {}, 5))).toBe('arc-2 outsideQuorum after 30s');
  });

  test('it is a stray pod, although a lower pod is not Ready', () => {
    const change: Change = (world) => stray(world, 'arc-2').pod('arc-1', { ...updated(1), ready: false });
    expect(releaseIn(after(change, {}, 5))).toBe('arc-2 outsideQuorum after 30s');
  });

  test('it is down beside a quorum, whatever became of an updated pod', () => {
    const change: Change = (world) => world.pod('arc-4', 'absent').hangs('arc-1').pod('arc-1', { ready: false });
    expect(releaseIn(after(change, {}, 5))).toBe('arc-1 notLive after 30s');
  });
});

describe('no pod is released', () => {
  test.each<[string, Change, Partial<SetFacts>?]>([
    ['if the operator only cannot reach the store', (world) => world.hangs(...all)],
    ['because it is not Ready and does not respond', (world) => world.hangs(...all).pod('arc-0', { ready: false })],
    [
      'because its sidecar is stopped',
      (world) => world.hangs(...all).pod('arc-0', { ready: false, stopped: [15_090] }),
    ],
    ['because of a stale pod status', (world) => world.commitsNothing().pod('arc-0', stopped)],
    ['because an updated pod leads a cluster of its own', (world) => stray(world, 'arc-2').pod('arc-2', updated(2))],
    [
      'in favour of a stray cluster, while the real one is out of reach',
      (world) =>
        world.notMember('arc-0').notMember('arc-1').hangs('arc-0', 'arc-1').leader('arc-2').pod('arc-2', updated(2)),
    ],
    ['because one pod alone reports no leader', (world) => world.hangs('arc-1', 'arc-2').leader(undefined)],
    [
      'if quorum seems lost, and the pod does not say so itself',
      (world) => world.hangs('arc-0').leader(undefined).pod('arc-1', updated(1)).pod('arc-2', updated(2)),
    ],
    [
      'beside another quorum if it has no PVC, and was a verified voter',
      (world) => stray(world, 'arc-2'),
      { claims: [] },
    ],
    ['without quorum if it has no PVC', (world) => world.leader(undefined), { claims: [] }],
    ['without quorum until the previous one is Ready', (world) => world.leader(undefined).pod('arc-2', 'absent')],
    [
      'if the controller would not recreate it',
      (world) => stop(world, 'arc-1').pod('arc-0', { ...updated(0), ready: false }),
    ],
    ['until the controller has observed the spec', (world) => stop(world, 'arc-1'), { generation: 2 }],
    ['with the Recreate strategy', (world) => stop(world, 'arc-1'), { strategy: 'Recreate' }],
  ])('%s', (...[, change, set]) => expect(releaseIn(after(change, set))).toBeUndefined());

  test('while the budget still selects it', () => {
    const guard = after((world) => stop(world.hangs(...all), 'arc-0'));
    guard.failsToWrite = true;
    expect(guard.pass().action).toBeUndefined();
  });

  test('to get a template that has failed on another pod, if it may recover', () => {
    const guard = after((world) => world.pod('arc-4', updated(4)).hangs('arc-4', 'arc-1'), {}, 5);
    expect(releaseIn(guard)).toBeUndefined();
    expect(guard.condition).toContain('Pod arc-4 is not a live member yet.');
  });

  test('if its evidence was interrupted', () => {
    const guard = after((world) => world.hangs('arc-1'));
    guard.settle();
    guard.world.after(29_000).answers('arc-1', {}).set('arc', { generation: 2 });
    guard.settle();
    guard.world.hangs('arc-1').set('arc', { observedGeneration: 2 });
    expect(releaseIn(guard)).toBe('arc-1 notLive after 30s');
  });
});

test('without quorum one pod is released at a time, and is selected again once it is replaced', () => {
  const guard = after((world) => world.leader(undefined));
  releaseIn(guard);
  expect(guard.budget).toBe('3 of arc-1 arc-2');
  guard.world.pod('arc-0', updated(0));
  guard.settle();
  expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  expect(releaseIn(guard)).toBe('arc-1 noQuorum after 30s');
});

test('a stopped pod is replaced before the guard is active, because a leader may depend on it', () => {
  const guard = new Guarded(
    cluster()
      .set('arc', { claims: ['data'] })
      .voters(3),
    { rollouts: true },
  );
  stop(guard.world.hangs(...all), 'arc-0');
  expect(releaseIn(guard)).toBe('arc-0 stopped after 0s');
  expect(guard.budget).toBe('none');
});

test('the lowest broken pod is replaced first, because the controller recreates no other before it', () => {
  const guard = after((world) => stop(world, 'arc-3').hangs('arc-1').pod('arc-1', { ready: false }), {}, 5);
  expect(releaseIn(guard)).toBe('arc-1 notLive after 30s');
});

test('a pod that would return outdated is not evicted, and the message first offers a partition', () => {
  const guard = after((world) => stop(world.leader('arc-1'), 'arc-0'), { isUnpartitioned: true });
  expect(releaseIn(guard)).toBeUndefined();
  expect(guard.condition).toMatch(/Pod arc-0 is broken.*patch statefulset arc -p '.*"partition":0.*To lift/);
});

test('a pod is to be deleted by hand only while no node claims to lead', () => {
  const unknown = after((world) => world.hangs(...all));
  const split = after((world) => stray(world, 'arc-2').pod('arc-2', updated(2)));
  for (const guard of [unknown, split]) guard.settle();
  expect(unknown.condition).toMatch(/QuorumHealthy condition\. If you have checked .* delete pod arc-2/);
  expect(split.condition).toContain('revert the template');
  expect(split.condition).not.toContain('delete pod');
});

test.each<[string, Partial<SetFacts>, Partial<PodFacts> | 'absent', string | undefined]>([
  ['is not Ready, that one', {}, { ready: false }, 'arc-0'],
  ['is not Ready in a Parallel StatefulSet, the next one', { isParallel: true }, { ready: false }, 'arc-2'],
  ['is not Ready and up to date, none', {}, { ...updated(0), ready: false }, undefined],
  ['is absent, none', {}, 'absent', undefined],
  ['is not Ready and would return outdated, none', { isUnpartitioned: true }, { ready: false }, undefined],
  ['is not Ready and below the partition, none', { partition: 1 }, { ready: false }, undefined],
  ['has no PVC, none', { claims: [] }, {}, undefined],
  ['would not be recreated under Recreate, none', { strategy: 'Recreate' }, {}, undefined],
])('if the lowest pod %s is to be deleted by hand', (_, set, lowest, pod) => {
  const guard = after((world) => world.hangs(...all).pod('arc-0', lowest), set);
  guard.settle();
  expect(/delete pod (\S+)/.exec(String(guard.condition))?.[1]).toBe(pod);
});

test('the eviction of a stopped pod is not fenced by responses that other pods delay', () => {
  const guard = after((world) => stop(world.hangs(...all), 'arc-0'));
  guard.settle();
  const answeredAt = Math.max(...guard.world.observe().readings.map((reading) => reading.respondedAt));
  expect(guard.publish().freshPass().action?.firstReadAt).toBe(answeredAt);
});
