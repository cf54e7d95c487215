import { expect, test } from '@jest/globals';

import { init } from '../../../src/cli/commands/init.ts';
import type { StoreFlags } from '../../../src/cli/io/arguments.ts';
import { metadataOf } from '../fakes/fake-cluster.ts';
import { fakeNats } from '../fakes/fake-nats.ts';
import type { FakeNats } from '../fakes/fake-nats.ts';

const secrets = [
  { metadata: metadataOf('system'), data: { username: btoa('system'), password: btoa('canary-1') } },
  { metadata: metadataOf('users'), data: { lister: btoa('canary-2') } },
];
const users = { system: 'canary-1', lister: 'canary-2' };
const passwordSecret = { flag: '--password-secret', name: 'system' };
const accountUsersSecret = { flag: '--account-users-secret', name: 'users' };
const base = { store: { type: 'Nats' }, members: [{ statefulSet: 'db' }], removal: { mode: 'Observe' } };

async function initWith(nats: FakeNats, flags: StoreFlags = {}, existing?: object) {
  const raftclusters = existing ? [{ metadata: metadataOf('main'), spec: existing }] : [];
  const cluster = { ...nats.cluster, objects: { secrets, raftclusters }, output: 'json' } as const;
  const { session, written, received } = await fakeNats({ ...nats, cluster });
  const verdict = await init(session, { kind: 'StatefulSet', names: ['db'] }, flags);
  expect(written.out + written.err).not.toContain('canary');
  expect(received.join()).not.toContain('PUB');
  return { verdict, spec: (JSON.parse(written.out) as { spec: object }).spec, notes: written.err };
}

test.each([undefined, users])('without credentials it observes, and gives the steps to Automatic', async (required) => {
  const { verdict, spec, notes } = await initWith(required ? { users: required } : {});
  expect([verdict, spec]).toEqual(['healthy', base]);
  expect(notes).toMatch(/Automatic mode needs a user[^]*--password-secret[^]*kubectl patch raft db -n demo/);
});

test('other ports and a server name prefix', async () => {
  const { verdict, spec } = await initWith({
    values: { clientPort: 4333, monitorPort: 8333, serverNamePrefix: 'eu-' },
  });
  const members = [{ statefulSet: 'db', memberId: 'eu-{pod}' }];
  expect([verdict, spec]).toEqual(['healthy', { ...base, members, admin: { port: 8333, nats: { port: 4333 } } }]);
});

test('with credentials it still observes, and tests each login', async () => {
  const flags = { passwordSecret, accountUsersSecret };
  const { verdict, spec, notes } = await initWith({ users }, flags);
  const admin = {
    passwordSecretRef: { name: 'system', key: 'password', usernameKey: 'username' },
    nats: { accountUsersSecretRef: { name: 'users' } },
  };
  expect([verdict, spec]).toEqual(['healthy', { ...base, admin }]);
  expect(notes).toContain('The system user can log in.');
  for (const user of Object.keys(users))
    expect(await initWith({ users: { ...users, [user]: 'other' } }, flags)).toMatchObject({
      verdict: 'unknown',
      notes: expect.stringContaining(`rejected the login of user ${user}.`),
    });
});

test('a wrong TLS setting of the client port is not verified', async () =>
  expect(await initWith({}, { clientTls: 'Enabled' })).toMatchObject({
    verdict: 'unknown',
    notes: expect.stringContaining('does not use TLS on this port. Set --client-tls to Disabled'),
  }));

test.each([
  [{ passwordSecret: { ...passwordSecret, name: 'users' } }, 'NATS has no default user. Pass --username'],
  [{ accountUsersSecret: { ...accountUsersSecret, key: 'lister' } }, '--account-users-secret takes no key'],
  [
    { accountUsersSecret: { ...accountUsersSecret, name: 'none' } },
    'The Secret of --account-users-secret does not exist',
  ],
  [{ clientPort: 0 }, 'Invalid setting: --client-port'],
])('%j is refused', async (flags, error) => expect(initWith({}, flags)).rejects.toThrow(error));

test.each([
  [{ version: '2.14.10' }, /NATS 2\.14\.10 cannot evacuate, so only servers without streams are removed/],
  [{ version: '2.12.4' }, /^(?![^]*Automatic)[^]*the guards need no .* removes no member on NATS 2\.12\.4/],
  [{ version: '2.16.0' }, /^(?![^]*Automatic)[^]*Removals are not supported on NATS 2\.16\.0/],
])('the limits of %j are named', async (varz, limit) =>
  expect(await initWith({ varz })).toMatchObject({ verdict: 'healthy', notes: expect.stringMatching(limit) }),
);

test.each([
  [{ token: 'canary' }, /log in with a token\. NATS does not start/],
  [{ user: 'app', password: 'canary' }, /log in with a single user\. NATS does not start.*authorization\.users/],
  [{ auth_callout: { issuer: 'A', auth_users: ['auth'] } }, /auth callout.*auth_callout\.auth_users/],
])('the authorization %j gets a warning before the steps', async (authorization, warning) => {
  const { notes } = await initWith({ values: { merge: { authorization } } });
  expect(notes.slice(0, notes.indexOf('Automatic mode needs'))).toMatch(warning);
});

test('a list of users gets no warning', async () => {
  const authorization = { users: [{ user: 'app', password: 'canary' }] };
  expect((await initWith({ values: { merge: { authorization } } })).notes).not.toContain('Warning');
});

test('a server without clustering has no RaftCluster', async () => {
  const bodies: Readonly<Record<string, object>> = { '/varz': { server_name: 'db-0', version: '2.15.3' } };
  const cluster = { pods: [(path: string) => [200, bodies[path] ?? {}] as const] };
  await expect(initWith({ cluster })).rejects.toThrow(/JetStream is not clustered.*It has no voters to manage/);
});

test('an existing RaftCluster keeps its mode and its client port settings', async () => {
  const admin = {
    passwordSecretRef: { name: 'system', key: 'password', usernameKey: 'username' },
    nats: { port: 4333 },
  };
  const existing = { ...base, admin, removal: { mode: 'Automatic' } };
  const flags = { passwordSecret, accountUsersSecret };
  const { verdict, spec, notes } = await initWith({ users, values: { clientPort: 4333 } }, flags, existing);
  const nats = { port: 4333, accountUsersSecretRef: { name: 'users' } };
  expect([verdict, spec]).toEqual(['healthy', { ...existing, admin: { ...admin, nats } }]);
  expect(notes).not.toContain('kubectl patch');
  expect((await initWith({ users }, flags, existing)).notes).toContain('Not tested as kept: spec.admin.nats.');
});
