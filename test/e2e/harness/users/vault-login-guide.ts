import { loginSections } from '../../../documents/page-tests.ts';
import { findVault } from '../../../testbed/build/vault.ts';
import { VAULT_PORTS } from '../../../testbed/vault-cluster.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import { followPage } from './follow-page.ts';
import type { RaftCluster } from '../raft-cluster.ts';
import type { Scene } from '../scene.ts';
import type { VaultStore } from '../stores/vault-store.ts';
import { selectedVersion } from '../run/store-versions.ts';

const page = 'docs/guides/tls-and-auth.md';
/** How every JWT and every service token begins. */
const prefixes = ['eyJhbGciOi', 'hvs.'];

export interface TokenLifetime {
  readonly ttl: string;
  readonly maxTtl: string;
}

/** Runs the commands of the guide that replace the RaftCluster's static token with Kubernetes login. */
export async function followLoginGuide(
  scene: Scene,
  store: VaultStore,
  raft: RaftCluster,
  { ttl, maxTtl }: TokenLifetime = { ttl: '15m', maxTtl: '1h' },
): Promise<void> {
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
  await waitUntil('the new spec', { timeout: 90_000 }, () => raft.latest?.metadata.generation === 2);
}

/** Shell lines that make `vault` an administrator's CLI. */
async function vaultCli(store: VaultStore): Promise<string> {
  const binary = await findVault(selectedVersion('vault') ?? '', console.error);
  const { auth } = await store.at('arc-0').call<{ auth: { client_token: string } }>('POST', 'auth/token/create', {});
  const address = `${store.scheme}://${store.running[0]?.address}:${VAULT_PORTS.api}`;
  return `vault() { VAULT_ADDR=${address} VAULT_SKIP_VERIFY=true VAULT_TOKEN=${auth.client_token} '${binary}' "$@"; }\n`;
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
