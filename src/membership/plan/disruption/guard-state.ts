import { budgetNameOf, uncheckedRisk } from '../../../api/disruption-guard.ts';
import { limits } from '../../../api/limits.ts';
import type { RaftClusterStatus } from '../../../api/raftcluster.ts';
import { describeRival } from '../../checks/identity-checks.ts';
import { changeOf } from '../../model/budget.ts';
import type { Budget, BudgetChange, KnownBudgets } from '../../model/budget.ts';
import type { Member } from '../../model/evidence.ts';
import type { Facts } from '../../model/observation.ts';
import type { GuardSettings, Settings } from '../../model/settings.ts';
import type { Context } from '../../state/context.ts';
import { quorumOf } from '../../views/quorum.ts';
import { bypassedPods, bypassesOf } from './budget/bypass.ts';
import { evictionsAllowed, isVoter, knownSets } from './budget/guard-context.ts';
import { outdatedPods } from './budget/outdated-pods.ts';
import { podsOfMembers, protectedPods } from './budget/protected-pods.ts';
import type { BudgetConflict, BudgetFailure, GuardOutcome, Unmaintained } from './outcome.ts';
import type { RolloutPlan } from './rollout/rollout.ts';

/** What the disruption guard contributes to a decision, besides an action. It describes the budget as it is stored. */
export interface GuardReport<Outcome = GuardOutcome> {
  readonly outcome: Outcome;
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
  readonly conflict?: BudgetConflict | undefined;
}

/** `inactive`: nothing is protected. `frozen`: pods may be protected, but the budget cannot be maintained. */
type GuardState = Enabled | { readonly kind: 'inactive' | 'frozen'; readonly report: GuardReport<Unmaintained> };

type Rollouts = Pick<RolloutPlan, 'releasedPods' | 'rollouts'>;

type Inputs = Pick<Context, 'facts' | 'settings'>;

/** Whether the operator may maintain a budget at all. `canTakeOver` says whether it could create one now. */
export function guardState(
  members: readonly Member[],
  context: Inputs,
  canTakeOver: (state: Enabled) => boolean,
): GuardState {
  const { facts, settings } = context;
  const { budgets, cluster } = facts;
  const { disruptionGuard: guard } = settings;
  if (!guard) return withdrawn({ kind: 'off' }, facts);
  if (cluster.isGuardLifted === true) return withdrawn({ kind: 'lifted' }, facts);
  const status = keptStatus(members, facts, settings);
  const failed = (cause: BudgetFailure): GuardState => {
    const outcome = { kind: 'failed', cause, stillHolds: status && guard } as const;
    return { kind: status ? 'frozen' : 'inactive', report: { outcome, status } };
  };
  if (!budgets) return { kind: 'frozen', report: { outcome: { kind: 'unread' }, status } };
  if (budgets.kind === 'unavailable') return failed(budgets);
  if (budgets.others.some(({ name }) => name === budgetNameOf(cluster.name))) return failed({ kind: 'nameTaken' });
  const state = { kind: 'enabled', guard, budgets, isActive: status !== undefined } as const;
  const conflict = budgetConflict(budgets, members, context, {
    isActive: state.isActive,
    canTakeOver: () => canTakeOver(state),
  });
  return conflict === undefined || state.isActive ? { ...state, conflict } : failed(conflict);
}

/** A suspended RaftCluster keeps its budget and its held pods, as if the operator were down, unless the guard is turned off. */
export function suspendedGuard(members: readonly Member[], context: Inputs): GuardReport<Unmaintained> {
  const { facts, settings } = context;
  const state = guardState(members, context, () => false);
  if (state.kind !== 'enabled') return state.report;
  const { guard, budgets, isActive } = state;
  const outcome = { kind: 'suspended', budgets, holdsRollouts: guard.rollouts && isActive } as const;
  return { outcome, status: keptStatus(members, facts, settings) };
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

/** The status of a guard that has been active. While budgets cannot be read, its numbers are the last known ones. */
function keptStatus(members: readonly Member[], facts: Facts, settings: Settings): GuardReport['status'] {
  const [own, before] = [ownBudget(facts), facts.cluster.status.disruptionGuard];
  const held = heldPods(members, facts, settings);
  const status = statusOf(own, held, { facts, settings }, uncheckedRollouts(held, facts, settings));
  if (facts.budgets?.kind === 'known') return own || before ? status : undefined;
  return before && { ...status, minAvailable: before.minAvailable, evictionsAllowed: before.evictionsAllowed };
}

/** Without a plan nothing is known of a rollout, and a user who hands it to Kubernetes has to be warned. */
function uncheckedRollouts(held: readonly string[], facts: Facts, settings: Settings): Rollouts {
  const rollouts = knownSets({ facts, settings })
    .filter((set) => set.strategy !== 'OnDelete' && outdatedPods(set, facts).some(({ pod }) => held.includes(pod.name)))
    .map((set) => ({ statefulSet: set.name, revision: String(set.revision), bypassRisk: uncheckedRisk(set) }));
  return { rollouts };
}

/** The status names the budget until that is known to be gone, so that a restarted operator still deletes it. */
function withdrawn(outcome: Unmaintained, facts: Facts): GuardState {
  const own = ownBudget(facts);
  const before = facts.cluster.status.disruptionGuard;
  const change = changeOf(own, undefined);
  if (!before || (facts.budgets?.kind === 'known' && !own))
    return { kind: 'inactive', report: { outcome, status: undefined, change } };
  const { heldPods: _held, releasedPods: _released, rollouts: _rollouts, bypasses: _bypasses, ...status } = before;
  return { kind: 'inactive', report: { outcome, status, change } };
}

function ownBudget({ budgets }: Facts): Budget | undefined {
  return budgets?.kind === 'known' ? budgets.own : undefined;
}

interface Readiness {
  readonly isActive: boolean;
  /** Whether the operator would create its budget as soon as the other one is gone. */
  readonly canTakeOver: () => boolean;
}

/** Which other budget or RaftCluster covers these voters. Non-voters alone are no conflict. */
function budgetConflict(
  { own, others }: KnownBudgets,
  members: readonly Member[],
  context: Inputs,
  { isActive, canTakeOver }: Readiness,
): BudgetConflict | undefined {
  const { facts, settings } = context;
  const rival = describeRival(facts, settings);
  if (rival !== undefined) return { kind: 'rival', message: rival };
  const voters = members.filter(isVoter);
  const guarded = new Set([...podsOfMembers(voters, settings), ...(own?.pods.keys() ?? [])]);
  const other = others.find(({ pods }) => pods.some((pod) => voters.length === 0 || guarded.has(pod)));
  if (!other) return undefined;
  return {
    kind: 'otherBudget',
    other,
    quorum: quorumOf(voters.length),
    isActive,
    isReplaced: isActive || canTakeOver(),
  };
}
