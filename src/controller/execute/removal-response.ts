import type { RemovalAnswer } from '../../membership/model/evidence.ts';

/** What a removal brought, in words for a status and a log. */
export function describeResponse(response: RemovalAnswer): string {
  switch (response.kind) {
    case 'removed':
      return 'removed';
    case 'absent':
      return 'the store has no such member any more';
    case 'notClustered':
      return 'the node that was asked takes part in no cluster';
    case 'notLeader':
      return 'the node that was asked is not the leader any more';
    case 'unauthorized':
      return 'the credentials were not accepted';
    case 'forbidden':
      return 'the credentials may not remove members';
    case 'unsupported':
      return 'this version of the store has no endpoint to remove members';
    case 'rejected':
      return `rejected: ${response.message}`;
    case 'unknown':
      return `outcome unknown: ${response.message}`;
    case 'notSent':
      return response.why === 'tooLate'
        ? 'not sent: the facts grew too old, or this replica may not act any more'
        : 'not sent: no connection to the leader was open and idle';
  }
}
