import { expect, test } from '@jest/globals';

import { init } from '../../../src/cli/commands/init.ts';
import { scan } from '../../../src/cli/commands/scan.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { blocksOf } from '../../documents/pages.ts';
import { fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import type { Responder } from '../fakes/fake-cluster.ts';

const target = { kind: 'StatefulSet', names: ['db'] } as const;
const images = { vault: 'hashicorp/vault', openbao: 'openbao/openbao' };
const containersOf = (store: keyof typeof images) => [{ name: store, image: images[store], args: ['server'] }];
const containers = containersOf('vault');
const raft = { storage_type: 'raft', removed_from_cluster: false };
const healthy = { cluster_id: 'c', version: '2.0.1' };

/** A node that accepts no token. The fields are those of Vault 2.0. */
function node(health: 200 | 501 | 503, sealStatus: object = raft): Responder {
  const indexes = sealStatus === raft && { raft_committed_index: 9, raft_applied_index: 9 };
  const responses: Readonly<Record<string, ReturnType<Responder>>> = {
    '/v1/sys/health': [health, health === 200 ? healthy : { sealed: true }],
    '/v1/sys/seal-status': [200, sealStatus],
    '/v1/sys/leader': [200, { is_self: true, active_time: 't', ...indexes }],
  };
  return (path) => responses[path] ?? [403, { errors: ['permission denied'] }];
}

/** The active node db-0 of a cluster with these voters. */
function active(voters: number): Responder {
  const servers = Array.from({ length: voters }, (_, n) => ({
    node_id: `db-${n}`,
    address: `db-${n}.db:8201`,
    leader: n === 0,
    voter: true,
  }));
  let index = 9;
  return (path) => {
    if (path.endsWith('renew-self')) index++;
    if (path.endsWith('autopilot/state')) return [404, { errors: [] }];
    const leader = { is_self: true, active_time: 't', raft_committed_index: index, raft_applied_index: index };
    return [200, { ...healthy, ...leader, data: { config: { servers } } }];
  };
}

const withToken = { tokenSecret: { flag: '--token-secret', name: 'token' } };
const objects = { secrets: [{ metadata: metadataOf('token'), data: { token: btoa('canary') } }] };

test.each([
  ['vault', 'file', 501],
  ['vault', 'file', 503],
  ['vault', 'file', 200],
  ['vault', 'inmem', 200],
  ['vault', 'consul', 200],
  ['openbao', 'file', 200],
] as const)('%s with %s storage and health %d does not affect the exit status', async (store, storage_type, health) => {
  const { session, written } = await fakeCluster({
    containers: containersOf(store),
    pods: [node(health, { storage_type })],
  });
  expect(await scan(session, {})).toBe('healthy');
  expect(written.out).toMatch(/^db .* Does not use Raft storage\.$/m);
  await expect(init(session, target, {})).rejects.toThrow(`its storage type is ${storage_type}. It has no voters`);
});

test('Raft as ha_storage is unsupported by name', async () => {
  const { session, written } = await fakeCluster({ containers, pods: [node(200, { ...raft, storage_type: 'file' })] });
  expect(await scan(session, {})).toBe('unknown');
  expect(written.out).toContain('demo/db: "Raft as ha_storage is not supported.');
});

test('a pod without Raft does not hide the others', async () => {
  const { session } = await fakeCluster({ containers, pods: [node(200, { storage_type: 'file' }), node(200)] });
  expect(await scan(session, {})).not.toBe('healthy');
});

test.each([
  ['with', withToken, active(1)],
  ['without', {}, node(200)],
])('pods that have not joined are a finding %s a token', async (_, flags, first) => {
  const { session, written } = await fakeCluster({
    containers,
    objects,
    pods: [first, ...Array.from({ length: 4 }, () => node(501))],
  });
  expect(await status(session, target, flags)).toBe('findings');
  expect(written.out).toMatch(/^demo\/db: 4 pods not joined: db-1, db-2, db-3, db-4\./);
  expect(written.out).toContain('db-1 -c vault -- vault operator raft join http://db-0.db-internal:8200\n');
  expect(written.out).not.toContain('operator init');
});

test.each([
  ['every pod is empty', node(501), true],
  ['a pod is sealed', node(503), false],
  ['a pod fails', () => [502, ''] as const, false],
])('advice to initialize if %s: %#', async (_, other, isAdvised) => {
  const { session, written } = await fakeCluster({ containers, pods: [node(501), other] });
  await status(session, target, {});
  expect(written.out.includes('vault operator init')).toBe(isAdvised);
});

const leaderless: Responder = (path) => (path.startsWith('/v1/sys/health') ? [474, healthy] : node(200)(path));

test('a majority without data has lost quorum, and the only copy is named', async () => {
  const { session, written } = await fakeCluster({ containers, pods: [node(501), leaderless, node(501)] });
  expect(await status(session, target, {})).toBe('findings');
  expect(written.out).toMatch(
    /^demo\/db: Quorum is lost\.[^]*Only db-1 may still have the data\.[^]*recover from db-1 /,
  );
  expect(written.out).not.toMatch(/operator (init|raft join)/);
});

test.each([
  ['the first pod of a new store is sealed', [node(503), node(501), node(501)]],
  ['most pods have data', [leaderless, leaderless, node(501)]],
])('no recovery is advised if %s', async (_, pods) => {
  const { session, written } = await fakeCluster({ containers, pods });
  await status(session, target, {});
  expect(written.out).not.toMatch(/Quorum is lost|recover from/);
});

test('a sealed voter is a finding', async () => {
  const { session, written } = await fakeCluster({ containers, objects, pods: [active(2), node(503)] });
  expect(await status(session, target, withToken)).toBe('findings');
  expect(written.out).toMatch(/^demo\/db: 1 pod sealed: db-1\.[^]*^db-1 +voter +Running +sealed[^]*operator unseal/m);
});

test.each(['vault', 'openbao'] as const)(
  'init prints the policy of the %s page, for an unsealed pod',
  async (store) => {
    const { session, written } = await fakeCluster({ containers: containersOf(store), pods: [node(503), node(200)] });
    session.terminal.repeatInCommands(['--context=prod']);
    expect(await init(session, target, { port: 8300 })).toBe('unknown');
    const policy = blocksOf(`docs/stores/${store}.md`).find(({ text }) => text.startsWith('path "sys/'));
    expect(/_TOKEN\n([^]*)\nEOF\n/.exec(written.err)?.[1]).toBe(policy?.text.trim());
    expect(written.err).toContain(`kubectl --context=prod exec -i -n demo db-1 -c ${store} --`);
    expect(written.err).toContain(
      'kubectl raft --context=prod init sts/db --port=8300 -n demo --token-secret=db-operator | kubectl --context=prod apply -n demo -f -\n',
    );
  },
);
