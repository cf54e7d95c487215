import type { Defect, Edit } from '../defect.ts';

const rule = (name: string): string => `src/membership/plan/disruption/${name}.ts`;
const writer = 'src/controller/execute/budget-writer.ts';

function defect(name: string, why: string, likely: string, ...edits: readonly [Edit, ...Edit[]]): Defect {
  return { name: `guard: ${name}`, why, likely, edits };
}

function withoutCheck(name: string): Edit {
  return { file: rule('rollout-checks'), find: `  ['${name}', ${name}],\n`, replace: '' };
}

const budgetDefects = [
  defect('quorum of live voters only', 'dead voters count toward quorum', '50a', {
    file: rule('desired-budget'),
    find: 'minAvailable: futureQuorum(cluster) + spareVoters',
    replace: 'minAvailable: quorum(pods.size) + spareVoters',
  }),
  defect('selects voters that are not live', 'a Ready pod may be cut off', '50b', {
    file: rule('desired-budget'),
    find: 'judgement.lasting.has(id) && isWanted',
    replace: 'isWanted',
  }),
  defect('ignores spareVoters', 'users ask for voters above quorum', '50j', {
    file: rule('desired-budget'),
    find: 'futureQuorum(cluster) + spareVoters',
    replace: 'futureQuorum(cluster)',
  }),
  defect('ignores joining pods', 'a new voter raises the quorum before the operator sees it', '51f', {
    file: rule('desired-budget'),
    find: ' + joiningPods(cluster).length + more',
    replace: ' + more',
  }),
  defect('stays open without a leader', 'any pod may be needed while the voters are unknown', '50d', {
    file: rule('tighten'),
    find: 'Math.max(minAvailable, pods.size)',
    replace: 'minAvailable',
  }),
  defect('drops replaced pods without a leader', 'a pod that is not selected is evicted freely', '50h', {
    file: rule('tighten'),
    find: '.filter(([name]) => !isScaledAway(name, facts, settings)',
    replace: '.filter(([name, uid]) => runningPod(name, facts)?.uid === uid && !isScaledAway(name, facts, settings)',
  }),
  defect('waits for the store before closing', 'a replaced pod counts as soon as it is Ready', '50l', {
    file: 'src/controller/reconciler.ts',
    find: 'if (closing) await budgetWriter.tighten(before, closing);',
    replace: '',
  }),
  defect('keeps a crash-looping pod selected', 'a broken pod must stay replaceable without quorum', '52i', {
    file: rule('tighten'),
    find: ' && !isBroken(runningPod(name, facts))',
    replace: '',
  }),
  defect('ignores other budgets', 'a pod with two budgets cannot be evicted', '50k', {
    file: rule('conflict'),
    find: 'if (!other) return undefined;',
    replace: 'if (other || !other) return undefined;',
  }),
  defect('ignores the lift annotation', 'the operator would recreate the budget', '53a', {
    file: rule('guard-state'),
    find: 'cluster.isGuardLifted === true',
    replace: 'false',
  }),
  defect('budget has no owner', 'it would outlive the RaftCluster', '53d', {
    file: 'src/controller/budgets/budget-object.ts',
    find: 'ownerReferences: [{',
    replace: 'owners: [{',
  }),
];

const stepDefects = [
  defect('removal reserves nothing', 'an eviction during 3→2 leaves one of two', '51a', {
    file: rule('reservation'),
    find: 'voters: afterwards + 1,',
    replace: 'voters: afterwards,',
  }),
  defect('scale-down reserves nothing', 'an eviction and the step stop two voters', '51c', {
    file: rule('reservation'),
    find: 'voters: futureQuorum(guarded) + 1,',
    replace: 'voters: futureQuorum(guarded),',
  }),
  defect('scale-up reserves nothing', 'the new voter raises the quorum', '51d', {
    file: rule('reservation'),
    find: 'futureQuorum(guarded, 1)',
    replace: 'futureQuorum(guarded)',
  }),
  defect('learners are not future voters', 'a promotion raises the quorum', '51e', {
    file: rule('desired-budget'),
    find: 'isVoter(member) || traits.promotesLearners !== true',
    replace: 'isVoter(member) || traits !== undefined',
  }),
  defect('reservation is written over a conflict', 'the conflict may be an eviction', '51b', {
    file: writer,
    find: 'await this.#write(cluster, reservation, existing);\n  }\n\n  /** Throws `StartOver` unless',
    replace: 'await this.tighten(cluster, reservation);\n  }\n\n  /** Throws `StartOver` unless',
  }),
  defect('reservation ignores granted evictions', 'currentHealthy shows an eviction only later', '51i', {
    file: 'src/controller/budgets/budget-object.ts',
    find: " - Object.keys(field(status, 'disruptedPods') ?? {}).length",
    replace: '',
  }),
  defect('reservation trusts the cached budget', 'an eviction may follow the confirming reads', '51i', {
    file: writer,
    find: 'if (healthy < reservation.healthy) throw',
    replace: 'if (healthy < 0) throw',
  }),
  defect('loosens during a removal', 'the reservation must outlast the request', '51j', {
    file: rule('guard'),
    find: 'desired && !context.inFlight ?',
    replace: 'desired && context ?',
  }),
  defect('last of two needs a spare voter', 'a planned 2→1 must work', '51g', {
    file: rule('reservation'),
    find: 'Math.min(minAvailable, needed.orAll)',
    replace: 'minAvailable + 1',
  }),
];

const rolloutDefects = [
  defect('holds no pod', 'the StatefulSet controller ignores budgets', '52c', {
    file: rule('guard'),
    find: '...(guard.rollouts && { heldPods }),',
    replace: '...(guard.rollouts && { heldPods: [] }),',
  }),
  defect(
    'rollout does not wait for the previous pod',
    'a Ready pod may not be live',
    '52b',
    withoutCheck('updatedPodsLive'),
  ),
  defect('evicts the leader without a transfer', 'that stops writes for an election', '52a', {
    file: rule('rollout'),
    find: 'traits.transfersLeadership !== true',
    replace: 'traits !== undefined',
  }),
  defect('holds a fix while quorum is lost', 'a new template may restore quorum', '52g', {
    file: rule('rollout'),
    find: 'if (duringOutage) return duringOutage;',
    replace: '',
  }),
  defect('releases a pod at once without a leader', 'an election is no outage', '52j', {
    file: rule('rollout'),
    find: 'const outagePatience = 30_000;',
    replace: 'const outagePatience = 0;',
  }),
  defect('releases a pod that has no PVC', 'it may hold the last copy of the data', '52k', {
    file: rule('rollout'),
    find: ' || set.claims.length === 0',
    replace: '',
  }),
  defect('held rollout blocks a scale-up', 'the rollout may be waiting for that voter', '52h', {
    file: 'src/membership/assess/min-safe-replicas/rolling.ts',
    find: 'if (isRolloutHeld(facts.cluster, settings)) return 0;',
    replace: '',
  }),
];

/** One for each safety mechanism of the disruption guard. */
export const disruptionDefects: readonly Defect[] = [...budgetDefects, ...stepDefects, ...rolloutDefects];
