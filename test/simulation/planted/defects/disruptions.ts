import type { Defect, Edit } from '../defect.ts';

const writer = 'src/controller/execute/budget-writer.ts';
const desired = 'src/membership/plan/disruption/budget/desired-budget.ts';
const closed = 'src/membership/plan/disruption/budget/closed-budget.ts';
const reservation = 'src/membership/plan/disruption/budget/reservation.ts';
const guard = 'src/membership/plan/disruption/guard.ts';
const state = 'src/membership/plan/disruption/guard-state.ts';

export function defect(name: string, why: string, likely: string, ...edits: readonly [Edit, ...Edit[]]): Defect {
  return { name: `guard: ${name}`, why, likely, edits };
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
  defect('ignores joining pods', 'a new voter raises the quorum before the operator sees it', '51e', {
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
    file: 'src/controller/budgets/budget-upkeep.ts',
    find: 'this.#changeFor(cluster, closingOnChange)',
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
    file: 'src/controller/budgets/budget-upkeep.ts',
    find: 'return { status, retryAfter',
    replace: 'return { status: statusOnceWritten, retryAfter',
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
    find: 'futureQuorum(guarded, -1) + 1',
    replace: 'futureQuorum(guarded, -1)',
  }),
  defect('scale-down reserves nothing', 'an eviction and the step stop two voters', '51c', {
    file: reservation,
    find: 'futureQuorum(guarded) + 1',
    replace: 'futureQuorum(guarded)',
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
    find: ' - Object.keys(status?.disruptedPods ?? {}).length',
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
    find: 'Math.min(minAvailable, guarded.context.raft.voters.length)',
    replace: 'minAvailable + 1',
  }),
];

/** One for each safety mechanism of the disruption budget. */
export const disruptionDefects: readonly Defect[] = [...budgetDefects, ...stepDefects];
