import { findingOf, restoreFinding } from '../../../api/advice/finding.ts';
import type { Finding } from '../../../api/advice/finding.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences } from '../../../api/advice/text.ts';
import type { KnownBudgets } from '../../model/budget.ts';
import type { ConditionReport } from '../../model/records.ts';
import type { GuardOutcome, Unmaintained } from '../../plan/disruption/outcome.ts';
import { describeBudget } from './budget.ts';
import { describeConflict } from './conflict.ts';
import { describeRefusedWake, liftAdvice, siteOf } from './overrides.ts';
import type { Unpolled } from './overrides.ts';

/** What the disruption guard has to tell its users. */
export interface GuardDiagnosis {
  /** The `DisruptionGuarded` condition. */
  readonly condition: ConditionReport<Message> | undefined;
  /** The `Stalled` condition, if a rollout needs a user. */
  readonly stalled?: ConditionReport | undefined;
  /** Empty while the guard is off, or holds nothing and has no step. */
  readonly findings: readonly Finding[];
}

/** Needs no poll of the store unless the budget is maintained, so a suspended RaftCluster has a diagnosis too. */
export function diagnoseGuard(outcome: GuardOutcome, context: Unpolled): GuardDiagnosis {
  if (outcome.kind === 'unread') return unchanged(context);
  if (outcome.kind === 'maintained') {
    const condition = describeBudget(outcome);
    return { condition, findings: findingsIn(condition) };
  }
  const condition = describeUnmaintained(outcome, context);
  const findings = findingsIn(condition);
  return {
    condition,
    findings: outcome.kind === 'suspended' ? findings.map((each) => resumeFirst(each, context)) : findings,
  };
}

function findingsIn(condition: GuardDiagnosis['condition']): readonly Finding[] {
  if (!condition) return [];
  const finding = findingOf({ source: 'DisruptionGuard', cause: condition.reason, subjects: [] }, condition.message);
  // An open budget can still leave work to the user, such as an update with OnDelete.
  return condition.reason === 'EvictionsAllowed' && finding.steps.length === 0 ? [] : [finding];
}

/** A restarted operator reports what it did before, so that it has nothing to write. */
function unchanged(context: Unpolled): GuardDiagnosis {
  const { conditions = [], findings = [] } = context.facts.cluster.status;
  const stored = conditions.find(({ type }) => type === 'DisruptionGuarded');
  return {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a reason of a newer version is only written back
    condition: stored as GuardDiagnosis['condition'],
    findings: findings
      .filter(({ source }) => source === 'DisruptionGuard')
      .map((finding) => restoreFinding(finding, siteOf(context))),
  };
}

/** Resuming ends every effect of a suspension, and risks nothing. */
function resumeFirst(finding: Finding, context: Unpolled): Finding {
  const resume = step({ kind: 'Resume', ...siteOf(context) }, { lead: 'To track them again, run' });
  const first = finding.steps.find(({ command }) => command.kind === 'Resume') ?? resume;
  return { ...finding, steps: [first, ...finding.steps.filter((each) => each !== first)] };
}

function describeUnmaintained(
  outcome: Exclude<Unmaintained, { readonly kind: 'unread' }>,
  context: Unpolled,
): GuardDiagnosis['condition'] {
  const asleep = describeRefusedWake(context);
  switch (outcome.kind) {
    case 'off':
      if (asleep === undefined) return undefined;
      return { status: 'False', reason: 'RolloutsUnprotected', message: sentences('The guard is off.', asleep) };
    case 'lifted': {
      const restore = step(
        { kind: 'RestoreGuard', ...siteOf(context) },
        { lead: 'To enable it again:', form: 'bare', tail: '' },
      );
      const message = sentences('The guard was lifted by an annotation.', asleep, restore);
      return { status: 'False', reason: 'GuardLifted', message };
    }
    case 'failed': {
      const { cause, stillHolds } = outcome;
      const reason = cause.kind === 'unavailable' ? 'BudgetUnavailable' : 'BudgetConflict';
      const why = describeConflict(cause, context);
      if (!stillHolds) return { status: 'False', reason, message: why };
      const held = `Until then, an existing budget is not updated${stillHolds.rollouts ? ', and rollouts wait' : ''}.`;
      return { status: 'False', reason, message: sentences(why, held, asleep, liftAdvice(context)) };
    }
    case 'suspended': {
      const message = sentences(
        'Live voters are not tracked while spec.suspend is true.',
        asleep,
        outcome.holdsRollouts && suspendedRollouts(outcome.budgets, context),
        outcome.budgets.own && sentences('The PodDisruptionBudget stays as it is.', liftAdvice(context)),
      );
      return { status: 'Unknown', reason: 'Suspended', message };
    }
  }
}

function suspendedRollouts({ policyProblem, isPolicyOutdated }: KnownBudgets, context: Unpolled): Message {
  if (policyProblem !== undefined) return policyProblem;
  const site = siteOf(context);
  const outdated =
    'Rollouts are not guarded, because the admission policy is older than the operator: apply config/rbac-disruption';
  return sentences(
    isPolicyOutdated === true
      ? step({ kind: 'UpdateRolloutPolicy', namespace: site.namespace }, { lead: outdated })
      : step({ kind: 'Resume', ...site }, { lead: 'Rolling updates wait until you run' }),
  );
}
