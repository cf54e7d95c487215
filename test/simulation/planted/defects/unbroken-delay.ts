import type { Defect } from '../defect.ts';

const awake = 'src/membership/state/awake.ts';
const outlivedPods = 'src/membership/state/outlived-pods.ts';
const signsOfLife = 'src/membership/state/signs-of-life.ts';
const silenceTimers = 'src/membership/state/silence-timers.ts';

/** Defects in what restarts the removal delay, and in remembering a member that outlived its pod. */
export const unbrokenDelayDefects: readonly Defect[] = [
  {
    name: 'delay: not restarted by a sign of life',
    why: 'a member that is coming back is removed a moment after it was heard',
    edits: [{ file: silenceTimers, find: ', heardAt ?? -Infinity)', replace: ')' }],
    likely: '65c',
  },
  {
    name: 'delay: runs while the store sleeps',
    why: 'a store that wakes in steps loses the members that start last',
    edits: [
      {
        file: silenceTimers,
        find: 'Math.max(watchedSince, awake?.since ?? -Infinity,',
        replace: 'Math.max(absentSince,',
      },
    ],
    likely: '65i',
  },
  {
    name: 'delay: not restarted by a loss of quorum',
    why: 'no leader could hear a member meanwhile',
    edits: [{ file: awake, find: " || state.problem.reason === 'QuorumLost'", replace: '' }],
    likely: '65d',
  },
  {
    name: 'delay: bridges a gap between two terms',
    why: 'only the leader in between knows that it heard the member',
    edits: [{ file: silenceTimers, find: 'last.leadership === next.leadership && ', replace: '' }],
    likely: '65l',
  },
  {
    name: 'delay: taken over from the time as a standby',
    why: 'a standby does not poll the store, so it has missed every sign of life',
    edits: [
      {
        file: silenceTimers,
        find: 'Math.max(watchedSince, awake?.since ?? -Infinity,',
        replace: 'Math.max(before ? watchedSince : absentSince,',
      },
    ],
    likely: '65f',
  },
  {
    name: 'delay: inherited by a new member',
    why: 'a member that a user adds for an absent pod is removed before the pod is created',
    edits: [
      {
        file: silenceTimers,
        find: ': report.queriedAt - absentSince <= longestGap && wasListed(id, facts);',
        replace: ': true;',
      },
    ],
    likely: '65g',
  },
  {
    name: 'delay: inherited from a leftover',
    why: 'a member that a user adds again is removed before its pod is created',
    edits: [{ file: silenceTimers, find: ' && (before.isMember || !isMember)', replace: '' }],
    likely: '65g',
  },
  {
    name: 'delay: restarted by every election',
    why: 'an ordinary scale-down takes longer than the delay',
    edits: [
      {
        file: silenceTimers,
        find: 'return next.queriedAt - absentSince <= longestGap;',
        replace: 'return false;',
      },
    ],
    likely: '65h',
  },
  {
    name: 'delay: continued under another leader',
    why: 'what the former leader heard last, and the new one first, is in no report',
    edits: [{ file: silenceTimers, find: 'if (last.node !== next.node) return', replace: 'if (false) return' }],
    likely: '65j',
  },
  {
    name: 'delay: a sign of life is lost with the term',
    why: 'without pre-vote, the return of a member causes the election that hides it',
    edits: [{ file: signsOfLife, find: 'last?.node === report.node && !isReset', replace: 'false' }],
    likely: '65b',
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
