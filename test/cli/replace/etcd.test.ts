import { execFileSync } from 'node:child_process';

import { describe, expect, test } from '@jest/globals';

import { status } from '../../../src/cli/commands/status.ts';
import type { StatusFlags } from '../../../src/cli/commands/status.ts';
import type { Targets } from '../../../src/cli/io/arguments.ts';
import type { Replacement } from '../../../src/cli/replace/replacement.ts';
import { claim, etcd, previewIn, raftCluster, statefulSet } from './fake-etcd.ts';
import type { Etcd } from './fake-etcd.ts';

async function preview(pod: string, store?: Etcd): Promise<Replacement> {
  return previewIn(await etcd(store), { replace: pod });
}

/** The commands after the repeated preview, each as the words that tell it from the others. */
function stepsOf({ commands }: Replacement): readonly (string | undefined)[] {
  const step =
    /move-leader \w+|member \w+(?: [a-f]\b)?|alarm disarm|deleteFrom|finalizers|--force|kubectl (?:patch pv|annotate \w+|delete pvc|delete pod(?!.*--force)|wait)/;
  return commands.slice(1).map((command) => step.exec(command)?.[0]);
}

const wipe = ['kubectl annotate pvc', 'kubectl delete pvc', 'kubectl annotate pod', 'kubectl delete pod'];
const overdue = { deletionTimestamp: '1960-01-01T00:00:00Z', deletionGracePeriodSeconds: 30 };
const hold = { finalizers: ['raftcluster.dev/replacement'] };
const unstarted = { name: '', clientURLs: [], isLearner: true };

describe('the commands for etcd', () => {
  test.each<readonly [string, string, Etcd, readonly string[]]>([
    ['a broken pod', 'db-1', { down: [1] }, ['member remove b', ...wipe]],
    ['the leader', 'db-0', {}, ['move-leader b', 'member remove a', ...wipe]],
    ['a fixed peer list', 'db-1', { start: 'fixed' }, ['member remove b', 'member add', ...wipe, 'member promote']],
    ['a pod whose member was removed', 'db-1', { down: [1], members: { 1: null } }, wipe],
    [
      'a learner that was added before an interruption',
      'db-1',
      { start: 'fixed', down: [1], members: { 1: unstarted } },
      [...wipe, 'member promote b'],
    ],
    [
      'its own CORRUPT alarm',
      'db-1',
      { alarm: 'memberID:11 alarm:CORRUPT', unready: [0, 1, 2], set: { podManagementPolicy: 'OrderedReady' } },
      ['member remove b', 'alarm disarm', ...wipe],
    ],
    [
      'a node that is not Ready',
      'db-1',
      { down: [1], isNodeDown: true },
      ['member remove b', ...wipe.slice(0, 3), '--force'],
    ],
    [
      'an overdue deletion',
      'db-1',
      { down: [1], metadata: overdue },
      ['member remove b', ...wipe.slice(0, 2), '--force'],
    ],
    [
      'an overdue deletion of an outdated pod',
      'db-1',
      { down: [1], metadata: overdue, revision: 'two', set: { updateStrategy: { type: 'OnDelete' } } },
      ['member remove b', ...wipe.slice(0, 2), '--force'],
    ],
    [
      'a script that repairs itself',
      'db-1',
      { start: 'repairs' },
      [
        'member list',
        'finalizers',
        ...wipe.slice(2),
        'kubectl wait',
        'member remove b',
        ...wipe.slice(0, 2),
        'deleteFrom',
      ],
    ],
    [
      'a pod that an earlier attempt holds',
      'db-1',
      { down: [1], members: { 1: null }, metadata: { ...overdue, ...hold, deletionGracePeriodSeconds: 0 } },
      ['kubectl delete pod', 'kubectl wait', ...wipe.slice(0, 2), 'deleteFrom'],
    ],
  ])('%s', async (_, pod, store, steps) => {
    const replacement = await preview(pod, store);
    expect(replacement).toMatchObject({ verdict: 'healthy' });
    expect(stepsOf(replacement)).toEqual(['kubectl patch pv', ...steps]);
    execFileSync('sh', ['-nc', replacement.commands.join(' && ')]);
  });

  test('the first one repeats the preview, and needs the same plan', async () => {
    const [first, again, recreated] = [
      await preview('db-1'),
      await preview('db-1'),
      await preview('db-1', { metadata: { uid: 'new' } }),
    ];
    expect(first.commands[0]).toContain(
      `kubectl raft status sts/db -n demo --replace db-1 -o json | grep ${first.plan} `,
    );
    expect(again.plan).toBe(first.plan);
    expect(recreated.plan).not.toBe(first.plan);
  });

  test('only the PVC with the data is deleted', async () => {
    const volumeClaimTemplates = [claim('audit'), claim('data', { storageClassName: 'fast' })];
    const { commands, notes } = await preview('db-1', { set: { volumeClaimTemplates } });
    expect(commands).toContain('kubectl delete pvc data-db-1 -n demo --wait=false');
    expect(commands.join()).not.toContain('audit');
    expect(notes.join(' ')).toMatch(/data-db-1 gets the storage class fast\. PVC audit-db-1 is kept/);
  });

  test('a user who may not read volumes and nodes gets a warning that no backup is kept', async () => {
    const replacement = await preview('db-1', { forbidden: ['get persistentvolumes', 'get nodes'] });
    expect(stepsOf(replacement)).toEqual(['member remove b', ...wipe]);
    expect(replacement.notes.join(' ')).toContain('do not keep it as a backup');
  });

  test('the screen has the verdict, the reasons and the chained commands', async () => {
    const { session, written } = await etcd({ down: [1], raftCluster: {}, isText: true });
    expect(await status(session, raftCluster, { replace: 'db-1' })).toBe('healthy');
    expect(written.out).toMatch(/\nReplacing db-1 is safe now\.\n2 other voters are live \(quorum: 2\)/);
    expect(written.out).toMatch(
      /failure:\n {2}kubectl raft status main -n demo --replace db-1 .*&&\n( {2}kubectl .* &&\n)+ {2}kubectl delete pod db-1 -n demo\n$/,
    );
  });
});

test.each<readonly [string, string, Etcd, Replacement['verdict'], RegExp]>([
  ['no quorum is verified', 'db-1', { down: [1, 2] }, 'unknown', /may hold data that the others lack/],
  [
    'the operator reports a fault',
    'db-1',
    { raftCluster: { health: 'False' } },
    'findings',
    /main does not confirm.*The cause/,
  ],
  ['the operator does not know', 'db-1', { raftCluster: { health: 'Unknown' } }, 'unknown', /main does not confirm/],
  ['another pod is down', 'db-1', { down: [2] }, 'findings', /db-2 is not Ready\. Repair or replace that pod first/],
  ['another pod is not a member', 'db-1', { down: [2], members: { 2: null } }, 'findings', /db-2 is not Ready/],
  [
    'the guard keeps a spare voter',
    'db-1',
    { raftCluster: { spec: { disruptionGuard: { evictions: true, spareVoters: 1 } } } },
    'findings',
    /too few live voters/,
  ],
  [
    'the operator is scaling',
    'db-1',
    { raftCluster: { spec: { replicas: 5 } } },
    'findings',
    /is changing the members/,
  ],
  [
    'a rollout is in progress',
    'db-2',
    { metadata: { labels: { 'controller-revision-hash': 'old' } } },
    'findings',
    /is in a rollout/,
  ],
  [
    'the pod is terminating in time',
    'db-1',
    { down: [1], metadata: { deletionTimestamp: '2999-01-01T00:00:00Z' } },
    'findings',
    /is terminating/,
  ],
  ['the pod still runs on a lost node', 'db-1', { isNodeDown: true }, 'findings', /Power its node off/],
  [
    'a member that maps to no pod may be its own',
    'db-1',
    { down: [1], members: { 1: { name: 'x', peerURLs: ['http://x:1'] } } },
    'unknown',
    /may run member x/,
  ],
  [
    'Kubernetes would not recreate it',
    'db-2',
    { down: [2], unready: [0], set: { podManagementPolicy: 'OrderedReady' } },
    'findings',
    /db-0 is not Ready\. With OrderedReady/,
  ],
  ['an empty pod would bootstrap', 'db-1', { start: 'bootstraps' }, 'findings', /would start a second cluster/],
  ['the start-up is unknown', 'db-1', { start: 'file' }, 'unknown', /unknown-start-scripts/],
  [
    'a partition keeps the old template',
    'db-1',
    {
      down: [1],
      metadata: { labels: { 'controller-revision-hash': 'old' } },
      set: { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 2 } } },
    },
    'unknown',
    /older template/,
  ],
  [
    'another member is corrupt',
    'db-1',
    { alarm: 'memberID:12 alarm:CORRUPT' },
    'findings',
    /does not clear this alarm/,
  ],
  ['the database is full', 'db-1', { alarm: 'memberID:11 alarm:NOSPACE' }, 'findings', /does not clear this alarm/],
  [
    'a new PVC is restored from a snapshot',
    'db-1',
    { set: { volumeClaimTemplates: [claim('data', { dataSource: {} })] } },
    'unknown',
    /has a data source/,
  ],
  [
    'the data is on another kind of volume',
    'db-1',
    { set: { volumeClaimTemplates: [] } },
    'unknown',
    /not from a volumeClaimTemplate/,
  ],
])('prints no commands if %s', async (_, pod, store, verdict, cause) => {
  expect(await preview(pod, store)).toEqual({
    pod,
    verdict,
    summary: expect.stringContaining('is not'),
    notes: [expect.stringMatching(cause)],
    commands: [],
  });
});

test.each<readonly [StatusFlags, Targets, Etcd, string]>([
  [{ replace: 'bd-1' }, statefulSet, {}, 'bd-1 is not a pod of this store. Its pods are db-0, db-1, db-2.'],
  [{ replace: 'data-db-1' }, statefulSet, {}, 'data-db-1 is not a pod of this store.'],
  [{ replace: 'db-3' }, statefulSet, {}, 'db-3 is outside the replicas of StatefulSet db'],
  [{ replace: 'db-1' }, statefulSet, { metadata: { ownerReferences: [] } }, 'StatefulSet db has no pod db-1 now.'],
  [{ replace: 'db-1' }, raftCluster, {}, 'RaftCluster main does not exist in namespace demo.'],
  [{ replace: 'db-1', replicas: 2 }, statefulSet, {}, '--replace cannot be combined with --replicas or --watch.'],
  [{ acceptDataLoss: true }, statefulSet, {}, '--accept-data-loss needs --replace.'],
])('%j is an error that names the cause', async (flags, targets, store, message) => {
  await expect(status((await etcd(store)).session, targets, flags)).rejects.toThrow(message);
});
