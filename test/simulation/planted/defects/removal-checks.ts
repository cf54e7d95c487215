import type { Defect } from '../defect.ts';

const file = 'src/membership/checks/removal-checks.ts';

/** One defect for each removal check, in the order of the table. */
export const removalChecks: readonly Defect[] = [
  {
    name: 'check notDeleting dropped, and its backstop',
    why: 'a RaftCluster that is being deleted must remove no member; the reconciler also skips it',
    edits: [
      { file, find: "  ['notDeleting', notDeleting],\n", replace: '' },
      {
        file: 'src/controller/reconciler.ts',
        find: 'if (metadata.deletionTimestamp !== undefined) return noRequeue;',
        replace: '',
      },
    ],
    likely: '34c',
  },
  dropped('identity', 'a member whose ID maps to no pod is removed', '25'),
  dropped('soleOwner', 'two RaftClusters act on one store', '39'),
  dropped('outOfRange', 'a desired pod is not reported as such', '4'),
  {
    name: 'check diskGone dropped, and its backstop',
    why: 'a member with a new PVC counts as lost, although its volume may be bound again; a loss is detected by the same check',
    edits: [
      {
        file: 'src/membership/checks/disk-checks.ts',
        find: 'if (left === undefined) return undefined;',
        replace: 'if (left === undefined || left !== undefined) return undefined;',
      },
    ],
    likely: '48c',
  },
  {
    name: 'check diskNew dropped, and its backstop',
    why: 'the data is there under another name; a loss is detected by the same check',
    edits: [
      {
        file: 'src/membership/checks/disk-checks.ts',
        find: 'if (!formerDisk) return undefined;',
        replace: 'if (!formerDisk || formerDisk) return undefined;',
      },
    ],
    likely: '48d',
  },
  dropped('unprotected', 'the pod that bootstraps the store is removed', '13'),
  dropped('specObserved', 'the controller may still create a pod from an older spec', '1b'),
  dropped('podGone', 'a Terminating pod is not reported', '11a'),
  dropped('notHibernating', 'a hibernating cluster is not reported as such', '10a'),
  dropped('notOutlived', 'a member that runs in another cluster is removed when it stops', '11b'),
  dropped('notHeard', 'a process that keeps running without its pod is not reported', '48f'),
  dropped('delayElapsed', 'a member that is scaled up again a moment later is removed', '41'),
  dropped('noHeartbeat', 'a member is removed although the leader has not reported it as silent', '11e'),
  dropped('leaderAccepts', 'a lost quorum is not reported', '9'),
  {
    name: 'check viewsAgree dropped, and its backstop',
    why: 'an uncommitted configuration may be rolled back; the action also requires the commit proof',
    edits: [
      { file, find: "  ['viewsAgree', viewsAgree],\n", replace: '' },
      {
        file: 'src/membership/plan/actions/remove-member.ts',
        find: 'if (!leader || !committed) return undefined;',
        replace: 'if (!leader) return undefined;',
      },
      {
        file: 'src/membership/plan/actions/remove-member.ts',
        find: 'String(committed.term)',
        replace: 'String(leader.view.term)',
      },
      {
        file: 'src/membership/plan/actions/remove-member.ts',
        find: 'String(committed.commitIndex)',
        replace: 'String(leader.view.commitIndex)',
      },
    ],
    likely: '22d',
  },
  dropped('quorumKept', 'a terminating voter counts toward the remaining quorum', '9b'),
  dropped('notLeader', 'the leader receives a request to remove its own pod’s member', '26b'),
  dropped('minVoters', 'fewer voters are left than the spec allows', '1c'),
  dropped('dataSafe', 'a member is removed with its only copy of a shard', '49'),
  dropped('backoff', 'a failing removal is retried without a pause', '15'),
  dropped('hourlyLimit', 'a wrong spec removes all members at once', '31'),
  dropped('nothingInFlight', 'two removals are in flight at once', '17a'),
  dropped('automatic', 'mode Observe acts', '27'),
];

function dropped(check: string, why: string, likely: string): Defect {
  return {
    name: `check ${check} dropped`,
    why,
    edits: [{ file, find: `  ['${check}', ${check}],\n`, replace: '' }],
    likely,
  };
}
