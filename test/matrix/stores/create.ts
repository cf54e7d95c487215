import { buildNats } from '../../testbed/build/nats.ts';
import { findVault } from '../../testbed/build/vault.ts';
import { VAULT_IMAGE } from '../../testbed/vault-cluster.ts';
import type { Site } from '../../twins/stores/store.ts';
import { Arc } from './arc.ts';
import { Etcd } from './etcd.ts';
import { Nats, OLD_NATS } from './nats.ts';
import type { MatrixStore, StoreName, StoreOptions } from './store.ts';
import { Vault } from './vault.ts';

const STORES = { etcd: Etcd, vault: Vault, nats: Nats, arc: Arc };

/** The images that the twin runs do not have. */
export const EXTRA_IMAGES = {
  [VAULT_IMAGE]: () => findVault('2.0.1', console.error),
  [OLD_NATS.image]: () => buildNats(OLD_NATS.version, console.error),
};

export function createStore(name: StoreName, site: Site, options: StoreOptions): MatrixStore {
  return new STORES[name](site, options);
}
