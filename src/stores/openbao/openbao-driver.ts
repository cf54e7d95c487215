import type { ReadResult } from '../../membership/model/evidence.ts';
import { createDriver } from '../create-driver.ts';
import type { AdminNode, RemovalPermission, StoreDriver } from '../driver.ts';
import { capabilities } from './answers.ts';
import { ask, toRequest } from './ask.ts';
import { classifyFailure } from './classify-read.ts';
import { classifyRemoval } from './classify-removal.ts';
import { readView } from './read-view.ts';
import { describe, isUnknownToken } from './refusal.ts';
import { Refused } from '../refused.ts';

const removal = 'sys/storage/raft/remove-peer';

/** OpenBao from 2.5 on, whose standbys answer for themselves. */
export function createOpenBaoDriver(): StoreDriver {
  return createDriver('OpenBao', {
    traits: {
      // Its sign of life is a judgement, not a stamp.
      heartbeatInterval: null,
      // A leader gives up within its lease, 2.5 s, or commits. One that is frozen meanwhile may do so later.
      longestAct: 15_000,
      leavesRecords: false,
    },
    read,
    mayRemove,
    removal: (node, id) => toRequest(node, { method: 'POST', path: removal, body: { server_id: id } }),
    classifyRemoval: (answer, _, node) => classifyRemoval(answer, node),
  });
}

async function read(node: AdminNode, closely = false): Promise<ReadResult> {
  try {
    return { kind: 'view', view: await readView(node, closely) };
  } catch (error) {
    return classifyFailure(error, node);
  }
}

async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  try {
    const question = { method: 'POST', path: 'sys/capabilities-self', body: { paths: [removal] } } as const;
    const { answer } = await ask(node, question, capabilities);
    const isAllowed = answer.capabilities.some((capability) => capability === 'update' || capability === 'root');
    return { kind: isAllowed ? 'allowed' : 'forbidden' };
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    // One that may not ask this may remove members all the same.
    return isUnknownToken(error.answer)
      ? { kind: 'unauthorized' }
      : { kind: 'unknown', message: describe(error.answer, node) };
  }
}
