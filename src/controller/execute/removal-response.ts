import type { RemovalAnswer } from '../../membership/model/evidence.ts';

/** The response to a removal, as the status and the log show it. */
export function describeResponse(response: RemovalAnswer): string {
  switch (response.kind) {
    case 'removed':
      return 'removed';
    case 'absent':
      return 'member not found';
    case 'notClustered':
      return 'the node is not part of a cluster';
    case 'notLeader':
      return 'the node is no longer the leader';
    case 'unauthorized':
      return 'the credentials were rejected';
    case 'forbidden':
      return 'the credentials lack permission to remove members';
    case 'unsupported':
      return 'this version of the store has no endpoint to remove members';
    case 'rejected':
      return `rejected: ${response.message}`;
    case 'unknown':
      return `outcome unknown: ${response.message}`;
    case 'notSent':
      return response.why === 'tooLate'
        ? 'not sent: the confirming reads expired, or this replica lost its Lease'
        : 'not sent: no idle connection to the leader was open';
  }
}
