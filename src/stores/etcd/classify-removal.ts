import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { HttpAnswer } from '../../ports/http.ts';
import { describeFailure } from '../describe-failure.ts';
import type { AdminNode } from '../driver.ts';
import { decodeMembers, decodeRefusal } from './answers.ts';
import { describe, meaningOf } from './refusal.ts';

/**
 * What the answer to a removal of `memberId` means. Only a refusal that etcd is known to give before it proposes anything
 * counts as one. All others are an unknown outcome: `server stopped` comes after a removal that was done, and what was
 * proposed without a quorum takes effect when the members return.
 */
export function classifyRemoval(answer: HttpAnswer, memberId: string, node: AdminNode): RemovalResponse {
  if (answer.status === 200) return classifySuccess(answer, memberId);
  const message = describe(answer, node);
  const refusal = decodeRefusal(answer.body);
  const known = refusal && refusals[refusal.message];
  if (known !== undefined) return known === 'rejected' ? { kind: known, message } : { kind: known };
  const meaning = meaningOf(answer);
  switch (meaning) {
    case 'unauthorized':
    case 'forbidden':
      return { kind: meaning };
    case 'noGateway':
      return { kind: 'unsupported' };
    // The id is no number to it: a defect of ours.
    case 'invalidArgument':
      return { kind: 'rejected', message };
    case 'brokenGateway':
    case 'unavailable':
    case 'timeout':
    case 'other':
      return { kind: 'unknown', message };
  }
}

const refusals: Readonly<Record<string, 'absent' | 'notLeader' | 'rejected'>> = {
  // It says the same to a request whose field is misspelt: that ours is not shows in every removal that succeeds.
  'etcdserver: member not found': 'absent',
  'etcdserver: no leader': 'notLeader',
  'etcdserver: rpc not supported for learner': 'notLeader',
  // Its own guards, before anything is proposed: the member is connected, and without it too few others would be.
  'etcdserver: unhealthy cluster': 'rejected',
  'etcdserver: re-configuration failed due to not enough started members': 'rejected',
};

/** It shows the members that remain. */
function classifySuccess({ body }: HttpAnswer, memberId: string): RemovalResponse {
  try {
    const { members } = decodeMembers(body);
    if (members.every(({ ID }) => ID !== memberId)) return { kind: 'removed' };
    return { kind: 'unknown', message: 'HTTP 200, but the response still lists the member' };
  } catch (error) {
    return { kind: 'unknown', message: `HTTP 200: ${describeFailure(error)}` };
  }
}
