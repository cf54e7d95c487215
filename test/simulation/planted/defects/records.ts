import type { Defect } from '../defect.ts';

const record = 'src/membership/state/verify-removal.ts';
const order = 'src/membership/state/target.ts';

/** Defects in how a removal is verified, ordered and recorded. */
export const recordDefects: readonly Defect[] = [
  {
    name: '200 taken as done',
    why: 'Arc reports success where Raft refused: only the configuration proves a removal',
    edits: [
      {
        file: record,
        find: 'if (configuration.some(({ id }) => id === record.member)) return undefined;',
        replace:
          "if (attempt.response !== 'removed' && configuration.some(({ id }) => id === record.member)) return undefined;",
      },
    ],
    likely: '15',
  },
  {
    name: 'record that never ends',
    why: 'a removal that is verified as failed must not block the others',
    edits: [
      {
        file: record,
        find: '!isListed || leader.queriedAt < until',
        replace: '!isListed || leader.queriedAt < Infinity * until',
      },
    ],
    likely: '42',
  },
  {
    name: 'NotRemoved at once',
    why: 'the store may still act on a request without a response',
    edits: [
      {
        file: record,
        find: '!isListed || leader.queriedAt < until',
        replace: '!isListed || leader.queriedAt < Math.min(attempt.sentAt ?? attempt.seenAt, until)',
      },
    ],
    likely: '17a',
  },
  {
    name: 'NotRemoved from a read before the request has expired',
    why: 'only a read after the request has expired shows that it failed',
    edits: [{ file: record, find: 'from + maxRequestLifetime(settings, traits) +', replace: 'from +' }],
    likely: '17a',
  },
  {
    name: 'no wait after a verified removal',
    why: 'a request without a response may still take effect, on a member that rejoins under that ID, or during the next removal',
    edits: [
      {
        file: record,
        find: 'return !attempt.isOver && now.monotonic < until;',
        replace: 'return attempt.isOver && now.monotonic < -until;',
      },
    ],
    likely: '17b',
  },
  {
    name: 'no wait after another process’s record',
    why: 'the previous operator’s request may arrive while the new one sends the next',
    edits: [
      {
        file: record,
        find: 'return !attempt.isOver && now.monotonic < until;',
        replace: 'return !attempt.isOver && attempt.sentAt !== undefined && now.monotonic < until;',
      },
      {
        file: record,
        find: "return removalProgress.kind === 'inFlight' && removalProgress.attempt.sentAt === undefined\n    ? removalProgress.until\n    : 0;",
        replace: 'return 0 * Number(removalProgress.kind.length);',
      },
    ],
    likely: '20c',
  },
  {
    name: 'record of another process ignored',
    why: 'a process that finds a record must wait until any request for it has expired',
    edits: [
      {
        file: record,
        find: "if (!record) return { kind: 'none' };",
        replace: "if (!record || memory.attempt?.startedAt !== record.startedAt) return { kind: 'none' };",
      },
    ],
    likely: '19h',
  },
  {
    name: 'no initial wait for a new RaftCluster',
    why: 'a deleted RaftCluster of the same name may still have a request in flight',
    edits: [
      {
        file: 'src/controller/cache/memory-store.ts',
        find: 'return isNew ? longest : Math.max(longest - age, 0);',
        replace: 'return isNew ? 0 : Math.max(0, -longest - age);',
      },
      {
        file: 'src/membership/decide.ts',
        find: 'fenceWindow + options.traits.maxRequestLifetime',
        replace: '0 * options.traits.maxRequestLifetime',
      },
    ],
    likely: '34a',
  },
  {
    name: 'absence shown by a leader that is behind',
    why: 'a first pod that bootstrapped itself leads a cluster without the member, too',
    edits: [{ file: record, find: ' || isBehind(committed, record, context)) return', replace: ') return' }],
    likely: '23f',
  },
  {
    name: 'clean-ups never ended',
    why: 'a leftover that the store never drops is cleaned up only once',
    edits: [
      {
        file: order,
        find: '...(facts.cluster.status.leftovers ?? [])',
        replace: '...(facts.cluster.status.leftovers ?? []).slice(0, 0)',
      },
    ],
    likely: '33',
  },
  {
    name: 'nonvoters before voters',
    why: 'a dead voter would wait for non-voters',
    edits: [
      {
        file: order,
        find: 'const kinds = { voter: 0, nonvoter: 1, leftover: 2 }',
        replace: 'const kinds = { voter: 1, nonvoter: 0, leftover: 2 }',
      },
    ],
    likely: '32',
  },
  {
    name: 'lowest ordinal first',
    why: 'the highest ordinal is removed first',
    edits: [
      {
        file: order,
        find: '(b.podOrdinal?.ordinal ?? -1) - (a.podOrdinal?.ordinal ?? -1)',
        replace: '(a.podOrdinal?.ordinal ?? -1) - (b.podOrdinal?.ordinal ?? -1)',
      },
    ],
    likely: '1',
  },
  {
    name: 'budget counted in memory only',
    why: 'a restart must not reset the hourly limit',
    edits: [
      {
        file: 'src/membership/checks/pace-checks.ts',
        find: 'export function hourlyLimit({ kind }: Target, { facts, settings, now }: RemovalContext): Refusal | undefined {',
        replace:
          'export function hourlyLimit({ kind }: Target, { facts, settings, now, memory }: Context): Refusal | undefined {\n  if (memory.attempt === undefined) return undefined;',
      },
    ],
    likely: '31b',
  },
  {
    name: 'decommission applied repeatedly',
    why: 'an entry left in the spec removes a member that returns under that ID',
    edits: [
      {
        file: 'src/membership/state/target.ts',
        find: 'if (listed && !honoured) {',
        replace: 'if (listed || honoured) {',
      },
    ],
    likely: '26',
  },
  {
    name: 'rejected token not reloaded',
    why: 'the Secret may have been rotated, so it is read again after a rejection',
    edits: [
      {
        file: 'src/controller/admin/admin-access-cache.ts',
        find: 'if (entry) entry.isSuspect = true;',
        replace: 'if (entry) entry.isSuspect = false;',
      },
    ],
    likely: '21a',
  },
];
