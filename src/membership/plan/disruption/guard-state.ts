import { budgetNameOf, liftCommand } from '../../../api/disruption-guard.ts';
import { limits } from '../../../api/limits.ts';
import type { RaftClusterStatus } from '../../../api/raftcluster.ts';
import { sh } from '../../../api/shell.ts';
import { knownSet } from '../../assess/min-safe-replicas.ts';
import { conflictIn } from '../../checks/identity-checks.ts';
import { dataPolicyOf } from '../../data/policies.ts';
import { changeOf } from '../../model/budget.ts';
import type { Budget, BudgetChange, KnownBudgets, OtherBudget } from '../../model/budget.ts';
import type { Member } from '../../model/evidence.ts';
import type { Facts } from '../../model/observation.ts';
import type { Finding } from '../../model/records.ts';
import type { GuardSettings, Settings } from '../../model/settings.ts';
import type { Context } from '../../state/context.ts';
import { quorumOf } from '../../views/quorum.ts';
import { ordinalIn } from '../../views/responses.ts';
import { bypassedPods, bypassesOf } from './budget/bypass.ts';
import { evictionsAllowed, isVoter } from './budget/guard-context.ts';
import { podsOfMembers, protectedPods } from './budget/protected-pods.ts';
import type { RolloutPlan } from './rollout/rollout.ts';

/** What the disruption guard contributes to a decision, besides an action. It describes the budget as it is stored. */
export interface GuardReport {
  /** The `DisruptionGuarded` condition. */
  readonly finding: Finding | undefined;
  readonly status: RaftClusterStatus['disruptionGuard'];
  /** Tightens or withdraws the budget. It needs no confirmation, and is written before the status. */
  readonly change?: BudgetChange | undefined;
}

export interface Enabled {
  readonly kind: 'enabled';
  readonly guard: GuardSettings;
  readonly budgets: KnownBudgets;
  /** The guard has begun to protect pods. From then on only the user ends that. */
  readonly isActive: boolean;
  /** Another budget or RaftCluster has appeared since. */
  readonly conflict?: string | undefined;
}

/** `inactive`: nothing is protected. `frozen`: pods may be protected, but the budget cannot be maintained. */
type GuardState = Enabled | { readonly kind: 'inactive' | 'frozen'; readonly report: GuardReport };

type Inputs = Pick<Context, 'facts' | 'settings' | 'traits'>;

/** Whether the operator may maintain a budget at all. `canTakeOver` says whether it could create one now. */
export function guardState(
  members: readonly Member[],
  context: Inputs,
  canTakeOver: (state: Enabled) => boolean,
): GuardState {
  const { facts, settings } = context;
  const { budgets, cluster } = facts;
  const { disruptionGuard: guard, namespace } = settings;
  if (!guard) return withdrawn(undefined, facts);
  if (cluster.isGuardLifted === true) {
    const restore = sh`kubectl raft guard restore ${cluster.name} -n ${namespace}`;
    const message = `The guard was lifted by an annotation. To enable it again: ${restore}`;
    return withdrawn({ status: 'False', reason: 'GuardLifted', message }, facts);
  }
  const status = keptStatus(members, facts, settings);
  const failed = (reason: 'BudgetUnavailable' | 'BudgetConflict', cause: string): GuardState => {
    const message = status ? `${cause} ${stillHeld(guard)} ${liftAdvice(facts, settings)}` : cause;
    return { kind: status ? 'frozen' : 'inactive', report: { finding: { status: 'False', reason, message }, status } };
  };
  if (!budgets) {
    const finding = cluster.status.conditions?.find(({ type }) => type === 'DisruptionGuarded');
    return { kind: 'frozen', report: { finding, status } };
  }
  if (budgets.kind === 'unavailable') return failed('BudgetUnavailable', budgets.message);
  const taken = nameConflict(budgets, facts, settings);
  if (taken !== undefined) return failed('BudgetConflict', taken);
  const state = { kind: 'enabled', guard, budgets, isActive: status !== undefined } as const;
  const conflict = budgetConflict(budgets, members, context, {
    isActive: state.isActive,
    canTakeOver: () => canTakeOver(state),
  });
  return conflict === undefined || state.isActive ? { ...state, conflict } : failed('BudgetConflict', conflict);
}

/**
 * A suspended RaftCluster keeps its budget as it is, unless the guard is turned off. The admission policy ignores its held pods,
 * and holds them again from the moment it is resumed.
 */
export function suspendedGuard(members: readonly Member[], context: Inputs): GuardReport {
  const { facts, settings } = context;
  const state = guardState(members, context, () => false);
  if (state.kind !== 'enabled') return state.report;
  const frozen = state.budgets.own ? ` The PodDisruptionBudget stays as it is. ${liftAdvice(facts, settings)}` : '';
  const message = `Rollouts are not guarded, and live voters are not tracked, while spec.suspend is true.${frozen}`;
  return { finding: { status: 'Unknown', reason: 'Suspended', message }, status: keptStatus(members, facts, settings) };
}

/** The pods that the StatefulSet controller may not delete: every pod that the status or the budget has protected, and the voters. */
export function heldPods(members: readonly Member[], facts: Facts, settings: Settings): readonly string[] {
  const before = facts.cluster.status.disruptionGuard?.heldPods ?? [];
  return protectedPods([...before, ...(ownBudget(facts)?.pods.keys() ?? [])], members, facts, settings);
}

/** What `stored` enforces. Without it, every held pod can be evicted. */
export function statusOf(
  stored: Budget | undefined,
  held: readonly string[],
  context: Pick<Context, 'facts' | 'settings'>,
  rollout?: RolloutPlan,
): NonNullable<GuardReport['status']> {
  const { facts, settings } = context;
  const budget = stored ?? { pods: new Map(held.map((pod) => [pod, ''])), minAvailable: 0, labels: '' };
  return {
    podDisruptionBudget: budgetNameOf(facts.cluster.name),
    minAvailable: budget.minAvailable,
    evictionsAllowed: evictionsAllowed(budget, facts),
    ...(settings.disruptionGuard?.rollouts === true && { heldPods: [...held], ...rolloutStatus(context, rollout) }),
  };
}

/** A bypass needs neither the store nor the budget, so it also works without a `plan`. */
function rolloutStatus(context: Pick<Context, 'facts' | 'settings'>, plan: RolloutPlan | undefined) {
  const { releasedPods: stopped = [], rollouts = [] } = plan ?? {};
  const bypasses = bypassesOf(context);
  const releasedPods = [
    ...bypassedPods(context).map(({ pod: { name, uid } }) => ({ name, uid })),
    ...stopped.map(({ name, uid }) => ({ name, uid, whileStopped: true })),
  ].slice(0, limits.members);
  return {
    ...(releasedPods.length > 0 && { releasedPods }),
    ...(rollouts.length > 0 && { rollouts }),
    ...(bypasses.length > 0 && { bypasses }),
  };
}

export function liftAdvice(
  { cluster: { name } }: Pick<Facts, 'cluster'>,
  { namespace }: Settings,
  risk = 'quorum',
): string {
  const command = sh`kubectl raft guard lift ${name} -n ${namespace}`;
  return `To lift the guard and risk ${risk}, run \`${command}\`. Without the plugin: ${liftCommand(name, namespace)}`;
}

/** For a message that has room for one command only. */
export function plainLiftAdvice({ cluster }: Pick<Facts, 'cluster'>, { namespace }: Settings, risk: string): string {
  return `To lift the guard and risk ${risk}: ${liftCommand(cluster.name, namespace)}`;
}

/** The status of a guard that has been active. While budgets cannot be read, its numbers are the last known ones. */
function keptStatus(members: readonly Member[], facts: Facts, settings: Settings): GuardReport['status'] {
  const [own, before] = [ownBudget(facts), facts.cluster.status.disruptionGuard];
  const status = statusOf(own, heldPods(members, facts, settings), { facts, settings });
  if (facts.budgets?.kind === 'known') return own || before ? status : undefined;
  return before && { ...status, minAvailable: before.minAvailable, evictionsAllowed: before.evictionsAllowed };
}

function stillHeld({ rollouts }: GuardSettings): string {
  return `Until then, an existing budget is not updated${rollouts ? ', and rollouts wait' : ''}.`;
}

/** The status names the budget until that is known to be gone, so that a restarted operator still deletes it. */
function withdrawn(finding: Finding | undefined, facts: Facts): GuardState {
  const own = ownBudget(facts);
  const before = facts.cluster.status.disruptionGuard;
  const change = changeOf(own, undefined);
  if (!before || (facts.budgets?.kind === 'known' && !own))
    return { kind: 'inactive', report: { finding, status: undefined, change } };
  const { heldPods: _held, releasedPods: _released, rollouts: _rollouts, bypasses: _bypasses, ...status } = before;
  return { kind: 'inactive', report: { finding, status, change } };
}

function ownBudget({ budgets }: Facts): Budget | undefined {
  return budgets?.kind === 'known' ? budgets.own : undefined;
}

/** Why the operator cannot write its budget, if another one has its name. */
function nameConflict({ others }: KnownBudgets, facts: Facts, settings: Settings): string | undefined {
  const name = budgetNameOf(facts.cluster.name);
  if (!others.some((other) => other.name === name)) return undefined;
  return (
    `PodDisruptionBudget ${name} exists and does not belong to this RaftCluster. If an earlier RaftCluster left it ` +
    `behind, delete it once a leader is verified (${sh`kubectl -n ${settings.namespace} delete pdb ${name}`}).`
  );
}

interface Readiness {
  readonly isActive: boolean;
  /** Whether the operator would create its budget as soon as the other one is gone. */
  readonly canTakeOver: () => boolean;
}

/** Which other budget or RaftCluster covers these voters, and the remedy. Non-voters alone are no conflict. */
function budgetConflict(
  { own, others }: KnownBudgets,
  members: readonly Member[],
  context: Inputs,
  { isActive, canTakeOver }: Readiness,
): string | undefined {
  const { facts, settings } = context;
  const rival = conflictIn(facts, settings);
  if (rival !== undefined) return rival;
  const voters = members.filter(isVoter);
  const guarded = new Set([...podsOfMembers(voters, settings), ...(own?.pods.keys() ?? [])]);
  const other = others.find(({ pods }) => pods.some((pod) => voters.length === 0 || guarded.has(pod)));
  if (!other) return undefined;
  const advice = adviceOn(other, quorumOf(voters.length), context, isActive || canTakeOver());
  return isActive
    ? `PodDisruptionBudget ${other.name} also selects the voters, and a pod with two budgets cannot be evicted. ` +
        `Drains and guarded rollouts wait until one is gone. ${advice}`
    : `PodDisruptionBudget ${other.name} already selects the voters, and a pod with two budgets cannot be evicted. ` +
        `The operator guards neither evictions nor rollouts. ${advice}`;
}

/** Never advises disabling a budget that protects data better than the operator's would, or that the operator cannot replace. */
function adviceOn(other: OtherBudget, needed: number, context: Inputs, isReplaced: boolean): string {
  const { facts, settings } = context;
  const { store, statefulSets, disruptionGuard } = settings;
  if (store.chartBudget === undefined)
    return `Keep it, with maxUnavailable: 1. ${store.name} pods also hold data outside the Raft log, which a budget for quorum does not protect.`;
  const replicas = statefulSets
    .filter(({ set }) => other.pods.some((pod) => ordinalIn(set, pod) !== undefined))
    .reduce((sum, memberSet) => sum + (knownSet(memberSet, facts)?.replicas ?? 0), 0);
  if (other.expectedPods > Math.max(replicas, other.pods.length))
    return 'It also protects pods of other workloads. Keep it, and exclude the voters from its selector.';
  if (!isReplaced)
    return 'Keep it: the operator cannot take over until it has verified a leader and its live voters. See the Ready condition.';
  const spare = other.desiredHealthy - needed;
  const isStricter =
    !dataPolicyOf(context).sparesOneVoter && needed > 1 && spare > Number(disruptionGuard?.spareVoters);
  const first = isStricter ? `To keep as many pods available, set spec.disruptionGuard.spareVoters to ${spare}. ` : '';
  return `${first}To use the guard, remove that budget. ${store.chartBudget}`;
}
