import { z } from 'zod';

import type { ReadResult } from '../../membership/model/evidence.ts';
import type { AdminNode } from '../common/driver.ts';
import { failed } from '../common/errors.ts';
import { query } from './client.ts';

/** `GET /v1/sys/seal-status`, which needs no token and works on a sealed node. */
const sealStatusSchema = z.object({
  storage_type: z.string().regex(/^\w{1,32}$/),
  /** Vault reports this only if Raft holds its HA lock. */
  removed_from_cluster: z.boolean().optional(),
});

/** The `checkStorage` of a driver. `store` is the name for messages. */
export function storageCheck(store: string) {
  return async (node: AdminNode): Promise<ReadResult | undefined> => {
    const call = { path: 'sys/seal-status', isPublic: true };
    const { parsed } = (await query(node, call, sealStatusSchema).catch(() => undefined)) ?? {};
    if (parsed === undefined || parsed.storage_type === 'raft') return undefined;
    const storage = `its storage type is ${parsed.storage_type}`;
    return parsed.removed_from_cluster === undefined
      ? { kind: 'notClustered', message: `${store} does not use Raft storage: ${storage}`, usesRaft: false }
      : failed(
          'unsupported',
          `Raft as ha_storage is not supported. ${store} does not keep its data in Raft: ${storage}`,
        );
  };
}
