import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { budgetNameOf } from '../../../api/disruption-guard.ts';
import { knownSet } from '../../assess/min-safe-replicas.ts';
import { dataPolicyOf } from '../../data/policies.ts';
import type { BudgetFailure, OtherBudgetConflict } from '../../plan/disruption/outcome.ts';
import { ordinalIn } from '../../views/responses.ts';
import { adviceOnRival } from '../advice/removal.ts';
import { siteOf } from './overrides.ts';
import type { Unpolled } from './overrides.ts';

/** Why the operator cannot have its own budget, and the remedy. */
export function describeConflict(conflict: BudgetFailure, context: Unpolled): Message {
  if (conflict.kind === 'rival') return sentences(conflict.message, adviceOnRival(context));
  if ('message' in conflict) return conflict.message;
  if (conflict.kind === 'nameTaken') return describeTakenName(context);
  const { other, isActive } = conflict;
  const state = isActive
    ? `PodDisruptionBudget ${other.name} also selects the voters, and a pod with two budgets cannot be evicted. ` +
      'Drains and guarded rollouts wait until one is gone.'
    : `PodDisruptionBudget ${other.name} already selects the voters, and a pod with two budgets cannot be evicted. ` +
      'The operator guards neither evictions nor rollouts.';
  return sentences(state, adviceOn(conflict, context));
}

function describeTakenName(context: Unpolled): Message {
  const deletion = step(
    { kind: 'DeleteLeftOverBudget', ...siteOf(context) },
    {
      condition: 'If an earlier RaftCluster left it behind',
      lead: 'delete it once a leader is verified',
      form: 'parentheses',
    },
  );
  const name = budgetNameOf(context.facts.cluster.name);
  return text`PodDisruptionBudget ${name} exists and does not belong to this RaftCluster. ${deletion}`;
}

/** Never advises disabling a budget that protects data better than the operator's would, or that the operator cannot replace. */
function adviceOn({ other, quorum, isReplaced }: OtherBudgetConflict, context: Unpolled): Message {
  const { facts, settings } = context;
  const { store, statefulSets, disruptionGuard, namespace } = settings;
  const change = (lead: string, tail = '.') => text`${step({ kind: 'ChangeOtherBudget', namespace }, { lead, tail })}`;
  if (store.chartBudget === undefined) {
    const why = `${store.name} pods also hold data outside the Raft log, which a budget for quorum does not protect.`;
    return change('Keep it, with maxUnavailable: 1', `. ${why}`);
  }
  const replicas = statefulSets
    .filter(({ set }) => other.pods.some((pod) => ordinalIn(set, pod) !== undefined))
    .reduce((sum, memberSet) => sum + (knownSet(memberSet, facts)?.replicas ?? 0), 0);
  if (other.expectedPods > Math.max(replicas, other.pods.length))
    return sentences(
      'It also protects pods of other workloads.',
      change('Keep it, and exclude the voters from its selector'),
    );
  if (!isReplaced)
    return 'Keep it: the operator cannot take over until it has verified a leader and its live voters. See the Ready condition.';
  const spare = other.desiredHealthy - quorum;
  const isStricter =
    !dataPolicyOf(context).sparesOneVoter && quorum > 1 && spare > Number(disruptionGuard?.spareVoters);
  const lead = `To keep as many pods available, set spec.disruptionGuard.spareVoters to ${spare}`;
  return sentences(
    isStricter && step({ kind: 'RaiseSpareVoters', namespace }, { lead }),
    change('To use the guard, remove that budget', `. ${store.chartBudget}`),
  );
}
