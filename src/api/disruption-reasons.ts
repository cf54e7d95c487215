/** The reasons of the `DisruptionGuarded` condition. Part of the list in `reasons.ts`. */
export const disruptionReasons = {
  EvictionsAllowed: { meaning: 'The disruption guard is active, and the cluster can spare a voter.', cure: '' },
  EvictionsBlocked: {
    meaning: 'The disruption guard refuses to evict any live voter. Node drains wait.',
    cure: 'Fix the cause in the message, or lift the guard with its command (docs/guides/disruption-guard.md).',
  },
  RolloutWaiting: {
    meaning: 'The disruption guard is active, and a rolling update is waiting to replace its next voter.',
    cure: 'If this lasts, fix the cause in the message, or lift the guard with its command.',
  },
  RolloutsUnprotected: {
    meaning: 'Evictions are guarded, but rollouts are not, although spec.disruptionGuard.rollouts is true.',
    cure: 'Use the RollingUpdate strategy, and install the admission policy from config/rbac-disruption.',
  },
  BudgetPending: {
    meaning: 'The operator has not created its PodDisruptionBudget yet, because that needs a verified leader.',
    cure: 'If this lasts, see the QuorumHealthy condition.',
  },
  BudgetConflict: {
    meaning:
      'Another PodDisruptionBudget selects the voters. Kubernetes refuses to evict a pod that has two, so the ' +
      'operator maintains none, and guards neither evictions nor rollouts.',
    cure: 'Follow the message. It says whether the other budget can be disabled, and how.',
  },
  BudgetUnavailable: {
    meaning: 'The operator cannot read or write PodDisruptionBudgets. An existing budget is not updated.',
    cure: 'Apply config/rbac-disruption, or enable the disruption guard in the chart.',
  },
  GuardLifted: {
    meaning: 'The annotation raftcluster.dev/disruption-guard=disabled overrides spec.disruptionGuard.',
    cure: 'Remove the annotation to enable the guard again.',
  },
} as const;
