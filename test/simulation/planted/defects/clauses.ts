import type { Defect } from '../defect.ts';

const file = 'src/membership/checks/removal-checks.ts';

/** Every clause of the rule that can be dropped by itself, in its order. */
export const clauses: readonly Defect[] = [
  {
    name: 'clause valid dropped, and its wall',
    why: 'a RaftCluster that is being deleted removes nobody any more; the reconciler does not even look at it',
    edits: [
      { file, find: "  ['valid', notDeleting],\n", replace: '' },
      {
        file: 'src/controller/reconciler.ts',
        find: 'if (metadata.deletionTimestamp !== undefined) return noRequeue;',
        replace: '',
      },
    ],
    likely: '34c',
  },
  dropped('identity', "['identity', identity]", 'somebody whose id nobody gave a pod is removed', '25'),
  dropped('unrivalled', "['unrivalled', soleOwner]", 'two RaftClusters act on one store', '39'),
  dropped('outOfRange', "['outOfRange', outOfRange]", 'nobody says that a pod is wanted', '4'),
  {
    name: 'clause diskGone dropped, and its wall',
    why: 'whoever has a new claim passes for lost, and its volume may be bound again; a loss is sighted by the same clause',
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
    name: 'clause diskNew dropped, and its wall',
    why: 'the data is there under another name; a loss is sighted by the same clause',
    edits: [
      {
        file: 'src/membership/checks/disk-checks.ts',
        find: 'if (!formerDisk) return undefined;',
        replace: 'if (!formerDisk || formerDisk) return undefined;',
      },
    ],
    likely: '48d',
  },
  dropped('unprotected', "['unprotected', unprotected]", 'the pod that bootstraps the store is removed', '13'),
  dropped('observed', "['observed', specObserved]", 'a pod of an older spec is still to come', '1b'),
  dropped('podGone', "['podGone', podGone]", 'nobody says that a pod is Terminating', '11a'),
  dropped('notHibernating', "['notHibernating', notHibernating]", 'a cluster that sleeps is taken apart', '10c'),
  dropped('settled', "['settled', delayElapsed]", 'who is scaled up again in a moment is removed', '41'),
  dropped('silent', "['silent', noHeartbeat]", 'a process that goes on without its pod is removed', '11b'),
  dropped('leader', "['leader', leaderAccepts]", 'nobody says that the quorum is lost', '9'),
  {
    name: 'clause agreement dropped, and its wall',
    why: 'a configuration that is not committed may be another tomorrow; no order is made without the proof',
    edits: [
      { file, find: "  ['agreement', viewsAgree],\n", replace: '' },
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
  dropped('quorum', "['quorum', quorumKept]", 'a voter that leaves counts as one that stays', '9b'),
  dropped('notSelf', "['notSelf', notLeader]", 'the node that is asked is asked to remove its own pod', '26b'),
  dropped('minVoters', "['minVoters', minVoters]", 'fewer voters are left than a person wants', '1c'),
  dropped('dataSafe', "['dataSafe', dataSafe]", 'a member is removed with its only copy of a shard', '49'),
  dropped('backoff', "['backoff', backoff]", 'a store that does not remove is asked again and again', '15'),
  dropped('budget', "['budget', hourlyLimit]", 'a wrong spec takes everything apart at once', '31'),
  dropped('alone', "['alone', nothingInFlight]", 'two removals are in flight at once', '17a'),
  dropped('intent', "['intent', automatic]", 'mode Observe acts', '27'),
];

function dropped(clause: string, entry: string, why: string, likely: string): Defect {
  return { name: `clause ${clause} dropped`, why, edits: [{ file, find: `  ${entry},\n`, replace: '' }], likely };
}
