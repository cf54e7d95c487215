import { describe, expect, test } from '@jest/globals';

import { status } from '../../../src/cli/commands/status.ts';
import type { StatusFlags } from '../../../src/cli/commands/status.ts';
import type { Targets } from '../../../src/cli/io/arguments.ts';
import type { Replacement } from '../../../src/cli/replace/plan/preview.ts';
import { claim, etcd, previewIn, raftCluster, statefulSet } from './fake-etcd.ts';
import type { Etcd } from './fake-etcd.ts';

async function preview(pod: string, store?: Etcd): Promise<Replacement> {
  return previewIn(await etcd(store), { replace: pod });
}

const overdue = { deletionTimestamp: '1960-01-01T00:00:00Z', deletionGracePeriodSeconds: 30 };

describe('the preview for etcd', () => {
  test.each<readonly [string, string, Etcd]>([
    ['a broken pod', 'db-1', { down: [1] }],
    ['the leader', 'db-0', {}],
    ['a fixed peer list', 'db-1', { start: 'fixed' }],
    ['a pod whose member was removed', 'db-1', { down: [1], members: { 1: null } }],
    ['a node that is not Ready', 'db-1', { down: [1], isNodeDown: true }],
    [
      'an overdue deletion of an outdated pod',
      'db-1',
      { down: [1], metadata: overdue, revision: 'two', set: { updateStrategy: { type: 'OnDelete' } } },
    ],
  ])('%s has one command, for this plan', async (_, pod, store) => {
    const { verdict, plan, commands } = await preview(pod, store);
    expect(verdict).toBe('healthy');
    expect(commands).toEqual([`kubectl raft replace sts/db -n demo --pod=${pod} --yes --no-wait --plan=${plan}`]);
  });

  test('the plan changes with the pod', async () => {
    const { plan } = await preview('db-1');
    expect((await preview('db-1')).plan).toBe(plan);
    expect((await preview('db-1', { metadata: { uid: 'new' } })).plan).not.toBe(plan);
  });

  test('only the PVC with the data is replaced', async () => {
    const volumeClaimTemplates = [claim('audit'), claim('data', { storageClassName: 'fast' })];
    const { notes } = await preview('db-1', { set: { volumeClaimTemplates } });
    expect(notes.join(' ')).toMatch(/data-db-1 gets the storage class fast\..* PVC audit-db-1 is kept/);
  });

  test('a user who may not read volumes and nodes gets a warning, and a command without a backup', async () => {
    const { verdict, notes, commands } = await preview('db-1', { forbidden: ['get persistentvolumes', 'get nodes'] });
    expect(verdict).toBe('healthy');
    expect(notes.join(' ')).toContain('pv-1, so it cannot be kept as a backup');
    expect(commands).toEqual([expect.stringContaining(' --no-backup ')]);
  });

  test('the screen has the verdict, the reasons and a command that prompts', async () => {
    const { session, written } = await etcd({ down: [1], raftCluster: {}, isText: true });
    expect(await status(session, raftCluster, { replace: 'db-1' })).toBe('healthy');
    expect(written.out).toMatch(/\nReplacing db-1 is safe now\.\n2 other voters are live \(quorum: 2\)/);
    expect(written.out).toMatch(/run:\n {2}kubectl raft replace main -n demo --pod=db-1\n$/);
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
  [
    'the start-up is unknown',
    'db-1',
    { start: 'file' },
    'unknown',
    /Confirm that .*`kubectl raft replace sts\/db -n demo --pod=db-1 --script-joins`/,
  ],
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
