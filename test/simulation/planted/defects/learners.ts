import type { Defect } from '../defect.ts';

const promoteLearner = 'src/membership/plan/actions/promote-learner.ts';
const removeLearner = 'src/membership/plan/actions/remove-learner.ts';

/** Defects in adding and promoting learners. */
export const learnerDefects: readonly Defect[] = [
  {
    name: 'learners: promoted without a response from the learner',
    why: 'etcd promotes a dead learner, and a single-voter cluster loses quorum',
    edits: [
      {
        file: promoteLearner,
        find: "['learnerLive', learnerLive],",
        replace: '',
      },
      // A learner that has not published its name yet never reaches that check.
      {
        file: 'src/membership/plan/learners.ts',
        find: 'if (neverStarted && !raft.live.has(id))',
        replace: 'if (neverStarted && raft.live === undefined)',
      },
    ],
    likely: '47l',
  },
  {
    name: 'learners: two at once',
    why: 'the earlier request takes effect on a different set of members',
    edits: [
      {
        file: 'src/membership/checks/pace-checks.ts',
        find: 'if (learnerChange?.isOver === false)',
        replace: 'if (learnerChange?.startedAt === "")',
      },
    ],
    likely: '47m',
  },
  {
    name: 'learners: never removed',
    why: 'no other learner can be added, which recovery from a lost disk needs',
    edits: [{ file: removeLearner, find: 'now.monotonic >= until', replace: 'now.monotonic >= Infinity' }],
    likely: '47k',
  },
];
