import type { Defect } from '../defect.ts';

const promoteLearner = 'src/membership/plan/actions/promote-learner.ts';
const removeLearner = 'src/membership/plan/actions/remove-learner.ts';

/** How a new pod gets its vote: each is a history of what can come of it. */
export const learnerDefects: readonly Defect[] = [
  {
    name: 'learners: promoted without a response from the learner',
    why: 'etcd gives a vote to a learner that is dead, and a single voter has no quorum any more',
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
    why: 'the next operator takes it back from a pod that is just starting, and that can never join then',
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
    name: 'learners: a vote while another voter hangs',
    why: 'should the new one fail, there is no quorum',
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
  {
    name: 'learners: aged by the absence of the pod',
    why: 'it is taken back at once, and given again, until no removal is left for this hour',
    edits: [
      {
        file: 'src/controller/cache/memory-store.ts',
        find: 'absenceTimers: afterPodEvent(memory.absenceTimers, { name: pod })',
        replace: 'absenceTimers: memory.absenceTimers',
      },
    ],
    likely: '47x',
  },
];
