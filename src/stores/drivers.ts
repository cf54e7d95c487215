import type { StoreType } from '../api/stores.ts';
import { createArcDriver } from './arc/driver.ts';
import type { StoreDriver } from './common/driver.ts';
import { createEtcdDriver } from './etcd/driver.ts';
import { etcdStartup, runsEtcd } from './etcd/startup.ts';
import { createNatsDriver } from './nats/driver.ts';
import { createOpenBaoDriver } from './openbao/driver.ts';
import { createRqliteDriver } from './rqlite/driver.ts';
import { createVaultDriver } from './vault/driver.ts';
import { createWeaviateDriver } from './weaviate/driver.ts';

export { readOnlySubjects } from './nats/client.ts';

export type Drivers = Readonly<Record<StoreType, StoreDriver>>;

/** The driver for each row of `api/stores.ts`. */
export const drivers: Drivers = {
  Arc: createArcDriver(),
  Etcd: createEtcdDriver(),
  Rqlite: createRqliteDriver(),
  OpenBao: createOpenBaoDriver(),
  Vault: createVaultDriver(),
  Weaviate: createWeaviateDriver(),
  Nats: createNatsDriver(),
};

/** For stores that can be recognised in a pod template: whether a container runs the store, and how it starts. */
export const containerReaders = [{ runsStore: runsEtcd, startupOf: etcdStartup }] as const;
