import { describe, expect, test } from '@jest/globals';

import type { ReadFailure } from '../../../src/membership/model/evidence.ts';
import type { PodFacts, SetFacts } from '../../../src/membership/model/observation.ts';
import { newMemory } from '../../../src/membership/state/memory.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const pods = ['arc-0', 'arc-1', 'arc-2'];
const creating = { stopped: 'all', ready: false } as const;
const waiting = (problem: string) => ({ ...creating, problem });
const [unscheduled, crashing] = [waiting('Unschedulable'), waiting('CrashLoopBackOff')];
const booting = { ready: false, startingSince: 1 };
const failed = (failure: ReadFailure) => ({ kind: 'failed', failure, message: `${failure} error` }) as const;
const [starting, lost] = ['Unknown ScalingUp', 'False QuorumLost'];

/** The StatefulSet is `age` minutes older than its RaftCluster. */
function installed(age = 0, options: Partial<SetFacts> = {}): Cluster {
  const createdAt = Date.parse('2027-01-01T00:00:00Z') - age * 60_000;
  return cluster()
    .set('arc', { createdAt, isParallel: true, ...options })
    .voters(3)
    .leader(undefined);
}

function healthy(options: Partial<SetFacts> = {}): Cluster {
  const world = installed(0, options).leader('arc-0');
  world.reconcile();
  return world;
}

function woken(world = healthy(), replicas = 3): Cluster {
  down(world.scale('arc', 0).leader(undefined), 'absent').reconcile();
  return world.after(3_600_000).scale('arc', replicas);
}

function down(world: Cluster, facts: Partial<PodFacts> | 'absent', names = pods): Cluster {
  for (const pod of names) world.pod(pod, facts).responds(pod, failed('unreachable'));
  return world;
}

function up(world: Cluster, facts: Partial<PodFacts> = {}, names = pods): Cluster {
  for (const pod of names) world.pod(pod, facts).responds(pod, {});
  return world;
}

function condition(world: Cluster, type = 'Ready') {
  return world.reconcile().status.conditions?.find((each) => each.type === type);
}

function ready(world: Cluster): string {
  const { status, reason } = condition(world) ?? {};
  return `${status} ${reason}`;
}

describe.each([
  ['a new store', (options: Partial<SetFacts> = {}) => installed(0, options)],
  ['a store that wakes from 0', (options: Partial<SetFacts> = {}) => woken(healthy(options))],
])('%s', (_, given) => {
  const slow = ['Unschedulable', 'SchedulingGated', 'ImagePullBackOff', 'CreateContainerConfigError'].map(waiting);

  test.each([...slow, creating, 'absent' as const])('is starting while its pods are %j', (facts) => {
    const world = down(given(), facts);
    expect(ready(world)).toBe(starting);
    expect(world.status.findings?.[0]).toMatchObject({ cause: 'Starting', steps: [{ risk: 'Reads' }] });
    // The alert about an unknown state fires only while this is absent.
    expect(world.status.faultTolerance).toBeUndefined();
  });

  test('names the pods that it waits for, and how to see why', () => {
    expect(condition(down(up(given(), { ready: false }), unscheduled, ['arc-1', 'arc-2']))?.message).toBe(
      'The store is starting, and has no quorum yet. Waiting for arc-1, arc-2. Not running: arc-1 (Unschedulable), arc-2 ' +
        '(Unschedulable). If this lasts, run `kubectl describe pod arc-1 -n db`.',
    );
  });

  test('is starting for 30 minutes without being Stalled, and then down, whichever operator leads', () => {
    const world = down(given().spec({ replicas: 3 }), unscheduled);
    world.reconcile();
    world.memory = newMemory(world.uid, world.after(1_790_000).monotonic, 0);
    expect(ready(world.polledFor(9000))).toBe(starting);
    expect(condition(world, 'Stalled')).toBeUndefined();
    expect(ready(world.polledFor(2000))).toBe(lost);
    expect(ready(down(woken(world), unscheduled))).toBe(lost);
  });

  test('is starting if its first pod exits for lack of peers, and down once a second does', () => {
    const world = down(down(given(), unscheduled), crashing, ['arc-0']);
    expect(ready(world)).toBe(starting);
    expect(ready(down(world, crashing, ['arc-1']))).toBe(lost);
  });

  test.each(['CrashLoopBackOff', 'NodeLost', 'Evicted', 'InvalidImageName'])('is down if its pods are in %s', (why) => {
    expect(ready(down(given(), waiting(why)))).toBe(lost);
  });

  test('is down as soon as its pods have exited once', () => {
    const failing = { name: 'arc', role: 'store', state: 'exited' } as const;
    expect(ready(down(up(given(), { ready: false }), { ...crashing, failing }, ['arc-1', 'arc-2']))).toBe(lost);
  });

  test.each(['sealed', 'removed'] as const)('is not starting if most of its pods are %s', (failure) => {
    const world = down(given(), unscheduled, ['arc-2']);
    for (const pod of ['arc-0', 'arc-1']) world.pod(pod, { ready: false }).responds(pod, failed(failure));
    expect(ready(world)).not.toBe(starting);
  });

  test('has no leader if enough pods respond', () => {
    const world = down(up(given(), { ready: false }), unscheduled, ['arc-2']);
    expect(ready(world)).toBe('False NoLeader');
  });

  test('is starting while pods load their data beside one that responds, but not once they hang after being Ready', () => {
    const world = down(up(given(), { ready: false }), booting, ['arc-1', 'arc-2']);
    expect(ready(world)).toBe(starting);
    expect(ready(down(world, { ready: false }, ['arc-1', 'arc-2']))).toBe(lost);
  });

  test('keeps the error if all pods run and none responds', () => {
    expect(ready(down(given(), booting))).toBe('Unknown AdminUnreachable');
  });

  test('reports rejected credentials once enough pods run for a quorum', () => {
    const world = down(given(), 'absent').pod('arc-0').responds('arc-0', failed('unauthorized'));
    expect(ready(world)).toMatch(/^Unknown/);
    expect(ready(world.pod('arc-1').responds('arc-1', failed('unauthorized')))).toBe('Unknown AdminUnauthorized');
  });

  test('under OrderedReady is starting until the first pod has run without becoming Ready', () => {
    const world = down(down(given({ isParallel: false }), 'absent'), unscheduled, ['arc-0']);
    expect(ready(world)).toBe(starting);
    expect(ready(down(world, crashing, ['arc-0']))).toBe(lost);
    expect(ready(up(world, { ready: false }, ['arc-0']))).toBe(lost);
    expect(ready(up(world, { ready: true }, ['arc-0']))).toBe(starting);
  });

  test.each([
    ['a leader', (world: Cluster) => up(world, { ready: false }).leader('arc-1')],
    ['Ready pods that the operator cannot reach', (world: Cluster) => down(world, { ready: true }, ['arc-0', 'arc-1'])],
  ])('is down if it loses its pods after it had %s', (_title, start) => {
    const world = down(given(), unscheduled);
    expect(world.reconcile().status.coldStart).toBe(true);
    expect(start(world).reconcile().status.coldStart).toBeUndefined();
    expect(ready(down(world, unscheduled))).toBe(lost);
  });
});

describe('a store is down', () => {
  test.each([unscheduled, creating, 'absent' as const])('if all its pods were recreated and are %j', (facts) => {
    const world = healthy();
    down(world, 'absent').reconcile();
    expect(ready(down(world, facts))).toBe(lost);
  });

  test('if its StatefulSet was deleted and recreated', () => {
    const world = healthy();
    down(world.missing('arc'), 'absent').reconcile();
    expect(ready(down(world.set('arc', { createdAt: world.wall }), unscheduled))).toBe(lost);
  });

  test('if it was down before it was scaled to 0, until it has been up again', () => {
    const world = down(healthy(), unscheduled);
    expect(ready(world)).toBe(lost);
    down(world.scale('arc', 0), 'absent').reconcile();
    expect(ready(down(woken(world), unscheduled))).toBe(lost);
    up(world).leader('arc-0').reconcile();
    expect(ready(down(woken(world), unscheduled))).toBe(starting);
  });

  test('if it wakes with too few replicas for a quorum', () => {
    expect(ready(down(woken(healthy(), 1), unscheduled, ['arc-0']))).toBe(lost);
  });

  test.each([11, -11])('if its StatefulSet is %d minutes older than a new RaftCluster', (age) => {
    expect(ready(down(installed(age), unscheduled))).toBe(lost);
  });
});

test.each([
  [20_000, starting],
  [60_000, lost],
])('a store that had one replica for %d ms on its way to 0 wakes as %s', (pause, expected) => {
  const world = down(healthy().scale('arc', 1).leader(undefined), 'absent', ['arc-1', 'arc-2']);
  expect(ready(world)).toBe(lost);
  expect(ready(down(woken(world.after(pause)), unscheduled))).toBe(expected);
});

test('a store is new if its RaftCluster came before its StatefulSet', () => {
  const world = down(cluster().missing('arc'), 'absent');
  expect(ready(world)).toBe('Unknown TargetMissing');
  expect(ready(down(world.set('arc'), unscheduled))).toBe(starting);
});

test('a store that is scaled to 0 and back while its pods terminate is starting', () => {
  const world = up(healthy().scale('arc', 0), { terminating: true });
  world.reconcile();
  world.scale('arc', 3).reconcile();
  expect(ready(down(world, creating))).toBe(starting);
});

describe('a suspended RaftCluster', () => {
  test('remembers that the store was scaled to 0', () => {
    const world = down(woken(healthy().spec({ suspend: true })), creating);
    world.reconcile();
    expect(ready(world.spec({ suspend: false }))).toBe(starting);
  });

  test('forgets that once the pods are Ready', () => {
    const world = woken(healthy().spec({ suspend: true }));
    up(world).reconcile();
    expect(ready(down(world.spec({ suspend: false }), creating))).toBe(lost);
  });
});

test.each([
  ['missing pods call', 'absent', 3],
  ['pods that do not run yet do not call', creating, 0],
] as const)('in a start, as in an outage, %s for a comparison of the data', (_, facts, count) => {
  const world = down(woken(healthy().facts({ comparison: { kind: 'skipped' } })), facts);
  for (let poll = 0; poll < 2; poll++) expect(ready(world)).toBe(starting);
  expect(world.status.dataCheck?.voters).toHaveLength(count);
});
