import { createDriver } from '../common/driver.ts';
import type { StoreDriver } from '../common/driver.ts';
import { recheckWith } from '../common/recheck.ts';
import { login, removalApi } from '../vault-api/driver.ts';
import { storageCheck } from '../vault-api/storage.ts';
import { read, readDigests } from './read.ts';

/** Vault with integrated storage. Only its active node shows a configuration, so a standby's is inferred. */
export function createVaultDriver(): StoreDriver {
  const recheck = recheckWith(readDigests);
  return createDriver('Vault', { ...removalApi, read, recheck, login, checkStorage: storageCheck('Vault') });
}
