import type { Member, RaftRole, View } from '../../membership/model/evidence.ts';
import { checkMembers } from '../check-members.ts';
import { InvalidAnswer } from '../invalid-answer.ts';
import { parseLastContact } from '../last-contact.ts';
import type { StatisticsAnswer } from './answers.ts';

/** What a Weaviate node says of itself and the cluster. Throws `InvalidAnswer` where it contradicts itself. */
export function toView({ name, leaderId, raft }: StatisticsAnswer): View {
  const configuration = raft.latestConfiguration.map(toMember);
  // A node that has yet to join lists nobody.
  if (configuration.length > 0) checkMembers(configuration, 'raft.latestConfiguration');
  return {
    memberId: name,
    name,
    // No answer of Weaviate tells one cluster from another.
    clusterName: '',
    role: roleOf(raft),
    leaderId: leaderId === '' ? null : leaderId,
    term: raft.term,
    lastLogTerm: raft.lastLogTerm,
    lastLogIndex: raft.lastLogIndex,
    commitIndex: raft.commitIndex,
    configuration,
    leaderContact: parseLastContact(raft.lastContact, 'raft.lastContact'),
    confirmed: false,
    forwarded: false,
    // It shows nobody whom it hears: the public API asks every member anew, and fails when one is dead.
    records: new Map(),
  };
}

const suffrages = ['Voter', 'Nonvoter', 'Staging'] as const;

function toMember({ id, address, suffrage }: StatisticsAnswer['raft']['latestConfiguration'][number]): Member {
  return { id, name: id, suffrage: suffrages[suffrage], address };
}

/** Raft is asked for its state first and for the last contact last: where they differ, leadership changed meanwhile. */
function roleOf({ state, lastContact }: StatisticsAnswer['raft']): RaftRole {
  if ((state === 'Leader') !== (lastContact === '0'))
    throw new InvalidAnswer('raft: state and lastContact disagree on the role');
  return state;
}
