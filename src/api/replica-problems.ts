import { someOf } from './text.ts';

/** The values of `status.members[].replicaProblem` that this version writes. */
export type ReplicaProblem = 'NotCurrent' | 'StorageFull' | 'StreamOffline';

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

/** Whether a member with this problem is known to refuse writes. Such a problem does not pass by itself. */
export function refusesWrites(problem: string | undefined): problem is 'StorageFull' | 'StreamOffline' {
  return problem === 'StorageFull' || problem === 'StreamOffline';
}

/** Names the members whose streams may be down although the meta group is healthy. Undefined if there are none. */
export function describeReplicaProblems(members: readonly Member[]): string | undefined {
  const affected = members.filter(({ replicaProblem }) => replicaProblem !== undefined);
  if (affected.length === 0) return undefined;
  // A newer operator may have written a value that this version does not know.
  const kindOf = ({ replicaProblem }: Member) => (refusesWrites(replicaProblem) ? replicaProblem : 'NotCurrent');
  const sentences = Object.entries(texts).flatMap(([problem, [state, action]]) => {
    const names = affected.filter((member) => kindOf(member) === problem).map(({ id, name = id }) => name);
    const sorted = names.toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1));
    return names.length > 0 ? `${state}: ${someOf(sorted)}. ${action}` : [];
  });
  const isRefusing = affected.some(({ replicaProblem }) => refusesWrites(replicaProblem));
  return [isRefusing ? 'Streams refuse writes.' : 'Streams may be unavailable.', ...sentences].join(' ');
}
