import type { Defect } from '../defect.ts';

const outlivedPods = 'src/membership/state/outlived-pods.ts';
const signsOfLife = 'src/membership/state/signs-of-life.ts';
const silenceTimers = 'src/membership/state/silence-timers.ts';
const storedSilence = 'src/membership/state/stored-silence.ts';

/** Defects in what restarts or pauses the removal delay, and in remembering a member that outlived its pod. */
export const removalDelayDefects: readonly Defect[] = [
  {
    name: 'delay: not restarted by a sign of life',
    why: 'a member that is coming back is removed a moment after it was heard',
    edits: [{ file: silenceTimers, find: ', heardAt ?? -Infinity)', replace: ')' }],
    likely: '65c',
  },
  {
    name: 'delay: runs while the store sleeps',
    why: 'a store that wakes in steps loses the members that start last',
    edits: [{ file: silenceTimers, find: 'report.respondedAt - kept :', replace: 'absentSince :' }],
    likely: '65i',
  },
  {
    name: 'delay: not paused by a loss of quorum',
    why: 'no leader could hear a member meanwhile',
    edits: [
      {
        file: silenceTimers,
        find: 'followsBreak(report, before, poll, inputs.traits)',
        replace: 'false',
      },
    ],
    likely: '65d',
  },
  {
    name: 'delay: restarted by every break',
    why: 'dead voters that cause outages are never removed',
    edits: [{ file: silenceTimers, find: 'if (before && contact) return 0;', replace: 'if (before) return 0;' }],
    likely: '67a',
  },
  {
    name: 'delay: restarted by every failover',
    why: 'a long delay never ends',
    edits: [{ file: silenceTimers, find: '?? restoredSilence(subject, report, inputs)', replace: '?? 0' }],
    likely: '67c',
  },
  {
    name: 'delay: no fresh silence after a break',
    why: 'a live member has had no time to reach the leader',
    edits: [
      {
        file: 'src/membership/checks/delay-checks.ts',
        find: 'const freshSilence = 15_000;',
        replace: 'const freshSilence = 0;',
      },
    ],
    likely: '65o',
  },
  {
    name: 'delay: bridges a gap between two terms',
    why: 'only the leader in between knows that it heard the member',
    edits: [
      {
        file: silenceTimers,
        find: 'before.report.leadership !== next.leadership',
        replace: 'before.report.podUid !== next.podUid',
      },
    ],
    likely: '65l',
  },
  {
    name: 'delay: stored silence outlasts a sign of life',
    why: 'the leader heard the member while no operator ran',
    edits: [{ file: storedSilence, find: 'if (stamp && ', replace: 'if (false && ' }],
    likely: '65m',
  },
  {
    name: 'delay: stored silence outlasts a desired pod',
    why: 'a second scale-down gets only the rest of the first delay',
    edits: [{ file: storedSilence, find: ' && skipsNone ?', replace: ' ?' }],
    likely: '65n',
  },
  {
    name: 'delay: inherited by a new member',
    why: 'a member that a user adds for an absent pod is removed before the pod is created',
    edits: [{ file: silenceTimers, find: ': !wasListed(id, facts);', replace: ': false;' }],
    likely: '65g',
  },
  {
    name: 'delay: inherited from a leftover',
    why: 'a member that a user adds again is removed before its pod is created',
    edits: [{ file: silenceTimers, find: 'isMember && !before.isMember', replace: 'false' }],
    likely: '65g',
  },
  {
    name: 'delay: paused by the election that a scale-down causes',
    why: 'an ordinary scale-down takes longer than the delay',
    edits: [
      { file: silenceTimers, find: 'before.resumedAt === undefined) return false;', replace: 'false) return false;' },
    ],
    likely: '65h',
  },
  {
    name: 'delay: only the leader’s stamp is kept',
    why: 'what a new leader heard before its first report is lost',
    edits: [{ file: signsOfLife, find: '[...views, leader]', replace: '[leader]' }],
    likely: '65j',
  },
  {
    name: 'delay: a sign of life is lost with the term',
    why: 'without pre-vote, the return of a member causes the election that hides it',
    edits: [{ file: signsOfLife, find: 'last && contactAcrossElection(report, last)', replace: 'undefined' }],
    likely: '65j',
  },
  {
    name: 'outlived pod: kept by a standby',
    why: 'after a takeover, a dead member waits for the user',
    edits: [{ file: 'src/membership/state/memory.ts', find: ', outlivedPods: undefined,', replace: ',' }],
    likely: '64j',
  },
  {
    name: 'outlived pod: not read from the status',
    why: 'the next operator removes a member of another cluster while it is down',
    edits: [{ file: outlivedPods, find: '[...stored, ', replace: '[' }],
    likely: '64b',
  },
  {
    name: 'outlived pod: forgotten when the pod is desired',
    why: 'a pod that never starts says nothing about where its member runs',
    edits: [
      {
        file: outlivedPods,
        find: '  return ids.length === 0 ?',
        replace: "  return ids.length === 0 || ![...facts.pods.values()].includes('absent') ?",
      },
    ],
    likely: '64e',
  },
  {
    name: 'outlived pod: kept after the member has returned',
    why: 'its next scale-down waits for the user',
    edits: [{ file: outlivedPods, find: 'view.memberId === id) &&', replace: "view.memberId === '') &&" }],
    likely: '64d',
  },
  {
    name: 'outlived pod: an old contact is dated again',
    why: 'clock drift turns a dead member into one that outlived its pod',
    edits: [{ file: signsOfLife, find: 'previous && silentFor > before &&', replace: 'previous && false &&' }],
    likely: '64f',
  },
  {
    name: 'outlived pod: found on stale caches',
    why: 'a member whose pod was back during a stalled watch waits for the user',
    edits: [
      {
        file: 'src/controller/observe/verify-absences.ts',
        find: 'if (!memory?.outlivedPods ||',
        replace: 'if (memory || !memory?.outlivedPods ||',
      },
    ],
    likely: '64i',
  },
  {
    name: 'MembersInSync is True during the delay',
    why: '`kubectl wait` returns while dead members still count toward quorum',
    edits: [
      {
        file: 'src/membership/diagnose/conditions/members-sync.ts',
        find: ' ?? describeDepartures(departing(results))',
        replace: '',
      },
    ],
    likely: '65h',
  },
];
