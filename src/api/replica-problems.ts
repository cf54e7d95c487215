import { someOf } from './text.ts';

/** The values of `status.members[].replicaProblem` that a member reports itself. */
export type ReplicaProblem = 'NotCurrent' | 'StorageFull' | 'StreamOffline';

/** The value for a member that lacks messages of another's copy. Its streams are available. */
export const messagesMissing = 'MessagesMissing';

export const copiesRunbook = 'docs/runbooks/replicas-behind.md#copies-differ';

interface Member {
  readonly id: string;
  readonly name?: string | undefined;
  readonly replicaProblem?: string | undefined;
}

const texts: Readonly<Record<ReplicaProblem, readonly [state: string, action: string]>> = {
  StorageFull: [
    'Over a storage limit',
    'Raise max_file_store or max_memory_store (2.15 needs only a reload), or free some space.',
  ],
  StreamOffline: [
    'Too old for the settings of a stream, which stays offline',
    'Return to the newer version. Their logs name the stream after "Detected unsupported".',
  ],
  NotCurrent: ['Not current in all their streams', 'Their /healthz and their logs give the cause.'],
};

export function mayBeUnavailable(problem: string | undefined): boolean {
  return problem !== undefined && problem !== messagesMissing;
}

/** Whether a member with this problem is known to refuse writes. Such a problem does not pass by itself. */
export function refusesWrites(problem: string | undefined): problem is 'StorageFull' | 'StreamOffline' {
  return problem === 'StorageFull' || problem === 'StreamOffline';
}

/** Names the members whose streams have a problem although the meta group is healthy. Undefined if there are none. */
export function describeReplicaProblems(members: readonly Member[]): string | undefined {
  const short = members.filter(({ replicaProblem }) => replicaProblem === messagesMissing);
  const unavailable = describeUnavailable(members);
  if (short.length === 0) return unavailable;
  const missing = `Copies of a stream differ. Messages are missing on ${namesOf(short)} (${copiesRunbook}).`;
  return unavailable === undefined ? missing : `${unavailable} ${missing}`;
}

/** The same for those whose streams may be down. */
export function describeUnavailable(members: readonly Member[]): string | undefined {
  const affected = members.filter(({ replicaProblem }) => mayBeUnavailable(replicaProblem));
  if (affected.length === 0) return undefined;
  // A newer operator may have written a value that this version does not know.
  const kindOf = ({ replicaProblem }: Member) => (refusesWrites(replicaProblem) ? replicaProblem : 'NotCurrent');
  const sentences = Object.entries(texts).flatMap(([problem, [state, action]]) => {
    const own = affected.filter((member) => kindOf(member) === problem);
    return own.length > 0 ? `${state}: ${namesOf(own)}. ${action}` : [];
  });
  const isRefusing = affected.some(({ replicaProblem }) => refusesWrites(replicaProblem));
  return [isRefusing ? 'Streams refuse writes.' : 'Streams may be unavailable.', ...sentences].join(' ');
}

function namesOf(members: readonly Member[]): string {
  return someOf(members.map(({ id, name = id }) => name).toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1)));
}
