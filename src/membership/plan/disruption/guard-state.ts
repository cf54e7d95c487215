import type { RaftClusterStatus } from '../../../api/raftcluster.ts';
import { disruptionGuardKey, liftCommand } from '../../../api/disruption-guard.ts';
import type { BudgetChange, KnownBudgets } from '../../model/budget.ts';
import type { Member } from '../../model/evidence.ts';
import type { Finding } from '../../model/finding.ts';
import type { Facts } from '../../model/observation.ts';
import type { GuardSettings, Settings } from '../../model/settings.ts';
import { budgetConflict } from './conflict.ts';
import { changeOf } from './tighten.ts';

/** What the disruption guard contributes to a decision, besides an action. */
export interface GuardReport {
  /** The `DisruptionGuarded` condition. */
  readonly finding: Finding | undefined;
  readonly status: RaftClusterStatus['disruptionGuard'];
  /** Tightens or withdraws the budget. It needs no confirmation, and is written before the status. */
  readonly change?: BudgetChange | undefined;
}

export type GuardState =
  | { readonly kind: 'enabled'; readonly guard: GuardSettings; readonly budgets: KnownBudgets }
  /** `syncing`: the guard is enabled, and the budgets have not been read yet. */
  | { readonly kind: 'inactive' | 'syncing'; readonly report: GuardReport };

/** Whether the operator may maintain a budget at all. This does not depend on the store's responses. */
export function guardState(members: readonly Member[], facts: Facts, settings: Settings): GuardState {
  const { budgets, cluster } = facts;
  const { disruptionGuard: guard, namespace } = settings;
  const inactive = (finding?: Finding): GuardState => ({ kind: 'inactive', report: withdrawal(finding, facts) });
  if (!guard) return inactive();
  if (cluster.isGuardLifted === true) {
    const restore = `kubectl -n ${namespace} annotate raft ${cluster.name} ${disruptionGuardKey}-`;
    const message = `The guard was lifted by an annotation. To enable it again: ${restore}`;
    return inactive({ status: 'False', reason: 'GuardLifted', message });
  }
  if (!budgets) {
    const { conditions, disruptionGuard: status } = cluster.status;
    return {
      kind: 'syncing',
      report: { finding: conditions?.find(({ type }) => type === 'DisruptionGuarded'), status },
    };
  }
  if (budgets.kind === 'unavailable') return inactive(unavailable(budgets.message, facts, settings));
  const conflict = budgetConflict(budgets, members, facts, settings);
  if (conflict !== undefined) return inactive({ status: 'False', reason: 'BudgetConflict', message: conflict });
  return { kind: 'enabled', guard, budgets };
}

/** A suspended RaftCluster keeps its budget as it is, unless the guard is turned off. */
export function suspendedGuard(members: readonly Member[], facts: Facts, settings: Settings): GuardReport {
  const state = guardState(members, facts, settings);
  if (state.kind !== 'enabled') return state.report;
  const frozen = state.budgets.own ? ` The PodDisruptionBudget stays as it is. ${liftAdvice(facts, settings)}` : '';
  const message = `Rollouts are not guarded, and live voters are not tracked, while spec.suspend is true.${frozen}`;
  return { finding: { status: 'Unknown', reason: 'Suspended', message }, status: unheld(facts) };
}

export function unavailable(cause: string, facts: Facts, settings: Settings): Finding {
  const stale =
    facts.cluster.status.disruptionGuard && ` An existing budget is not updated. ${liftAdvice(facts, settings)}`;
  return { status: 'False', reason: 'BudgetUnavailable', message: `${cause}${stale ?? ''}` };
}

export function liftAdvice({ cluster }: Pick<Facts, 'cluster'>, { namespace }: Settings): string {
  return `To lift the guard: ${liftCommand(cluster.name, namespace)}`;
}

function withdrawal(finding: Finding | undefined, facts: Facts): GuardReport {
  const { budgets } = facts;
  const change = budgets?.kind === 'known' ? changeOf(budgets.own, undefined) : undefined;
  return { finding, status: unheld(facts), change };
}

/** The status names the budget until that is known to be gone, so that a restarted operator still deletes it. */
export function unheld({ cluster, budgets }: Facts): GuardReport['status'] {
  const { disruptionGuard } = cluster.status;
  if (!disruptionGuard || (budgets?.kind === 'known' && !budgets.own)) return undefined;
  const { heldPods: _, ...status } = disruptionGuard;
  return status;
}
