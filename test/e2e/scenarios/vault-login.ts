import { expect } from '@jest/globals';

import { requestAnnotation } from '../../../src/api/request.ts';
import { findVault } from '../../testbed/build/vault.ts';
import { VAULT_PORTS } from '../../testbed/vault-cluster.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { followPage } from '../harness/follow-page.ts';
import type { RaftCluster } from '../harness/raft-cluster.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { asVault, operatorToken, type VaultStore } from '../harness/vault-store.ts';
import { vaultVersion } from '../harness/vault-version.ts';
import { loginSections } from '../../documents/players.ts';

const page = 'docs/guides/tls-and-auth.md';
const rolePath = 'auth/kubernetes/role/raftcluster-operator';
/** How every JWT and every service token begins. */
const prefixes = ['eyJhbGciOi', 'hvs.'];
const patience = { timeout: 90_000, interval: 250 };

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
    const { store, raft } = await switchToLogin(scene, 3, '45s', '70s');
    const root = store.at('arc-0');
    const since = raft.history.length - 1;
    const nthLogin = (count: number) => waitUntil(`login ${count}`, patience, () => logins(scene)[count - 1]);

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
  const { store, raft } = await switchToLogin(scene, 3, '20s');
  const since = raft.history.length - 1;
  const leader = await store.leader();
  await store.stopWriting();
  for (const pod of ids(3).filter((each) => each !== leader)) await store.seal(pod);
  await raft.conditionIs('QuorumHealthy', { status: 'False', message: /sealed/i });
  const before = logins(scene).length;
  const expiry = Date.now() + 20_000;
  await waitUntil('the token to expire', patience, () => Date.now() > expiry);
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
async function switchToLogin(scene: Scene, replicas: number, ttl = '15m', maxTtl = '1h') {
  const healthy = await scene.healthy(replicas);
  const [store, raft] = [asVault(healthy.store), healthy.raft];
  const { namespace, suite } = scene;
  scene.keepSecret(...prefixes);
  const [cli, connection] = await Promise.all([vaultCli(store), apiServerConnection(scene)]);
  const adapted = (script: string) =>
    cli +
    script
      .replaceAll('-n vault', `-n ${namespace}`)
      .replace('raft vault', 'raft arc')
      .replace('namespaces=vault', `namespaces=${namespace}`)
      .replace('raftcluster.dev/vault/vault', `raftcluster.dev/${namespace}/arc`)
      .replace('token_ttl=15m token_max_ttl=1h', `token_ttl=${ttl} token_max_ttl=${maxTtl}`)
      .replace('kubernetes_host=https://kubernetes.default.svc', connection);
  raft.changedByOthers();
  for (const step of loginSections) await followPage(suite.bed, page, step, adapted);
  await waitUntil('the new spec', patience, () => raft.latest?.metadata.generation === 2);
  await raft.settledAs({ voters: ids(replicas) }, store);
  return { store, raft };
}

/** Shell lines that make `vault` an administrator's CLI. */
async function vaultCli(store: VaultStore): Promise<string> {
  const binary = await findVault(vaultVersion ?? '', console.error);
  const { auth } = await store.at('arc-0').call<{ auth: { client_token: string } }>('POST', 'auth/token/create', {});
  const address = `http://${store.running[0]?.address}:${VAULT_PORTS.api}`;
  return `vault() { VAULT_ADDR=${address} VAULT_TOKEN=${auth.client_token} '${binary}' "$@"; }\n`;
}

/** What Vault reads from its ServiceAccount volume on a real node, with the binding that the chart creates. */
async function apiServerConnection({ suite, namespace }: Scene): Promise<string> {
  const binding = ['--clusterrole=system:auth-delegator', `--serviceaccount=${namespace}:vault`];
  await suite.kubectl(['create', 'serviceaccount', 'vault', '-n', namespace]);
  await suite.kubectl(['create', 'clusterrolebinding', `${namespace}-vault`, ...binding]);
  const reviewer = (await suite.kubectl(['create', 'token', 'vault', '-n', namespace])).trim();
  const { server, ca } = suite.bed.controlPlane.access;
  return `kubernetes_host=${server} kubernetes_ca_cert='${ca}' token_reviewer_jwt=${reviewer}`;
}

function logins(scene: Scene) {
  return scene.requests.filter(({ path }) => path.endsWith('/login'));
}

function readyReasons(raft: RaftCluster, since: number): readonly string[] {
  const conditions = raft.history.slice(since).flatMap(({ object }) => object.status?.conditions ?? []);
  return [...new Set(conditions.filter(({ type }) => type === 'Ready').map(({ reason }) => reason))];
}
