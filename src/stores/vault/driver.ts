import { createDriver } from '../common/driver.ts';
import type { StoreDriver } from '../common/driver.ts';
import { recheckWith } from '../common/recheck.ts';
import { login, removalApi } from '../vault-api/driver.ts';
import { read, readDigests } from './read.ts';

/** Vault with integrated storage. Only its active node shows a configuration, so a standby's is inferred. */
export function createVaultDriver(): StoreDriver {
  return createDriver('Vault', { ...removalApi, read, recheck: recheckWith(readDigests), login });
}
