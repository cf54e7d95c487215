import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { VAULT_PORTS } from '../../testbed/vault-cluster.ts';
import type { StoreKind } from './raft-cluster.ts';
import type { Scenario } from './scenario.ts';
import { operatorToken } from './vault-store.ts';

export const arcKind: StoreKind = { type: 'Arc', admin: {} };
/** Through the front, which writes down what is asked. */
const etcdKind: StoreKind = { type: 'Etcd', admin: { port: ETCD_PORTS.front } };
const weaviateKind: StoreKind = { type: 'Weaviate', admin: {} };
const vaultKind: StoreKind = {
  type: 'Vault',
  admin: { port: VAULT_PORTS.front, tokenSecretRef: { name: operatorToken.secret } },
};
const playedKinds = {
  rqlite: { type: 'Rqlite', admin: {} },
  openbao: { type: 'OpenBao', admin: {} },
} as const satisfies Readonly<Record<string, StoreKind>>;

/** Of the store that a scenario is played on. */
export function kindOf({ played, isWeaviate = false, isVault = false, etcd }: Scenario): StoreKind {
  if (played) return playedKinds[played];
  if (isWeaviate) return weaviateKind;
  if (isVault) return vaultKind;
  return etcd ? etcdKind : arcKind;
}
