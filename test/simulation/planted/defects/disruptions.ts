import type { Defect, Edit } from '../defect.ts';

const writer = 'src/controller/execute/budget-writer.ts';

function defect(name: string, why: string, likely: string, ...edits: readonly [Edit, ...Edit[]]): Defect {
  return { name: `guard: ${name}`, why, likely, edits };
}

const desired = 'src/membership/plan/disruption/budget/desired-budget.ts';
const closed = 'src/membership/plan/disruption/budget/closed-budget.ts';
const reservation = 'src/membership/plan/disruption/budget/reservation.ts';
const bypass = 'src/membership/plan/disruption/budget/bypass.ts';
const guard = 'src/membership/plan/disruption/guard.ts';
const state = 'src/membership/plan/disruption/guard-state.ts';
const rollout = 'src/membership/plan/disruption/rollout/rollout.ts';
const nextStep = 'src/membership/plan/disruption/rollout/next-step.ts';
const rule = 'src/membership/plan/disruption/rollout/stop-rule.ts';
const health = 'src/membership/plan/disruption/rollout/pod-health.ts';

function withoutCheck(name: string, file = rule): Edit {
  return { file, find: `  ['${name}', ${name}],\n`, replace: '' };
}

const budgetDefects = [
  defect('quorum of live voters only', 'dead voters count toward quorum', '50a', {
    file: desired,
    find: 'Math.max(needed, ',
    replace: 'Math.max(quorumOf(pods.size), ',
  }),
  defect('selects voters that are not live', 'a Ready pod may be cut off', '50b', {
    file: desired,
    find: 'raft.stayingVoters.has(target.id) && isDesired',
    replace: 'isDesired',
  }),
  defect('ignores spareVoters', 'users rely on the spare voters above quorum', '50j', {
    file: desired,
    find: ' + guarded.guard.spareVoters',
    replace: '',
  }),
  defect('ignores joining pods', 'a new voter raises the quorum before the operator sees it', '51f', {
    file: desired,
    find: ' + joiningPods(cluster).length + more',
    replace: ' + more',
  }),
  defect('stays open without a leader', 'any pod may be needed while the voters are unknown', '50d', {
    file: closed,
    find: 'Math.max(budget.minAvailable, budget.pods.size)',
    replace: 'budget.minAvailable',
  }),
  defect('drops replaced pods without a leader', 'a pod that is not selected is evicted freely', '50h', {
    file: closed,
    find: 'name !== exempt',
    replace: 'name !== exempt && runningPod(name, facts)?.uid === own?.pods.get(name)',
  }),
  defect('waits for the store before closing', 'a replaced pod counts as soon as it is Ready', '50l', {
    file: 'src/controller/reconciler.ts',
    find: 'this.#budgetChange(cluster, closingOnChange)',
    replace: 'undefined',
  }),
  defect('closed budget exempts a broken pod', 'Kubernetes may never recreate it', '52i', {
    file: closed,
    find: 'name !== exempt',
    replace: 'name !== exempt && !runningPod(name, facts)?.crashLooping',
  }),
  defect('restores no budget without a leader', 'a deleted budget protects nothing', '55g', {
    file: guard,
    find: 'isActive ? closedBudget(',
    replace: 'storedBudget ? closedBudget(',
  }),
  defect('gives up a slow write', 'an admission webhook may take 30 s', '55b', {
    file: 'src/controller/execute/execution.ts',
    find: 'admissionTimeout = 35_000',
    replace: 'admissionTimeout = 1000',
  }),
  defect('reports the intended budget', 'only the stored one is enforced', '55f', {
    file: 'src/controller/reconciler.ts',
    find: 'isBehind ? status : statusOnceWritten',
    replace: 'statusOnceWritten',
  }),
  defect('polls once a minute', 'a hung voter counts until the next poll', '55e', {
    file: 'src/api/spec-guards.ts',
    find: "guardPollInterval = '10s'",
    replace: "guardPollInterval = '60s'",
  }),
  defect('ignores other budgets', 'a pod with two budgets cannot be evicted', '50k', {
    file: state,
    find: 'if (!other) return undefined;',
    replace: 'if (other || !other) return undefined;',
  }),
  defect('ignores the lift annotation', 'the operator would recreate the budget', '53a', {
    file: state,
    find: 'cluster.isGuardLifted === true',
    replace: 'false',
  }),
  defect('budget has no owner', 'it would outlive the RaftCluster', '53d', {
    file: 'src/controller/budgets/budget.ts',
    find: 'ownerReferences: [{',
    replace: 'owners: [{',
  }),
];

const stepDefects = [
  defect('removal reserves nothing', 'an eviction during 3→2 leaves one of two', '51a', {
    file: reservation,
    find: 'voters: afterwards + 1,',
    replace: 'voters: afterwards,',
  }),
  defect('scale-down reserves nothing', 'an eviction and the step stop two voters', '51c', {
    file: reservation,
    find: 'voters: futureQuorum(guarded) + 1,',
    replace: 'voters: futureQuorum(guarded),',
  }),
  defect('scale-up reserves nothing', 'the new voter raises the quorum', '51d', {
    file: reservation,
    find: 'futureQuorum(guarded, 1)',
    replace: 'futureQuorum(guarded)',
  }),
  defect('learners are not future voters', 'a promotion raises the quorum', '51e', {
    file: desired,
    find: 'isVoter(member) || traits.promotesLearners !== true',
    replace: 'isVoter(member) || traits !== undefined',
  }),
  defect('reservation is written over a conflict', 'the conflict may be an eviction', '51b', {
    file: writer,
    find: 'await this.#write(cluster, reservation, existing);',
    replace: 'await this.#tighten(cluster, reservation, 3);',
  }),
  defect('reservation ignores granted evictions', 'currentHealthy shows an eviction only later', '51i', {
    file: 'src/controller/budgets/budget.ts',
    find: " - Object.keys(field(status, 'disruptedPods') ?? {}).length",
    replace: '',
  }),
  defect('reservation trusts the cached budget', 'an eviction may follow the confirming reads', '51i', {
    file: writer,
    find: 'if (healthy < reservation.healthy) throw',
    replace: 'if (healthy < 0) throw',
  }),
  defect('loosens during a removal', 'the reservation must outlast the request', '51j', {
    file: guard,
    find: 'context.inFlight || ',
    replace: '',
  }),
  defect('last of two needs a spare voter', 'a planned 2→1 must work', '51g', {
    file: reservation,
    find: 'Math.min(minAvailable, needed.orAll)',
    replace: 'minAvailable + 1',
  }),
];

const rolloutDefects = [
  defect('holds no pod', 'the StatefulSet controller ignores budgets', '52c', {
    file: state,
    find: 'heldPods: [...held]',
    replace: 'heldPods: []',
  }),
  defect('holds no pod with OnDelete', 'the strategy can change at any moment', '55c', {
    file: state,
    find: 'heldPods: [...held]',
    replace: 'heldPods: [...facts.sets.values()].some((set) => set.strategy) ? [] : [...held]',
  }),
  defect('holds no pod without its StatefulSet', 'orphaned pods keep running', '55d', {
    file: 'src/membership/plan/disruption/budget/protected-pods.ts',
    find: '(set === undefined || inRange(set, ordinal))',
    replace: 'set !== undefined && inRange(set, ordinal)',
  }),
  defect('holds no pod after a failed write', 'an error is no evidence', '55f', {
    file: guard,
    find: 'statusOf(stored, held,',
    replace: 'statusOf(stored, failure ? [] : held,',
  }),
  defect('holds pods that are scaled away', 'the StatefulSet controller must delete them', '55i', {
    file: 'src/membership/plan/disruption/budget/protected-pods.ts',
    find: '.filter((pod) => !isScaledAway(pod, facts, settings))\n',
    replace: '',
  }),
  defect('evicts a pod that returns outdated', 'it would be evicted again and again', '56c', {
    file: rollout,
    find: 'step.set.isUnpartitioned !== true ||',
    replace: 'true ||',
  }),
  defect('evicts the leader first', 'that can cost a second election', '56e', {
    file: rollout,
    find: ': leaderLast(steps, rolling)',
    replace: ': steps',
  }),
  defect(
    'rollout does not wait for the previous pod',
    'a Ready pod may not be live',
    '52b',
    withoutCheck('othersAreBack'),
    withoutCheck('templateWorks'),
  ),
  defect('evicts the leader without a transfer', 'that stops writes for an election', '52a', {
    file: nextStep,
    find: 'traits.transfersLeadership !== true',
    replace: 'traits !== undefined',
  }),
  defect('holds a pod that is stopped', 'a new template may start it', '58a', {
    file: rule,
    find: 'if (severityOf(pod.name, rolling) === severity.stopped) return undefined;',
    replace: '',
  }),
  defect('replaces a broken pod in its turn', 'the pods before it wait for it', '52d', {
    file: nextStep,
    find: 'broken.length > 0 ? broken : steps',
    replace: 'steps',
  }),
  defect('holds a stray pod', 'only a new template brings it back', '55a', {
    file: health,
    find: '? quorumBesideOthers(guarded)',
    replace: '? undefined',
  }),
  defect('takes silence for an outage', 'the operator may be the one that is cut off', '55h', {
    file: rule,
    find: 'if (severityOf(pod.name, rolling) === severity.stopped) return undefined;',
    replace:
      'if (severityOf(pod.name, rolling) === severity.stopped) return undefined; if (!rolling.context.raft.views.length) return undefined;',
  }),
  defect(
    'replaces a pod that has no PVC',
    'it may hold the last copy of the data',
    '52k',
    withoutCheck('logHeldElsewhere'),
    withoutCheck('emptyPodRejoins'),
  ),
  defect(
    'releases a running pod without a quorum',
    'it would go at its first crash',
    '58c',
    withoutCheck('quorumVerified'),
  ),
  defect('takes a second cluster for the quorum', 'empty pods have the same names', '57c', {
    file: health,
    find: ' && known.length >= quorumOf(remaining.length)',
    replace: '',
  }),
  defect(
    'replaces a failing pod at once',
    'a short crash must not become an outage',
    '57t',
    withoutCheck('failureLasts'),
  ),
  defect('ignores a PVC that is being deleted', 'the eviction deletes the volume', '58e', {
    file: 'src/controller/observe/pod-storage.ts',
    find: ' || metadata.deletionTimestamp !== undefined',
    replace: '',
  }),
  defect('ignores the streams of a pod without a PVC', 'it may hold the only copy of one', '57e', {
    file: 'src/membership/data/replica-groups.ts',
    find: 'isVolatile && held.length > 0',
    replace: 'held.length < 0',
  }),
  defect('charges the budget for an unready pod', 'a revert must reach a pod that is not Ready', '57h', {
    file: nextStep,
    find: '!isBroken(pod, rolling) && desiredBudget?.pods.has(pod.name) === true',
    replace: 'true',
  }),
  defect('lets a late eviction land', 'quorum may come to need the pod during admission', '56g', {
    file: 'src/controller/execute/evictor.ts',
    find: 'eviction.cancel.abort()',
    replace: 'return',
  }),
  defect('held rollout blocks a scale-up', 'the rollout may be waiting for that voter', '52h', {
    file: 'src/membership/assess/min-safe-replicas.ts',
    find: 'return isEnforced &&',
    replace: 'return false &&',
  }),
];

const returnDefects = [
  defect('spreads a failed template', 'the pod would recover on its own one', '57q', withoutCheck('templateWorks')),
  defect('empties a pod that cannot rejoin', 'the store stays a member short', '57s', withoutCheck('emptyPodRejoins')),
  defect(
    'ignores lower pods that lack a PVC',
    'Kubernetes recreates no pod above them',
    '57p',
    withoutCheck('lowerPodsHavePvcs', 'src/membership/plan/disruption/rollout/controller-checks.ts'),
  ),
  defect('adds a PVC from the highest pod down', 'the rollout would never start', '57o', {
    file: rollout,
    find: 'return recreatableFirst(',
    replace: 'return (',
  }),
  defect('waits for a pod that never joins', 'no rollout would finish', '56h', {
    file: 'src/membership/plan/disruption/budget/guard-context.ts',
    find: 'assessments.length === 0 ||',
    replace: 'true ||',
  }),
  defect('protects a server that stays behind', 'a restart is its repair', '63g', {
    file: desired,
    find: 'without(soleImpairedPod(guarded), live)',
    replace: 'live',
  }),
  defect('exempts a server that just fell behind', 'it may catch up by itself', '63g', {
    file: desired,
    find: 'lastingProblemOf(voter.id, context) === undefined',
    replace: 'false',
  }),
  defect('exempts one of two lagging servers', 'a stream of the other needs it', '63i', {
    file: desired,
    find: '!voter || another',
    replace: '!voter',
  }),
  defect(
    'replaces one of two lagging servers',
    'a stream of the other needs it',
    '63i',
    withoutCheck('replicasRemain'),
  ),
  defect('takes a lagging server for healthy', 'a revert would never reach it', '63h', {
    file: health,
    find: 'replicas?.isCurrent === false',
    replace: 'false',
  }),
];

const vetoDefects = [
  defect('evicts without a quorum', 'only a user may do more than Kubernetes', '58c', {
    file: rollout,
    find: 'if (!rolling.verifiedCluster) {',
    replace: 'if (false) {',
  }),
  defect('releases a pod for good', 'it may start again while the operator is down', '58d', {
    file: state,
    find: ', whileStopped: true',
    replace: '',
  }),
  defect('releases every pod at once', 'another may lose its data', '58e', {
    file: rollout,
    find: '!firstFailure(stopRule, each, rolling)',
    replace: 'each',
  }),
  defect('bypass follows the template', 'the annotation stays in manifests', '59a', {
    file: bypass,
    find: '? record : ended',
    replace: '? record : { ...ended, revision: set.revision }',
  }),
  defect(
    'bypass returns with its revision',
    'a revert is another rollout',
    '59b',
    {
      file: bypass,
      find: '? record : ended',
      replace: '? record : record',
    },
    {
      file: bypass,
      find: '({ statefulSet }) => statefulSet === set.name',
      replace: '({ revision }) => revision === set.revision',
    },
  ),
  defect('bypass may predate the guard', 'it was meant for another revision', '59d', {
    file: bypass,
    find: 'if (heldPods === undefined) return ended;',
    replace: '',
  }),
  defect('allows drains during a bypass', 'the controller consults no budget', '59c', {
    file: desired,
    find: 'if (bypassedPods(context).length > 0) return 0;',
    replace: '',
  }),
  defect('evicts during a bypass', 'the controller may delete another voter', '59c', {
    file: rollout,
    find: 'bypassedPods(rolling.context).length > 0',
    replace: 'false',
  }),
  defect('advises a futile bypass', 'Kubernetes would wait too', '59e', {
    file: 'src/membership/plan/disruption/rollout/describe-rollout.ts',
    find: 'wouldContinue(set, rolling)',
    replace: 'set',
  }),
  defect('advises a bypass without a warning', 'the rollout would erase data', '57s', {
    file: rollout,
    find: 'dataRiskOf(outdated, rolling) !== undefined',
    replace: 'false',
  }),
];

/** One for each safety mechanism of the disruption guard. */
export const disruptionDefects: readonly Defect[] = [
  ...budgetDefects,
  ...stepDefects,
  ...rolloutDefects,
  ...returnDefects,
  ...vetoDefects,
];
