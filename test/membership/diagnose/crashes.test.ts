import { describe, expect, test } from '@jest/globals';

import { restoreFinding } from '../../../src/api/advice/finding.ts';
import { lineOf } from '../../../src/api/advice/message.ts';
import type { PodFacts } from '../../../src/membership/model/observation.ts';
import type { FailingContainer } from '../../../src/membership/model/pod-problem.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { stop } from '../plan/disruption/guarded.ts';
import { verifiedBy } from '../proof.ts';
import type { Proof } from '../proof.ts';

const failing = (name: string, role: FailingContainer['role'], more: Partial<FailingContainer> = {}) =>
  ({
    problem: 'CrashLoopBackOff',
    crashLooping: role === 'store' && more.state === undefined,
    failing: { name, role, state: 'looping', problem: 'CrashLoopBackOff', ...more },
  }) as const;
const describePod = 'kubectl describe pod db-1 -n db';

/** The cause of the first finding, and the command or kind of each of its steps. */
function adviceAfter(proof: Proof, change: (world: Cluster) => unknown) {
  const world = verifiedBy(proof, () => cluster().set('db').voters(3));
  world.reconcile();
  change(world);
  const { findings = [] } = world.reconcile().status;
  const [first] = findings.map((each) => restoreFinding(each, { namespace: 'db', raftCluster: 'db' }));
  return { cause: first?.cause, steps: first?.steps.map((each) => lineOf(each) ?? each.command.kind) ?? [] };
}

describe.each<[string, (world: Cluster, facts: Partial<PodFacts>) => unknown]>([
  ['a voter', (world, facts) => stop(world, 'db-1', facts)],
  ['a learner', (world, facts) => stop(world.notMember('db-1').member('db-1', 'Nonvoter'), 'db-1', facts)],
  ['a pod that is not a member', (world, facts) => stop(world.notMember('db-1'), 'db-1', facts)],
  ['a majority', (world, facts) => stop(stop(world.leader(undefined), 'db-1', facts), 'db-2', facts)],
])('the first step for %s', (_, fail) => {
  describe.each(['comparison', 'quorumRead'] as const)('in a store with %s', (proof) => {
    test.each<[string, Partial<PodFacts>, string]>([
      ['OutOfMemory', failing('store', 'store', { killer: 'memory' }), 'RaiseMemoryLimit'],
      ['InitContainerFails', failing('chown', 'init'), 'kubectl logs -n db db-1 -c chown'],
      ['OutOfMemory', failing('chown', 'init', { killer: 'memory' }), 'RaiseMemoryLimit'],
      ['SidecarFails', failing('proxy', 'sidecar'), 'kubectl logs -n db db-1 -c proxy'],
      ['SidecarFails', failing('proxy', 'sidecar', { state: 'blocked', problem: 'ImagePullBackOff' }), describePod],
      ['PodNotRunning', { problem: 'ImagePullBackOff' }, describePod],
      [
        'PodNotRunning',
        failing('store', 'store', { state: 'blocked', problem: 'CreateContainerConfigError' }),
        describePod,
      ],
    ])('fits the cause %s of %j', (cause, facts, first) => {
      const advice = adviceAfter(proof, (world) => fail(world, facts));
      expect([advice.cause, advice.steps[0]]).toEqual([cause, first]);
    });
  });
});

test('a member that lacks memory is restarted with a higher limit, and is neither replaced nor removed', () =>
  expect(
    adviceAfter('quorumRead', (world) => stop(world, 'db-1', failing('store', 'store', { killer: 'memory' }))).steps,
  ).toEqual(['RaiseMemoryLimit', 'kubectl raft restart sts/db -n db --pod=db-1']));

test('a member whose init container fails is not taken to have lost its volume', () =>
  expect(adviceAfter('quorumRead', (world) => stop(world, 'db-1', failing('chown', 'init'))).steps).toEqual([
    'kubectl logs -n db db-1 -c chown',
  ]));

test('the log of a store behind a proxy names its container, and a probe may be what kills it', () => {
  const facts = failing('etcd', 'store', { needsName: true, killer: 'probe' });
  expect(adviceAfter('comparison', (world) => stop(world, 'db-1', facts)).steps.slice(1)).toEqual([
    'kubectl logs -n db db-1 -c etcd',
    describePod,
  ]);
});

describe('a pod that is starting', () => {
  const starting = (state: 'slow' | 'exited', more = {}) =>
    adviceAfter('quorumRead', (world) =>
      stop(world, 'db-1', { failing: { name: 'etcd', role: 'store', state, ...more } }),
    );

  test('is described after minutes', () =>
    expect(starting('slow')).toEqual({ cause: 'PodNotStarted', steps: [describePod] }));

  test('needs no repair after one exit', () =>
    expect(starting('exited', { killer: 'memory' })).toEqual({
      cause: 'InRange',
      steps: ['kubectl logs -n db db-1 --tail=50'],
    }));

  test('has no log to look at yet', () =>
    expect(adviceAfter('quorumRead', (world) => stop(world, 'db-1')).steps).toEqual([describePod]));
});

describe('a sidecar that fails beside a running store is named', () => {
  const log = 'kubectl logs -n db db-1 -c proxy';
  const unready = { ready: false, failing: { name: 'proxy', role: 'sidecar', state: 'unready' } } as const;
  const beside = (change: (world: Cluster) => unknown, facts: Partial<PodFacts> = unready) =>
    adviceAfter('quorumRead', (world) => change(world.pod('db-1', facts)));

  test('if the member is live', () => expect(beside(() => {})).toEqual({ cause: 'SidecarFails', steps: [log] }));

  test('before the restart of a member that does not respond', () =>
    expect(beside((world) => world.hangs('db-1')).steps).toEqual([
      log,
      'kubectl raft restart sts/db -n db --pod=db-1',
    ]));

  test('if quorum is lost', () =>
    expect(beside((world) => world.leader(undefined).hangs('db-1', 'db-2')).steps[0]).toBe(log));

  test('if no pod responds', () => expect(beside((world) => world.hangs('db-0', 'db-1', 'db-2')).steps[0]).toBe(log));

  test.each([{ terminating: true }, { problem: 'NodeLost' }])('but not in a pod with %j', (facts) =>
    expect(beside(() => {}, { ...unready, ...facts }).steps).not.toContain(log),
  );
});
