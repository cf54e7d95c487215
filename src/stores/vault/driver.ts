import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { createDriver } from '../common/driver.ts';
import type { AdminNode, StoreDriver } from '../common/driver.ts';
import { failed, StatusError } from '../common/errors.ts';
import { apiErrorOf, healthSchema, noActiveNode, query } from '../vault-api/client.ts';
import { classifyReadFailure, withClusterName } from '../vault-api/read.ts';
import { login, removalApi } from '../vault-api/driver.ts';
import { readActive, readStandby } from './read.ts';

/** Vault with integrated storage. Only its active node shows a configuration, so a standby's is inferred. */
export function createVaultDriver(): StoreDriver {
  return createDriver('Vault', { ...removalApi, read, login });
}

async function read(node: AdminNode, withLiveness = false): Promise<ReadResult> {
  let clusterName: string | undefined;
  try {
    const {
      parsed: response,
      nodeId,
      status,
    } = await query(node, { path: 'sys/health', isPublic: true }, healthSchema, [200, 429]);
    clusterName = response.cluster_id;
    const common = {
      clusterName,
      ...(response.version !== undefined && { version: response.version }),
      // Vault reports no term.
      term: 0n,
      lastLogTerm: null,
      forwarded: false,
    };
    if (status === 200) return { kind: 'view', view: { ...common, ...(await readActive(node, withLiveness)) } };
    const standby = await readStandby(node, nodeId);
    return 'failure' in standby ? standby : { kind: 'view', view: { ...common, ...standby } };
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return withClusterName(classifyFailure(error.response, node), clusterName);
  }
}

function classifyFailure(response: HttpResponse, node: AdminNode): ReadResult {
  // With 474, a standby keeps naming its last leader even if that is dead. It returns 307 when forwarding fails.
  if (response.status === 474 || response.status === 307 || apiErrorOf(response) === noActiveNode)
    return failed('leaderless', 'The standby has no connection to an active node');
  switch (response.status) {
    case 472:
    case 473:
      return failed('unsupported', 'Performance standbys and DR secondaries of Vault Enterprise are not supported');
    case 530:
      return failed('removed', 'Vault reports that this node was removed. It cannot be unsealed on its current data');
    default:
      return classifyReadFailure(response, node, 'Vault');
  }
}
