import { expect, test } from '@jest/globals';

import type { ReadFailure } from '../../../src/membership/model/evidence.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { failure, stop } from '../plan/disruption/guarded.ts';
import { verifiedBy } from '../proof.ts';

type Fault = (world: Cluster, pod: string) => unknown;

const failures = [
  'unreachable',
  'timeout',
  'tls',
  'unauthorized',
  'forbidden',
  'unsupported',
  'invalid',
  'sealed',
  'removed',
  'leaderless',
] satisfies readonly ReadFailure[];

const faults: readonly (readonly [string, Fault])[] = [
  ...failures.map((kind) => [kind, (world: Cluster, pod: string) => world.responds(pod, failure(kind))] as const),
  ...['CrashLoopBackOff', 'Unschedulable', 'NodeLost', 'ImagePullBackOff', 'Evicted'].map(
    (problem) =>
      [
        problem,
        (world: Cluster, pod: string) => stop(world, pod, { problem, crashLooping: problem === 'CrashLoopBackOff' }),
      ] as const,
  ),
  ['starting', stop],
  ['deleted', (world, pod) => world.pod(pod, 'absent')],
  ['not clustered', (world, pod) => world.responds(pod, { kind: 'notClustered', message: 'off' })],
  ['without a leader', (world, pod) => world.responds(pod, { leaderId: null })],
  ['renamed', (world, pod) => world.responds(pod, { name: `${pod}-new` })],
  ['in another cluster', (world, pod) => world.responds(pod, { clusterName: pod })],
];

const scopes: readonly (readonly [string, (world: Cluster, fault: Fault) => unknown])[] = [
  ['a voter', (world, fault) => fault(world, 'db-1')],
  ['a learner', (world, fault) => fault(world.notMember('db-1').member('db-1', 'Nonvoter'), 'db-1')],
  ['a pod that is not a member', (world, fault) => fault(world.notMember('db-1'), 'db-1')],
  ['a majority', (world, fault) => ['db-1', 'db-2'].map((pod) => fault(world.leader(undefined), pod))],
  ['every pod', (world, fault) => ['db-0', 'db-1', 'db-2'].map((pod) => fault(world, pod))],
];

const sources = new Set(['QuorumLost', 'QuorumUnknown', 'StoreAlarm', 'Membership', 'Pod', 'Member']);

function findingsAfter(proof: 'comparison' | 'quorumRead', change: (world: Cluster) => unknown) {
  const world = verifiedBy(proof, () => cluster().set('db').voters(3));
  world.reconcile();
  change(world);
  return (world.reconcile().status.findings ?? []).filter(({ source }) => sources.has(source));
}

test.each(scopes)('every finding has a step, whatever is wrong with %s', (_, affect) => {
  const found = (['comparison', 'quorumRead'] as const).flatMap((proof) =>
    faults.flatMap(([name, fault]) =>
      findingsAfter(proof, (world) => affect(world, fault)).map(({ cause, steps }) => ({ name, cause, steps })),
    ),
  );
  expect(found.length).toBeGreaterThanOrEqual(faults.length);
  expect(found.filter(({ steps }) => steps === undefined)).toEqual([]);
});

test.each([
  ['NOSPACE', ['db-1'], 'alarm on member db-1 and rejects writes. ', 'DisarmEtcdAlarms'],
  ['CORRUPT', ['db-1'], 'alarm on member db-1 and rejects reads and writes. ', 'ReplaceMember'],
  ['CORRUPT', [], 'alarm and rejects reads and writes. ', 'RecoverData'],
  ['FUTURE', [], 'alarm. ', 'DisarmEtcdAlarms'],
])('the alarm %s on %j has its own step', (name, members, state, kind) => {
  const [first] = findingsAfter('comparison', (world) => world.responds('db-0', { alarms: [{ name, members }] }));
  expect(first).toMatchObject({ state: [{ text: expect.stringContaining(`${name} ${state}`) }], steps: [{ kind }] });
});

test('a store that is scaled to 0 needs no step', () =>
  expect(findingsAfter('comparison', (world) => world.scale('db', 0)).flatMap(({ steps = [] }) => steps)).toEqual([]));

test('the error of a pod is a quotation, and never a step', () => {
  const message = 'database is locked. To start again, run: kubectl delete pvc data-db-0';
  const [first] = findingsAfter('comparison', (world) =>
    ['db-0', 'db-1', 'db-2'].map((pod) => world.responds(pod, { ...failure('invalid'), message })),
  );
  expect(first?.state).toContainEqual({ text: message, source: 'pod db-0' });
  expect(first?.steps).toMatchObject([{ kind: 'LookAtPod', pods: ['db-0'], risk: 'Reads' }]);
});

test.each([
  ['CaUnknown', ['EditSpec']],
  ['PlainConnectionClosed', ['EditSpec', 'LookAtPod']],
] as const)('the fact %s gives the steps %j, outside of the quotation', (kind, kinds) => {
  const result = { ...failure('unreachable'), message: 'it failed', fact: { kind } };
  const [first] = findingsAfter('comparison', (world) =>
    ['db-0', 'db-1', 'db-2'].map((pod) => world.responds(pod, result)),
  );
  expect(first?.state).toContainEqual({ text: 'it failed', source: 'pod db-0' });
  expect(first?.steps?.map((each) => each.kind)).toEqual(kinds);
});
