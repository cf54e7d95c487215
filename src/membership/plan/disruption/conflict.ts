import { budgetNameOf } from '../../../api/disruption-guard.ts';
import { knownSet } from '../../assess/min-safe-replicas/margin.ts';
import { conflictIn } from '../../checks/identity-checks.ts';
import type { KnownBudgets, OtherBudget } from '../../model/budget.ts';
import type { Member } from '../../model/evidence.ts';
import type { Facts } from '../../model/observation.ts';
import type { Settings } from '../../model/settings.ts';
import { ordinalIn } from '../../views/answers.ts';
import { quorum } from '../../views/quorum.ts';
import { isVoter } from './guard-context.ts';
import { podsOfMembers } from './protected-pods.ts';

/** Why the operator cannot write its budget, if another one has its name. */
export function nameConflict({ others }: KnownBudgets, facts: Facts, settings: Settings): string | undefined {
  const name = budgetNameOf(facts.cluster.name);
  if (!others.some((other) => other.name === name)) return undefined;
  return (
    `PodDisruptionBudget ${name} exists and does not belong to this RaftCluster. If an earlier RaftCluster left it ` +
    `behind, delete it once a leader is verified (kubectl -n ${settings.namespace} delete pdb ${name}).`
  );
}

interface Readiness {
  readonly isActive: boolean;
  /** Whether the operator would create its budget as soon as the other one is gone. */
  readonly canTakeOver: () => boolean;
}

/** What else claims these members, and what to do. A budget on non-voters alone is no conflict. */
export function budgetConflict(
  { own, others }: KnownBudgets,
  members: readonly Member[],
  facts: Facts,
  settings: Settings,
  { isActive, canTakeOver }: Readiness,
): string | undefined {
  const rival = conflictIn(facts, settings);
  if (rival !== undefined) return rival;
  const voters = members.filter(isVoter);
  const guarded = new Set([...podsOfMembers(voters, settings), ...(own?.pods.keys() ?? [])]);
  const other = others.find(({ pods }) => pods.some((pod) => voters.length === 0 || guarded.has(pod)));
  if (!other) return undefined;
  const advice = adviceOn(other, quorum(voters.length), facts, settings, isActive || canTakeOver());
  return isActive
    ? `PodDisruptionBudget ${other.name} also selects the voters, and a pod with two budgets cannot be evicted. ` +
        `Drains and guarded rollouts wait until one is gone. ${advice}`
    : `PodDisruptionBudget ${other.name} already selects the voters, and a pod with two budgets cannot be evicted. ` +
        `The operator guards neither evictions nor rollouts. ${advice}`;
}

/** Never advises disabling a budget that protects data better than the operator's would, or that the operator cannot replace. */
function adviceOn(other: OtherBudget, needed: number, facts: Facts, settings: Settings, isReplaced: boolean): string {
  const { store, targets, disruptionGuard } = settings;
  if (store.chartBudget === undefined)
    return `Keep it: ${store.name} pods also hold data outside the Raft log, which a budget for quorum does not protect.`;
  const replicas = targets
    .filter(({ set }) => other.pods.some((pod) => ordinalIn(set, pod) !== undefined))
    .reduce((sum, target) => sum + (knownSet(target, facts)?.replicas ?? 0), 0);
  if (other.expectedPods > Math.max(replicas, other.pods.length))
    return 'It also protects pods of other workloads. Keep it, and exclude the voters from its selector.';
  if (!isReplaced)
    return 'Keep it: the operator cannot take over until it has verified a leader and its live voters. See the Ready condition.';
  const spare = other.desiredHealthy - needed;
  const isStricter = needed > 1 && spare > Number(disruptionGuard?.spareVoters);
  const first = isStricter ? `To keep as many pods available, set spec.disruptionGuard.spareVoters to ${spare}. ` : '';
  return `${first}To use the guard, remove that budget. ${store.chartBudget}`;
}
