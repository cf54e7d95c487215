import { wakeCommand } from '../../../api/annotations.ts';
import { budgetNameOf, liftCommand, uncheckedRisk } from '../../../api/disruption-guard.ts';
import { limits } from '../../../api/limits.ts';
import type { RaftClusterStatus } from '../../../api/raftcluster.ts';
import { sh } from '../../../api/shell.ts';
import { formatMilliTime } from '../../../ports/wall-time.ts';
import { knownSet } from '../../assess/min-safe-replicas.ts';
import { conflictIn } from '../../checks/identity-checks.ts';
import { dataPolicyOf } from '../../data/policies.ts';
import { changeOf } from '../../model/budget.ts';
import type { Budget, BudgetChange, KnownBudgets, OtherBudget } from '../../model/budget.ts';
import type { Member } from '../../model/evidence.ts';
import type { Explanation } from '../../model/explanation.ts';
import type { Facts } from '../../model/observation.ts';
import type { ConditionReport } from '../../model/records.ts';
import type { GuardSettings, Settings } from '../../model/settings.ts';
import type { Context } from '../../state/context.ts';
import { quorumOf } from '../../views/quorum.ts';
import { ordinalIn } from '../../views/responses.ts';
import { bypassedPods, bypassesOf } from './budget/bypass.ts';
import { evictionsAllowed, isVoter, knownSets } from './budget/guard-context.ts';
import { outdatedPods } from './budget/outdated-pods.ts';
import { podsOfMembers, protectedPods } from './budget/protected-pods.ts';
import type { RolloutPlan } from './rollout/rollout.ts';

/** What the disruption guard contributes to a decision, besides an action. It describes the budget as it is stored. */
export interface GuardReport<Words = Explanation> {
  /** The `DisruptionGuarded` condition. */
  readonly finding: ConditionReport<Words> | undefined;
  /** The `Stalled` condition, if a rollout needs a user. */
  readonly stalled?: ConditionReport | undefined;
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
type GuardState = Enabled | { readonly kind: 'inactive' | 'frozen'; readonly report: GuardReport<string> };

type Rollouts = Pick<RolloutPlan, 'releasedPods' | 'rollouts'>;

type Inputs = Pick<Context, 'facts' | 'settings' | 'traits' | 'memory'>;

/** Whether the operator may maintain a budget at all. `canTakeOver` says whether it could create one now. */
export function guardState(
  members: readonly Member[],
  context: Inputs,
  canTakeOver: (state: Enabled) => boolean,
): GuardState {
  const { facts, settings } = context;
  const { budgets, cluster } = facts;
  const { disruptionGuard: guard, namespace } = settings;
  const asleep = describeRefusedWake(context);
  if (!guard) {
    if (asleep === undefined) return withdrawn(undefined, facts);
    return withdrawn({ status: 'False', reason: 'RolloutsUnprotected', message: `The guard is off. ${asleep}` }, facts);
  }
  if (cluster.isGuardLifted === true) {
    const restore = sh`kubectl raft guard restore ${cluster.name} -n ${namespace}`;
    const message = sentences('The guard was lifted by an annotation.', asleep, `To enable it again: ${restore}`);
    return withdrawn({ status: 'False', reason: 'GuardLifted', message }, facts);
  }
  const status = keptStatus(members, facts, settings);
  const failed = (reason: 'BudgetUnavailable' | 'BudgetConflict', cause: string): GuardState => {
    const message = status ? sentences(cause, stillHeld(guard), asleep, liftAdvice(facts, settings)) : cause;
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

/** A suspended RaftCluster keeps its budget and its held pods, as if the operator were down, unless the guard is turned off. */
export function suspendedGuard(members: readonly Member[], context: Inputs): GuardReport<string> {
  const { facts, settings } = context;
  const state = guardState(members, context, () => false);
  if (state.kind !== 'enabled') return state.report;
  const message = sentences(
    'Live voters are not tracked while spec.suspend is true.',
    describeRefusedWake(context),
    state.guard.rollouts && state.isActive ? suspendedRollouts(state.budgets, context) : undefined,
    state.budgets.own && `The PodDisruptionBudget stays as it is. ${liftAdvice(facts, settings)}`,
  );
  return { finding: { status: 'Unknown', reason: 'Suspended', message }, status: keptStatus(members, facts, settings) };
}

function suspendedRollouts({ policyProblem, isPolicyOutdated }: KnownBudgets, { facts, settings }: Inputs): string {
  if (policyProblem !== undefined) return policyProblem;
  if (isPolicyOutdated === true)
    return 'Rollouts are not guarded, because the admission policy is older than the operator: apply config/rbac-disruption.';
  const resume = sh`kubectl raft resume ${facts.cluster.name} -n ${settings.namespace}`;
  return `Rolling updates wait until you run \`${resume}\`.`;
}

/** Undefined unless the controller has work that the guard allows, and the operator has failed to wake it. */
export function describeRefusedWake({ memory, settings }: Pick<Context, 'memory' | 'settings'>): string | undefined {
  if (!memory.refusedWake) return undefined;
  const { set, cause, at } = memory.refusedWake;
  const command = wakeCommand(set, settings.namespace, formatMilliTime(at));
  return `Kubernetes may take 17 minutes to retry a pod that is no longer held. To make it retry now, run \`${command}\`. ${cause}`;
}

function sentences(...parts: readonly (string | undefined)[]): string {
  return parts.filter(Boolean).join(' ');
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
  rollout: Rollouts | undefined,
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
function rolloutStatus(context: Pick<Context, 'facts' | 'settings'>, plan: Rollouts | undefined) {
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
  const held = heldPods(members, facts, settings);
  const status = statusOf(own, held, { facts, settings }, uncheckedRollouts(held, facts, settings));
  if (facts.budgets?.kind === 'known') return own || before ? status : undefined;
  return before && { ...status, minAvailable: before.minAvailable, evictionsAllowed: before.evictionsAllowed };
}

/** Without a plan nothing is known of a rollout, and whoever hands it to Kubernetes has to be warned. */
function uncheckedRollouts(held: readonly string[], facts: Facts, settings: Settings): Rollouts {
  const rollouts = knownSets({ facts, settings })
    .filter((set) => set.strategy !== 'OnDelete' && outdatedPods(set, facts).some(({ pod }) => held.includes(pod.name)))
    .map((set) => ({ statefulSet: set.name, revision: String(set.revision), bypassRisk: uncheckedRisk(set) }));
  return { rollouts };
}

function stillHeld({ rollouts }: GuardSettings): string {
  return `Until then, an existing budget is not updated${rollouts ? ', and rollouts wait' : ''}.`;
}

/** The status names the budget until that is known to be gone, so that a restarted operator still deletes it. */
function withdrawn(finding: ConditionReport<string> | undefined, facts: Facts): GuardState {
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
