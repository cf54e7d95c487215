import type { Defect } from '../defect.ts';

/** What etcd's driver could get wrong without any answer looking odd. */
export const etcdDefects: readonly Defect[] = [
  {
    name: 'etcd: no connection counts',
    why: 'the connection is the only sign of life that etcd gives',
    edits: [
      {
        file: 'src/stores/etcd/read.ts',
        find: 'if (!connected.has(id))',
        replace: 'if (!connected.has(`${id}?`))',
      },
    ],
    likely: '11b',
  },
  {
    name: 'etcd: a connection over which nothing comes counts',
    why: 'a member that etcd goes on counting as connected is never removed',
    edits: [
      {
        file: 'src/membership/state/heartbeats.ts',
        find: 'isConnected && !isIdle',
        replace: 'isConnected',
      },
    ],
    likely: 'e9',
  },
  {
    name: 'etcd: a failed metrics read counts as silence',
    why: 'a member that still runs is removed while the metrics of the leader fail',
    edits: [
      {
        file: 'src/membership/checks/store-checks.ts',
        find: 'if (recordsError !== undefined) {',
        replace: "if (recordsError === '') {",
      },
    ],
    likely: '11c',
  },
  {
    name: 'etcd: learners vote',
    why: 'they would count in every quorum',
    edits: [
      {
        file: 'src/stores/etcd/read.ts',
        find: "suffrage: isLearner ? 'Nonvoter' : 'Voter',",
        replace: "suffrage: isLearner ? 'Voter' : 'Voter',",
      },
    ],
    likely: 'e5',
  },
];
