import type { Defect, Edit } from '../defect.ts';

const writer = 'src/controller/execute/budget-writer.ts';

function defect(name: string, why: string, likely: string, ...edits: readonly [Edit, ...Edit[]]): Defect {
  return { name: `guard: ${name}`, why, likely, edits };
}

const rule = 'src/membership/plan/disruption/rollout/stop-rule.ts';
const health = 'src/membership/plan/disruption/rollout/pod-health.ts';

function withoutCheck(name: string): Edit {
  return { file: rule, find: `  ['${name}', ${name}],\n`, replace: '' };
}

const budgetDefects = [
  defect('quorum of live voters only', 'dead voters count toward quorum', '50a', {
    file: 'src/membership/plan/disruption/budget/desired-budget.ts',
    find: 'Math.max(futureQuorum(guarded) + guard.spareVoters',
    replace: 'Math.max(quorumOf(pods.size) + guard.spareVoters',
  }),
  defect('selects voters that are not live', 'a Ready pod may be cut off', '50b', {
    file: 'src/membership/plan/disruption/budget/desired-budget.ts',
    find: 'raft.stayingVoters.has(id) && isDesired',
    replace: 'isDesired',
  }),
  defect('ignores spareVoters', 'users rely on the spare voters above quorum', '50j', {
    file: 'src/membership/plan/disruption/budget/desired-budget.ts',
    find: 'futureQuorum(guarded) + guard.spareVoters',
    replace: 'futureQuorum(guarded)',
  }),
  defect('ignores joining pods', 'a new voter raises the quorum before the operator sees it', '51f', {
    file: 'src/membership/plan/disruption/budget/desired-budget.ts',
    find: ' + joiningPods(cluster).length + more',
    replace: ' + more',
  }),
  defect('stays open without a leader', 'any pod may be needed while the voters are unknown', '50d', {
    file: 'src/membership/plan/disruption/budget/desired-budget.ts',
    find: 'Math.max(budget.minAvailable, budget.pods.size)',
    replace: 'budget.minAvailable',
  }),
  defect('drops replaced pods without a leader', 'a pod that is not selected is evicted freely', '50h', {
    file: 'src/membership/plan/disruption/budget/desired-budget.ts',
    find: '.filter((name) => name !== released',
    replace: '.filter((name) => runningPod(name, facts)?.uid === own?.pods.get(name) && name !== released',
  }),
  defect('waits for the store before closing', 'a replaced pod counts as soon as it is Ready', '50l', {
    file: 'src/controller/reconciler.ts',
    find: 'this.#budgetChange(cluster, closingOnChange)',
    replace: 'undefined',
  }),
  defect('keeps a crash-looping pod selected', 'a broken pod must stay replaceable without quorum', '52i', {
    file: 'src/membership/plan/disruption/budget/desired-budget.ts',
    find: ' && !isReplaceable(name, guarded)',
    replace: '',
  }),
  defect('restores no budget without a leader', 'a deleted budget protects nothing', '55g', {
    file: 'src/membership/plan/disruption/guard.ts',
    find: 'isActive ? closed(',
    replace: 'own ? closed(',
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
    file: 'src/membership/plan/disruption/guard-state.ts',
    find: 'if (!other) return undefined;',
    replace: 'if (other || !other) return undefined;',
  }),
  defect('ignores the lift annotation', 'the operator would recreate the budget', '53a', {
    file: 'src/membership/plan/disruption/guard-state.ts',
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
    file: 'src/membership/plan/disruption/guard.ts',
    find: 'voters: afterwards + 1,',
    replace: 'voters: afterwards,',
  }),
  defect('scale-down reserves nothing', 'an eviction and the step stop two voters', '51c', {
    file: 'src/membership/plan/disruption/guard.ts',
    find: 'voters: futureQuorum(guarded) + 1,',
    replace: 'voters: futureQuorum(guarded),',
  }),
  defect('scale-up reserves nothing', 'the new voter raises the quorum', '51d', {
    file: 'src/membership/plan/disruption/guard.ts',
    find: 'futureQuorum(guarded, 1)',
    replace: 'futureQuorum(guarded)',
  }),
  defect('learners are not future voters', 'a promotion raises the quorum', '51e', {
    file: 'src/membership/plan/disruption/budget/desired-budget.ts',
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
    file: 'src/membership/plan/disruption/guard.ts',
    find: 'desired && !context.inFlight &&',
    replace: 'desired && context &&',
  }),
  defect('last of two needs a spare voter', 'a planned 2→1 must work', '51g', {
    file: 'src/membership/plan/disruption/guard.ts',
    find: 'Math.min(minAvailable, needed.orAll)',
    replace: 'minAvailable + 1',
  }),
];

const rolloutDefects = [
  defect('holds no pod', 'the StatefulSet controller ignores budgets', '52c', {
    file: 'src/membership/plan/disruption/guard-state.ts',
    find: '{ heldPods: [...held] }',
    replace: '{ heldPods: [] }',
  }),
  defect('holds no pod with OnDelete', 'the strategy can change at any moment', '55c', {
    file: 'src/membership/plan/disruption/guard-state.ts',
    find: '{ heldPods: [...held] }',
    replace: '{ heldPods: [...facts.sets.values()].some((set) => set.strategy) ? [] : [...held] }',
  }),
  defect('holds no pod without its StatefulSet', 'orphaned pods keep running', '55d', {
    file: 'src/membership/plan/disruption/budget/protected-pods.ts',
    find: '(set === undefined || inRange(set, ordinal))',
    replace: 'set !== undefined && inRange(set, ordinal)',
  }),
  defect('holds no pod after a failed write', 'an error is no evidence', '55f', {
    file: 'src/membership/plan/disruption/guard.ts',
    find: 'statusOf(stored, held, facts, settings)',
    replace: 'statusOf(stored, failure ? [] : held, facts, settings)',
  }),
  defect('holds pods that are scaled away', 'the StatefulSet controller must delete them', '55i', {
    file: 'src/membership/plan/disruption/budget/protected-pods.ts',
    find: '.filter((pod) => !isScaledAway(pod, facts, settings))\n',
    replace: '',
  }),
  defect('evicts a pod that returns outdated', 'it would be evicted again and again', '56c', {
    file: 'src/membership/plan/disruption/rollout/rollout.ts',
    find: 'step.set.isUnpartitioned !== true ||',
    replace: 'true ||',
  }),
  defect('evicts the leader first', 'that can cost a second election', '56e', {
    file: 'src/membership/plan/disruption/rollout/rollout.ts',
    find: ': leaderLast(replaceable, rolling)',
    replace: ': replaceable',
  }),
  defect(
    'rollout does not wait for the previous pod',
    'a Ready pod may not be live',
    '52b',
    withoutCheck('templateWorks'),
  ),
  defect('evicts the leader without a transfer', 'that stops writes for an election', '52a', {
    file: 'src/membership/plan/disruption/rollout/rollout.ts',
    find: 'traits.transfersLeadership !== true',
    replace: 'traits !== undefined',
  }),
  defect('holds a pod that is stopped', 'a new template may start it', '56d', {
    file: rule,
    find: '  if (isStopped(pod, context)) return undefined;\n',
    replace: '',
  }),
  defect('replaces a broken pod in its turn', 'the pods before it wait for it', '52d', {
    file: 'src/membership/plan/disruption/rollout/rollout.ts',
    find: 'broken.length > 0 ? broken : steps',
    replace: 'steps',
  }),
  defect('holds a stray pod', 'only a new template brings it back', '55a', {
    file: health,
    find: ': quorumBesideOthers(guarded)',
    replace: ': undefined',
  }),
  defect('takes silence for an outage', 'the operator may be the one that is cut off', '55h', {
    file: rule,
    find: 'if (isStopped(pod, context)) return undefined;',
    replace: 'if (isStopped(pod, context) || !context.raft.views.length) return undefined;',
  }),
  defect(
    'replaces a pod that has no PVC',
    'it may hold the last copy of the data',
    '52k',
    withoutCheck('dataSurvives'),
  ),
  defect('stops a running pod without a quorum', 'it may be the sole survivor', '57b', withoutCheck('quorumRemains')),
  defect('takes a second cluster for the quorum', 'empty pods have the same names', '57c', {
    file: health,
    find: ' && known.length >= quorumOf(remaining.length)',
    replace: '',
  }),
  defect(
    'replaces a failing pod at once',
    'a short crash must not become an outage',
    '57f',
    withoutCheck('failureLasts'),
  ),
  defect('ignores a PVC that is being deleted', 'the eviction deletes the volume', '57a', {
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
    file: 'src/membership/plan/disruption/rollout/rollout-checks.ts',
    find: 'pod.ready === true && desired',
    replace: 'desired',
  }),
  defect('lets a late eviction land', 'quorum may return during admission', '56g', {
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

/** One for each safety mechanism of the disruption guard. */
export const disruptionDefects: readonly Defect[] = [...budgetDefects, ...stepDefects, ...rolloutDefects];
