/** The reasons of the `DisruptionGuarded` condition. Part of the list in `reasons.ts`. */
export const disruptionReasons = {
  EvictionsAllowed: { meaning: 'The disruption guard is active, and the cluster can spare a voter.', remedy: '' },
  EvictionsBlocked: {
    meaning: 'The disruption guard refuses to evict any live voter. Node drains wait.',
    remedy: 'Follow the first remedy in the message. Lifting the guard risks quorum (docs/guides/disruption-guard.md).',
  },
  RolloutWaiting: {
    meaning: 'The disruption guard is active, and a rolling update is waiting to replace its next pod.',
    remedy:
      'If this lasts, follow the first remedy in DisruptionGuarded. kubectl raft guard bypass hands the rollout to Kubernetes.',
  },
  RolloutsUnprotected: {
    meaning:
      'Evictions are guarded, but a rollout bypasses the guard, or the admission policy for rollouts is missing or ' +
      'cannot be verified.',
    remedy: 'A bypass ends with its rollout. Otherwise install the admission policy from config/rbac-disruption.',
  },
  BudgetPending: {
    meaning:
      'The PodDisruptionBudget is missing or out of date. The operator is writing it, or needs a verified leader to ' +
      'create the first one.',
    remedy: 'If this lasts, see the QuorumHealthy condition. Keep any other budget until then.',
  },
  BudgetConflict: {
    meaning:
      'Another PodDisruptionBudget selects the voters, and Kubernetes refuses to evict a pod that has two. A guard ' +
      'that is not active yet stays off. An active one keeps its budget, so drains wait.',
    remedy: 'Follow the message. It says whether the other budget can be disabled, and how.',
  },
  BudgetUnavailable: {
    meaning:
      'The operator cannot read or write its PodDisruptionBudget, or a policy weakens it. An existing budget and held ' +
      'pods stay as they are.',
    remedy:
      'Fix the error in the message. For a missing permission, apply config/rbac-disruption or enable the guard in the chart.',
  },
  GuardLifted: {
    meaning: 'The annotation raftcluster.dev/disruption-guard=disabled overrides spec.disruptionGuard.',
    remedy: 'Run kubectl raft guard restore NAME, or remove the annotation.',
  },
} as const;
