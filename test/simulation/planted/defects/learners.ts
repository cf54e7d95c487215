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
  {
    name: 'learners: aged by another process’s clock',
    why: 'the next operator removes the learner of a pod that is just starting, which can then never join',
    edits: [
      {
        file: removeLearner,
        find: 'now.monotonic >= until',
        replace: 'now.wall >= Date.parse(step.member.since) + startTimeout',
      },
    ],
    likely: '47y',
  },
  {
    name: 'learners: promoted while another voter hangs',
    why: 'quorum is lost if the new voter fails',
    edits: [
      {
        file: promoteLearner,
        find: "['quorumAfterJoin', quorumAfterJoin],",
        replace: '',
      },
    ],
    likely: '47n',
  },
  {
    name: 'learners: added for a pod that still has its old data',
    why: 'it never starts, and etcd allows only one learner',
    edits: [
      {
        file: 'src/controller/execute/scaler.ts',
        find: '(step.oldData && (await',
        replace: "(action.kind !== 'Scale' ? undefined : step.oldData && (await",
      },
    ],
    likely: '47k',
  },
];
