import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { describeError } from '../describe-failure.ts';
import type { AdminNode } from '../driver.ts';
import { decodeError, decodeMembers } from './answers.ts';
import { describeResponse, errorKindOf } from './refusal.ts';

/**
 * What the answer to a removal of `memberId` means. Only a refusal that etcd is known to give before it proposes anything
 * counts as one. All others are an unknown outcome: `server stopped` comes after a removal that was done, and what was
 * proposed without a quorum takes effect when the members return.
 */
export function classifyRemoval(response: HttpResponse, memberId: string, node: AdminNode): RemovalResponse {
  if (response.status === 200) return classifySuccess(response, memberId);
  const message = describeResponse(response, node);
  const error = decodeError(response.body);
  const known = error && removalErrors[error.message];
  if (known !== undefined) return known === 'rejected' ? { kind: known, message } : { kind: known };
  const kind = errorKindOf(response);
  switch (kind) {
    case 'unauthorized':
    case 'forbidden':
      return { kind };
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

const removalErrors: Readonly<Record<string, 'absent' | 'notLeader' | 'rejected'>> = {
  // It says the same to a request whose field is misspelt: that ours is not shows in every removal that succeeds.
  'etcdserver: member not found': 'absent',
  'etcdserver: no leader': 'notLeader',
  'etcdserver: rpc not supported for learner': 'notLeader',
  // Its own guards, before anything is proposed: the member is connected, and without it too few others would be.
  'etcdserver: unhealthy cluster': 'rejected',
  'etcdserver: re-configuration failed due to not enough started members': 'rejected',
};

/** It shows the members that remain. */
function classifySuccess({ body }: HttpResponse, memberId: string): RemovalResponse {
  try {
    const { members } = decodeMembers(body);
    if (members.every(({ ID }) => ID !== memberId)) return { kind: 'removed' };
    return { kind: 'unknown', message: 'HTTP 200, but the response still lists the member' };
  } catch (error) {
    return { kind: 'unknown', message: `HTTP 200: ${describeError(error)}` };
  }
}
