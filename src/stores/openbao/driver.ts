import { createDriver } from '../common/driver.ts';
import type { StoreDriver } from '../common/driver.ts';
import { login, removalApi } from '../vault-api/driver.ts';
import { storageCheck } from '../vault-api/storage.ts';
import { read } from './read.ts';

/** Supports OpenBao from 2.5, where standbys serve reads themselves. */
export function createOpenBaoDriver(): StoreDriver {
  return createDriver('OpenBao', { ...removalApi, read, login, checkStorage: storageCheck('OpenBao') });
}
