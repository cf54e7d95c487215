import type { Defect } from '../defect.ts';

const promoteLearner = 'src/membership/plan/actions/promote-learner.ts';
const removeLearner = 'src/membership/plan/actions/remove-learner.ts';

/** How a new pod gets its vote: each is a history of what can come of it. */
export const admissions: readonly Defect[] = [
  {
    name: 'admission: a vote without the answer of who gets it',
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
    name: 'admission: two at once',
    why: 'what was asked for first takes effect on other members than it was asked for',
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
    name: 'admission: a place is never taken back',
    why: 'nobody else gets one, and the cure of a lost disk needs it',
    edits: [{ file: removeLearner, find: 'now.monotonic >= until', replace: 'now.monotonic >= Infinity' }],
    likely: '47k',
  },
  {
    name: 'admission: a place as old as another clock says',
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
    name: 'admission: a vote while another voter hangs',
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
    name: 'admission: a place for a pod whose old data is still there',
    why: 'it never starts, and holds the only place that etcd has for a newcomer',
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
    name: 'admission: a place as old as the absence of its pod',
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
