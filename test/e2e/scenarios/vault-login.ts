import { expect } from '@jest/globals';

import { requestAnnotation } from '../../../src/api/annotations.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { RaftCluster } from '../harness/raft-cluster.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { asVault, operatorToken } from '../harness/stores/vault-store.ts';
import { followLoginGuide, type TokenLifetime } from '../harness/users/vault-login-guide.ts';

const rolePath = 'auth/kubernetes/role/raftcluster-operator';
const waitOptions = { timeout: 90_000, interval: 250 };

export const loginGuide = scenario(
  'login: the guide replaces a static token, and a voter is removed',
  async (scene) => {
    const { store, raft } = await switchToLogin(scene, 4);
    expect(logins(scene)).toMatchObject([{ pod: await store.leader(), status: 200 }]);
    await store.at('arc-0').call('POST', 'auth/token/revoke', { token: operatorToken.id });
    store.ungraceful();
    await store.scaleTo(3);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    scene.expectDeletes([{ member: 'arc-3' }]);
    expect(logins(scene)).toHaveLength(1);
  },
);

export const loginLifetime = scenario(
  'login: maximum TTL, revocation, a deleted role, another audience',
  async (scene) => {
    const { store, raft } = await switchToLogin(scene, 3, { ttl: '45s', maxTtl: '70s' });
    const root = store.at('arc-0');
    const since = raft.history.length - 1;
    const nthLogin = (count: number) => waitUntil(`login ${count}`, waitOptions, () => logins(scene)[count - 1]);

    // Past its first TTL, so it was renewed.
    const [first, second] = [await nthLogin(1), await nthLogin(2)];
    expect(second.at - first.at).toBeGreaterThan(45_000);
    await scene.pollsLater(1);
    const leases = await root.call<{ data: { keys: string[] } }>(
      'GET',
      'sys/leases/lookup/auth/kubernetes/login/?list=true',
    );
    expect(leases.data.keys).toHaveLength(1);
    expect(scene.requests.filter(({ path }) => path.endsWith('/revoke-self'))).toMatchObject([{ status: 204 }]);

    await root.call('POST', 'sys/leases/revoke-prefix/auth/kubernetes');
    await nthLogin(3);
    await scene.pollsLater(1);
    expect(readyReasons(raft, since)).toEqual(['Healthy']);

    const { data: role } = await root.call<{ data: object }>('GET', rolePath);
    await root.call('DELETE', rolePath);
    await raft.conditionIs('Ready', { reason: 'AdminUnauthorized', message: /invalid role name.*Check that role/ });
    await root.call('POST', rolePath, { ...role, audience: 'vault' });
    const expected = new RegExp(`invalid audience.* audience raftcluster.dev/${scene.namespace}/arc\\.`);
    await raft.conditionIs('Ready', { reason: 'AdminUnauthorized', message: expected });
    await root.call('POST', rolePath, role);
    await raft.settledAs({ voters: ids(3) }, store);
  },
);

export const loginWithoutQuorum = scenario('login: the token expires while there is no quorum', async (scene) => {
  const { store, raft } = await switchToLogin(scene, 3, { ttl: '20s', maxTtl: '1h' });
  const since = raft.history.length - 1;
  const leader = await store.leader();
  await store.stopWriting();
  for (const pod of ids(3).filter((each) => each !== leader)) await store.seal(pod);
  await raft.conditionIs('QuorumHealthy', { status: 'False', message: /sealed/i });
  const before = logins(scene).length;
  const expiry = Date.now() + 20_000;
  await waitUntil('the token to expire', waitOptions, () => Date.now() > expiry);
  await raft.annotate({ [requestAnnotation]: 'expired' });
  await raft.becomes('a reconcile', ({ lastHandledReconcileAt }) => lastHandledReconcileAt === 'expired');
  await raft.conditionIs('Ready', { reason: 'QuorumLost' });
  expect(logins(scene)).toHaveLength(before);
  store.keptSealed.clear();
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expect(logins(scene).length).toBeGreaterThan(before);
  expect(readyReasons(raft, since)).not.toContain('AdminUnauthorized');
});

/** A healthy Vault whose RaftCluster has a static token, and then the steps of the guide. */
async function switchToLogin(scene: Scene, replicas: number, lifetime?: TokenLifetime) {
  const healthy = await scene.healthy(replicas);
  const [store, raft] = [asVault(healthy.store), healthy.raft];
  await followLoginGuide(scene, store, raft, lifetime);
  await raft.settledAs({ voters: ids(replicas) }, store);
  return { store, raft };
}

function logins(scene: Scene) {
  return scene.requests.filter(({ path }) => path.endsWith('/login'));
}

function readyReasons(raft: RaftCluster, since: number): readonly string[] {
  const conditions = raft.history.slice(since).flatMap(({ object }) => object.status?.conditions ?? []);
  return [...new Set(conditions.filter(({ type }) => type === 'Ready').map(({ reason }) => reason))];
}
