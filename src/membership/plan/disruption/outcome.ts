import type { Budget, KnownBudgets, OtherBudget } from '../../model/budget.ts';
import type { GuardSettings } from '../../model/settings.ts';
import type { GuardContext } from './budget/guard-context.ts';
import type { RolloutPlan } from './rollout/rollout.ts';

/** What became of the disruption guard in one decision. `diagnose/guard` puts it into words. */
export type GuardOutcome = Maintained | Unmaintained;

export interface Maintained {
  readonly kind: 'maintained';
  readonly guarded: GuardContext;
  readonly budgets: KnownBudgets;
  readonly conflict: BudgetConflict | undefined;
  /** The budget that Kubernetes enforces. */
  readonly stored: Budget | undefined;
  /** The budget that it has to enforce for quorum to be safe. */
  readonly safe: Budget | undefined;
  /** Why the last write failed. */
  readonly failure: string | undefined;
  /** Undefined unless rollouts are guarded. */
  readonly rollout: RolloutPlan | undefined;
}

/** None of these needs a poll of the store. */
export type Unmaintained =
  | { readonly kind: 'off' }
  | { readonly kind: 'lifted' }
  /** PodDisruptionBudgets have not been read yet. */
  | { readonly kind: 'unread' }
  /** `stillHolds` is present if the guard has been active. */
  | { readonly kind: 'failed'; readonly cause: BudgetFailure; readonly stillHolds: GuardSettings | undefined }
  | { readonly kind: 'suspended'; readonly budgets: KnownBudgets; readonly holdsRollouts: boolean };

export type BudgetFailure = BudgetConflict | { readonly kind: 'unavailable'; readonly message: string };

export type BudgetConflict =
  /** Another budget has the name of the operator's. */
  | { readonly kind: 'nameTaken' }
  /** Another RaftCluster covers the voters. */
  | { readonly kind: 'rival'; readonly message: string }
  | OtherBudgetConflict;

export interface OtherBudgetConflict {
  readonly kind: 'otherBudget';
  readonly other: OtherBudget;
  readonly quorum: number;
  /** The guard has begun to protect pods. */
  readonly isActive: boolean;
  /** The operator has its own budget, or would create it as soon as the other one is gone. */
  readonly isReplaced: boolean;
}
