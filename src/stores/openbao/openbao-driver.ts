import type { ReadResult, RemovalAnswer } from '../../membership/model/evidence.ts';
import { describeFailure } from '../describe-failure.ts';
import type { AdminNode, RemovalPermission, StoreDriver } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { isSendable, unsendable } from '../sendable-token.ts';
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
  return {
    traits: {
      // Its sign of life is a judgement, not a stamp.
      heartbeatInterval: null,
      // A leader gives up within its lease, 2.5 s, or commits. One that is frozen meanwhile may do so later.
      longestAct: 15_000,
      leavesRecords: false,
      // It runs on its old data without a vote, and nobody takes it in.
      rejoins: false,
      removalRight: `the capability update on ${removal} in OpenBao`,
    },
    port: 8200,
    read,
    mayRemove,
    remove,
  };
}

async function read(node: AdminNode, closely = false): Promise<ReadResult> {
  if (!isSendable(node.token)) return failed('unauthorized', unsendable);
  try {
    return { kind: 'view', view: await readView(node, closely) };
  } catch (error) {
    return classifyFailure(error, node);
  }
}

async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  if (!isSendable(node.token)) return { kind: 'unauthorized' };
  try {
    const question = { method: 'POST', path: 'sys/capabilities-self', body: { paths: [removal] } } as const;
    const { answer } = await ask(node, question, capabilities);
    const isAllowed = answer.capabilities.some((capability) => capability === 'update' || capability === 'root');
    return { kind: isAllowed ? 'allowed' : 'forbidden' };
  } catch (error) {
    if (!(error instanceof Refused)) return { kind: 'unknown', message: describeFailure(error) };
    // One that may not ask this may remove members all the same.
    return isUnknownToken(error.answer)
      ? { kind: 'unauthorized' }
      : { kind: 'unknown', message: describe(error.answer, node) };
  }
}

async function remove(node: AdminNode, memberId: string, mayStillSend: () => boolean): Promise<RemovalAnswer> {
  // Go reads half a surrogate pair as another character, and so as another id.
  if (memberId === '' || !memberId.isWellFormed())
    return { kind: 'rejected', message: 'not sent: this is no id of an OpenBao node' };
  if (!isSendable(node.token)) return { kind: 'unauthorized' };
  try {
    const request = toRequest(node, { method: 'POST', path: removal, body: { server_id: memberId } });
    const answer = await node.http.sendNow(request, mayStillSend);
    if ('notSent' in answer) return { kind: 'notSent', why: answer.notSent };
    return classifyRemoval(answer, node);
  } catch (error) {
    // The connection was open, so any part of the request may have arrived, whatever the error's code.
    return { kind: 'unknown', message: describeFailure(error) };
  }
}
