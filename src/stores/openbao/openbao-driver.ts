import type { ReadResult } from '../../membership/model/evidence.ts';
import { createDriver } from '../create-driver.ts';
import type { AdminNode, StoreDriver } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { Refused } from '../refused.ts';
import { health } from '../vault-api/answers.ts';
import { ask } from '../vault-api/ask.ts';
import { classifyRefusal, inCluster } from '../vault-api/classify-read.ts';
import { login } from '../vault-api/login.ts';
import { describe } from '../vault-api/refusal.ts';
import { removalApi } from '../vault-api/removal.ts';
import { readView } from './read-view.ts';

/** OpenBao from 2.5 on, whose standbys answer for themselves. */
export function createOpenBaoDriver(): StoreDriver {
  return createDriver('OpenBao', { ...removalApi, read, login });
}

async function read(node: AdminNode, closely = false): Promise<ReadResult> {
  let clusterName: string | undefined;
  try {
    // 429 is a standby.
    const { answer: cluster } = await ask(node, { path: 'sys/health' }, health, [200, 429]);
    clusterName = cluster.cluster_id;
    return { kind: 'view', view: await readView(node, cluster, closely) };
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    const { answer } = error;
    // A standby redirects what only the active node can answer, including any request with a token that it does not know.
    const result =
      answer.status === 307
        ? failed('unauthorized', `${describe(answer, node)}. ${redirected}`)
        : classifyRefusal(answer, node, 'OpenBao');
    return inCluster(result, clusterName);
  }
}

const redirected =
  'The standby redirected the request. Check that the token is valid and disable_standby_reads is off. For Vault, set ' +
  'spec.store.type to Vault';
