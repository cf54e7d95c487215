import { afterEach, expect, jest, test } from '@jest/globals';

import { scan } from '../../../src/cli/commands/scan.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { Forbidden } from '../../../src/cli/kube/api.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import { raftClusters } from '../../../src/controller/cache/resource.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import type { StoreDriver } from '../../../src/stores/common/driver.ts';
import { drivers } from '../../../src/stores/drivers.ts';
import { peerIdOf } from '../../../src/stores/nats/peer-id.ts';
import { etcd, etcdContainer, fakeCluster } from '../fakes/fake-cluster.ts';
import { fakeNats } from '../fakes/fake-nats.ts';

afterEach(() => void jest.restoreAllMocks());

const target = { kind: 'StatefulSet', names: ['db'] } as const;
const oneEtcd = { containers: [etcdContainer], pods: [etcd] };
const errors = {
  'a timeout': new KubeError('timeout', 'no response'),
  'no permission': new Forbidden({ verb: 'list', resource: raftClusters, namespace: 'demo' }),
  'no CRD': new KubeError('unknownKind', 'not found'),
};

function failWith({ api }: Session, failure: keyof typeof errors): void {
  const [list, find] = [api.list.bind(api), api.find.bind(api)];
  const error = errors[failure];
  api.list = async (resource, query) =>
    resource.plural === 'raftclusters' ? Promise.reject(error) : list(resource, query);
  api.find = async (resource, key) =>
    resource.plural === 'raftclusters' ? Promise.reject(error) : find(resource, key);
}

const equal = { kind: 'known', reporters: ['db-0', 'db-1', 'db-2'].map((name) => peerIdOf(name)) } as const;
const comparisons = {
  equal,
  busy: { ...equal, uncompared: [{ group: 'A', why: 'busy' }] },
  'partly read': { ...equal, reporters: equal.reporters.slice(1) },
} as const;

test.each([
  ['a timeout', 'busy', 'unknown'],
  ['a timeout', 'partly read', 'unknown'],
  ['a timeout', 'equal', 'healthy'],
  ['no permission', 'busy', 'healthy'],
  ['no CRD', 'busy', 'healthy'],
] as const)('with %s, NATS with %s copies is %s', async (failure, copies, verdict) => {
  const { session, written } = await fakeNats({ streams: { A: [0, 1, 2] } });
  jest.spyOn(drivers.Nats as Required<StoreDriver>, 'compareCopies').mockResolvedValue(comparisons[copies]);
  failWith(session, failure);
  expect(await status(session, target, {})).toBe(verdict);
  expect(written.out.includes('Could not read the RaftCluster.')).toBe(failure !== 'no CRD');
});

test('a store without copies keeps the verdict of its pods after a timeout, and scan fails', async () => {
  const { session, written } = await fakeCluster(oneEtcd);
  failWith(session, 'a timeout');
  expect(await status(session, target, {})).toBe('healthy');
  expect(written.out).toContain('Could not read the RaftCluster. no response.');
  await expect(scan(session, {})).rejects.toThrow('no response');
});

test.each([{}, { output: 'json' } as const])(
  'scan names the RaftClusters that it may not list (%j)',
  async (format) => {
    const { session, written } = await fakeCluster({ ...oneEtcd, ...format });
    failWith(session, 'no permission');
    expect(await scan(session, {})).toBe('healthy');
    expect(written.out).toContain('Could not read the RaftClusters. Missing permission: list raftclusters');
  },
);

test('scan names none if they are not installed', async () => {
  const { session, written } = await fakeCluster(oneEtcd);
  failWith(session, 'no CRD');
  expect(await scan(session, {})).toBe('healthy');
  expect(written.out).not.toContain('RaftCluster');
});
