import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpAnswer } from '../../ports/http.ts';
import { createDriver } from '../create-driver.ts';
import type { AdminNode, StoreDriver } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { Refused } from '../refused.ts';
import { health } from '../vault-api/answers.ts';
import { ask } from '../vault-api/ask.ts';
import { classifyRefusal, inCluster } from '../vault-api/classify-read.ts';
import { login } from '../vault-api/login.ts';
import { noActiveNode, ownReasonOf } from '../vault-api/refusal.ts';
import { removalApi } from '../vault-api/removal.ts';
import { readActive } from './read-active.ts';
import { readStandby } from './read-standby.ts';

/** Vault with integrated storage. Only its active node shows a configuration, so a standby's is inferred. */
export function createVaultDriver(): StoreDriver {
  return createDriver('Vault', { ...removalApi, read, login });
}

async function read(node: AdminNode, closely = false): Promise<ReadResult> {
  let clusterName: string | undefined;
  try {
    const { answer, nodeId, status } = await ask(node, { path: 'sys/health', isPublic: true }, health, [200, 429]);
    clusterName = answer.cluster_id;
    const common = {
      clusterName,
      ...(answer.version !== undefined && { version: answer.version }),
      // Vault reports no term.
      term: 0n,
      lastLogTerm: null,
      forwarded: false,
    };
    if (status === 200) return { kind: 'view', view: { ...common, ...(await readActive(node, closely)) } };
    const standby = await readStandby(node, nodeId);
    return 'failure' in standby ? standby : { kind: 'view', view: { ...common, ...standby } };
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return inCluster(classify(error.answer, node), clusterName);
  }
}

function classify(answer: HttpAnswer, node: AdminNode): ReadResult {
  // After 474 a standby keeps naming its last leader, dead or not. 307 is what it says when forwarding fails.
  if (answer.status === 474 || answer.status === 307 || ownReasonOf(answer) === noActiveNode)
    return failed('leaderless', 'The standby has no connection to an active node');
  switch (answer.status) {
    case 472:
    case 473:
      return failed('unsupported', 'Performance standbys and DR secondaries of Vault Enterprise are not supported');
    case 530:
      return failed('removed', 'Vault reports that this node was removed. It cannot be unsealed on its current data');
    default:
      return classifyRefusal(answer, node, 'Vault');
  }
}
