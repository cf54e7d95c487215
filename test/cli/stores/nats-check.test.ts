import { expect, test } from '@jest/globals';

import { checkRaftCluster } from '../../../src/cli/check/raft-cluster.ts';
import { Forbidden } from '../../../src/cli/kube/api.ts';
import type { Api, Permission } from '../../../src/cli/kube/api.ts';
import { secrets } from '../../../src/kube/resource.ts';
import { metadataOf } from '../fakes/fake-cluster.ts';

const raftCluster = {
  metadata: metadataOf('db'),
  spec: {
    store: { type: 'Nats' },
    members: [{ statefulSet: 'db' }],
    admin: { passwordSecretRef: { name: 'system' }, nats: { accountUsersSecretRef: { name: 'users' } } },
  },
};

/** The operator may read only the Secret of the system user. */
async function resultOf(check: string, find: () => object | undefined) {
  const api = { find: async () => find(), allows: async ({ name }: Permission) => name === 'system' };
  const operators = [{ account: { namespace: 'operator', name: 'operator' } }];
  const results = await checkRaftCluster(api as unknown as Api, raftCluster, operators as never);
  expect(JSON.stringify(results)).not.toContain('canary');
  return results.find((each) => each.check === `RaftCluster demo/db, ${check}`);
}

test('the operator needs permission to read the account users', async () =>
  expect(await resultOf('access to credentials', () => undefined)).toMatchObject({
    verdict: 'findings',
    message: 'The operator cannot get secrets users in namespace demo.',
  }));

test.each([
  [{ data: { lister: btoa('canary') } }, 'healthy', 'Secret users has 1 user.'],
  [undefined, 'findings', 'does not exist'],
  [{}, 'findings', 'has 0 keys'],
  [{ data: { canary: '' } }, 'findings', 'A user in Secret users has an empty password.'],
])('the Secret %j of the account users', async (secret, verdict, text) =>
  expect(await resultOf('account users', () => secret && { metadata: {}, ...secret })).toMatchObject({
    verdict,
    message: expect.stringContaining(text),
  }),
);

test('the account users are unknown to a user who may not read Secrets', async () => {
  const forbidden = () => {
    throw new Forbidden({ verb: 'get', resource: secrets, namespace: 'demo' });
  };
  expect(await resultOf('account users', forbidden)).toMatchObject({ verdict: 'unknown' });
});

test('a client port that the operator cannot use is reported, whatever the wording of its conditions', async () => {
  const status = { removalAccessError: 'the server requires TLS' };
  const results = await checkRaftCluster(
    { find: async () => undefined } as unknown as Api,
    { ...raftCluster, status },
    [],
  );
  expect(results.find(({ check }) => check.endsWith('client port'))).toMatchObject({
    verdict: 'unknown',
    message: expect.stringContaining('the server requires TLS.'),
  });
});
