import type { Member, RaftRole, View } from '../../membership/model/evidence.ts';
import { checkMembers } from '../check-members.ts';
import { InvalidResponse } from '../invalid-answer.ts';
import { parseLastContact } from '../last-contact.ts';
import type { StartedStatistics } from './answers.ts';

/** What a Weaviate node says of itself and the cluster. Throws `InvalidResponse` where it contradicts itself. */
export function toView({ name, leaderId, raftSchema }: StartedStatistics): View {
  const configuration = raftSchema.latestConfiguration.map(toMember);
  // A node that has yet to join lists nobody.
  if (configuration.length > 0) checkMembers(configuration, 'raft.latestConfiguration');
  return {
    memberId: name,
    name,
    // No answer of Weaviate tells one cluster from another.
    clusterName: '',
    role: roleOf(raftSchema),
    leaderId: leaderId === '' ? null : leaderId,
    term: raftSchema.term,
    lastLogTerm: raftSchema.lastLogTerm,
    lastLogIndex: raftSchema.lastLogIndex,
    commitIndex: raftSchema.commitIndex,
    configuration,
    leaderContact: parseLastContact(raftSchema.lastContact, 'raft.lastContact'),
    confirmed: false,
    forwarded: false,
    // It shows nobody whom it hears: the public API asks every member anew, and fails when one is dead.
    records: new Map(),
  };
}

const suffrages = ['Voter', 'Nonvoter', 'Staging'] as const;

function toMember({ id, address, suffrage }: StartedStatistics['raftSchema']['latestConfiguration'][number]): Member {
  return { id, name: id, suffrage: suffrages[suffrage], address };
}

/** Raft is asked for its state first and for the last contact last: where they differ, leadership changed meanwhile. */
function roleOf({ state, lastContact }: StartedStatistics['raftSchema']): RaftRole {
  if ((state === 'Leader') !== (lastContact === '0'))
    throw new InvalidResponse('raft: state and lastContact disagree on the role');
  return state;
}
