/** Facts that hold a guarded rollout or a restart, and for which a user may have a remedy. */
export type GuardSymptom =
  /** A pod that another waits for is not healthy, for no known cause. */
  | { readonly kind: 'PodFailing'; readonly pod: string }
  | { readonly kind: 'PodSealed'; readonly pod: string }
  | { readonly kind: 'PodInSecondCluster'; readonly pod: string }
  /** A member could not rejoin after a restart, unless it became the leader first. */
  | { readonly kind: 'OnlySeedFollows'; readonly pod: string; readonly leader: string }
  /** It has left, and would join through these seeds. */
  | { readonly kind: 'OnlySeedLeft'; readonly statefulSet: string; readonly seeds: readonly string[] }
  | { readonly kind: 'RecreateStrategy'; readonly statefulSet: string }
  /** A live member fails its readiness probe. */
  | { readonly kind: 'ProbeTooStrict'; readonly statefulSet: string }
  /** A pod that no rollout will replace lacks a PVC. */
  | { readonly kind: 'PodsPredatePvc'; readonly statefulSet: string }
  | { readonly kind: 'RolloutInProgress'; readonly statefulSet: string }
  | { readonly kind: 'FewerThanThreeVoters' }
  | { readonly kind: 'LearnerTakesSpareVoter'; readonly member: string }
  /** The plugin's own RaftCluster is made up, so these name the operator's. */
  | { readonly kind: 'BudgetFrozen'; readonly raftCluster: string }
  | { readonly kind: 'BudgetLags'; readonly raftCluster: string };
