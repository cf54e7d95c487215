import type { Defect } from '../defect.ts';

/** Mistakes in etcd's driver that no single response would reveal. */
export const etcdDefects: readonly Defect[] = [
  {
    name: 'etcd: connections are ignored',
    why: 'the connection is the only sign of life that etcd gives',
    edits: [
      {
        file: 'src/stores/etcd/read.ts',
        find: 'connected.has(id), ...(bytes.size > 0',
        replace: 'connected.has(`${id}?`), ...(bytes.size < 0',
      },
    ],
    likely: '11b',
  },
  {
    name: 'etcd: an idle connection counts as a sign of life',
    why: 'a member that etcd keeps counting as connected is never removed',
    edits: [
      {
        file: 'src/membership/state/signs-of-life.ts',
        find: ': unchangedFor(longestSilence);',
        replace: ": { kind: 'notYetKnown', at: respondedAt + longestSilence };",
      },
    ],
    likely: 'e9',
  },
  {
    name: 'etcd: a failed metrics read counts as silence',
    why: 'a member that still runs is removed while the metrics of the leader fail',
    edits: [
      {
        file: 'src/membership/checks/delay-checks.ts',
        find: 'if (recordsError !== undefined) {',
        replace: "if (recordsError === '') {",
      },
      {
        file: 'src/membership/state/silence-timers.ts',
        find: ' || leader.view.recordsError !== undefined',
        replace: '',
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
