import { blocksOf } from '../documents/pages.ts';
import type { VaultNode } from './vault-node.ts';

export interface VaultKeys {
  readonly rootToken: string;
  readonly unsealKey: string;
}

/** Milliseconds. A joining node unseals in the background. A second key meanwhile unseals it twice, and it then ignores step-downs. */
const JOIN_TIME = 20_000;

/** Initializes a new cluster with one unseal key. */
export async function initializeVault(node: VaultNode): Promise<VaultKeys> {
  const shares = { secret_shares: 1, secret_threshold: 1 };
  const { root_token, keys } = await node.call<{ root_token: string; keys: [string] }>('POST', 'sys/init', shares);
  return { rootToken: root_token, unsealKey: keys[0] };
}

/** Sends the key, and returns the wall time at which this process may be sent it again. */
export async function unsealVault(node: VaultNode, key: string): Promise<number> {
  const { sealed } = await node.call<{ sealed: boolean }>('POST', 'sys/unseal', { key });
  return sealed ? Date.now() + JOIN_TIME : Infinity;
}

/** Mounts `secret`, and creates the operator's token with the policy of the store page. An attempt that failed can be repeated. */
export async function configureVault(root: VaultNode, { id, policy }: { id: string; policy: string }): Promise<void> {
  const rules = blocksOf('docs/stores/vault.md').find(({ text }) => text.startsWith('path "sys/'));
  await root.call('POST', 'sys/storage/raft/autopilot/configuration', { server_stabilization_time: '1s' });
  const mounts = await root.call<{ data: object }>('GET', 'sys/mounts');
  if (!('secret/' in mounts.data)) await root.call('POST', 'sys/mounts/secret', { type: 'kv' });
  await root.call('POST', `sys/policies/acl/${policy}`, { policy: rules?.text });
  await root.call('POST', 'auth/token/create-orphan', { id, policies: [policy], period: '24h' });
}
