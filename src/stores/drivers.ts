import type { StoreType } from '../api/stores.ts';
import { createArcDriver } from './arc/arc-driver.ts';
import type { StoreDriver } from './driver.ts';
import { createEtcdDriver } from './etcd/etcd-driver.ts';
import { createOpenBaoDriver } from './openbao/openbao-driver.ts';
import { createRqliteDriver } from './rqlite/rqlite-driver.ts';
import { createWeaviateDriver } from './weaviate/weaviate-driver.ts';

export type Drivers = Readonly<Record<StoreType, StoreDriver>>;

/** The driver for each row of `api/stores.ts`. */
export const drivers: Drivers = {
  Arc: createArcDriver(),
  Etcd: createEtcdDriver(),
  Rqlite: createRqliteDriver(),
  OpenBao: createOpenBaoDriver(),
  Weaviate: createWeaviateDriver(),
};
