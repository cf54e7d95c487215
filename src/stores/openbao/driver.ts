import type { ReadResult } from '../../membership/model/evidence.ts';
import { createDriver } from '../common/driver.ts';
import type { AdminNode, StoreDriver } from '../common/driver.ts';
import { failed, StatusError } from '../common/errors.ts';
import { describeResponse, healthSchema, query } from '../vault-api/client.ts';
import { classifyReadFailure, withClusterName } from '../vault-api/read.ts';
import { login, removalApi } from '../vault-api/driver.ts';
import { readView } from './read.ts';

/** Supports OpenBao from 2.5, where standbys serve reads themselves. */
export function createOpenBaoDriver(): StoreDriver {
  return createDriver('OpenBao', { ...removalApi, read, login });
}

async function read(node: AdminNode, withLiveness = false): Promise<ReadResult> {
  let clusterName: string | undefined;
  try {
    // 429 is a standby.
    const { parsed: cluster } = await query(node, { path: 'sys/health' }, healthSchema, [200, 429]);
    clusterName = cluster.cluster_id;
    return { kind: 'view', view: await readView(node, cluster, withLiveness) };
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    const { response } = error;
    // A standby redirects requests that only the active node can serve, including any with an unknown token.
    const result =
      response.status === 307
        ? failed('unauthorized', `${describeResponse(response, node)}. ${redirectAdvice}`)
        : classifyReadFailure(response, node, 'OpenBao');
    return withClusterName(result, clusterName);
  }
}

const redirectAdvice =
  'The standby redirected the request. Check that the token is valid and disable_standby_reads is off. For Vault, set ' +
  'spec.store.type to Vault';
