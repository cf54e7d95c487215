/** The contents of the operator's PodDisruptionBudget. */
export interface Budget {
  /** The pods that it selects, each with the UID that was verified as a live voter, or else with one of `unverified`. */
  readonly pods: ReadonlyMap<string, string>;
  readonly minAvailable: number;
  /**
   * Its `matchLabels`, sorted, such as `app=etcd,release=db`. They select no other pods than the names do, but admission policies
   * that read only `matchLabels` would take a budget without them to cover the whole namespace.
   */
  readonly labels: string;
}

/** A closed budget also selects pods that were not verified: those of voters, and those that may have become voters. */
export const unverified = { voter: 'voter', joining: 'joining' } as const;

/** The selected pods that are known to belong to voters. */
export function votersIn(budget: Budget | undefined): readonly string[] {
  return [...(budget?.pods ?? [])].filter(([, uid]) => uid !== unverified.joining).map(([name]) => name);
}

/** The selected pods that were verified as live voters, with their UIDs. */
export function verifiedIn(budget: Budget | undefined): ReadonlyMap<string, string> {
  return new Map([...(budget?.pods ?? [])].filter(([, uid]) => uid !== unverified.joining && uid !== unverified.voter));
}

/** The budget as it exists. */
export interface OwnBudget extends Budget {
  /** A lower bound of the selected pods that are Ready and not being evicted. Undefined while its status is outdated. */
  readonly healthy: number | undefined;
}

/** A PodDisruptionBudget that the RaftCluster does not own. */
export interface OtherBudget {
  readonly name: string;
  /** The pods of the RaftCluster that it selects. */
  readonly pods: readonly string[];
  /** From its status. */
  readonly expectedPods: number;
  readonly desiredHealthy: number;
}

export type BudgetFacts =
  | KnownBudgets
  /** PodDisruptionBudgets cannot be watched. */
  | { readonly kind: 'unavailable'; readonly message: string };

export interface KnownBudgets {
  readonly kind: 'known';
  readonly own: OwnBudget | undefined;
  /** Those that select a pod of the RaftCluster, or have the name of its budget. */
  readonly others: readonly OtherBudget[];
  /** The labels of each pod of the RaftCluster, as `key=value`. */
  readonly podLabels?: readonly (readonly string[])[];
  /** The PVCs of the RaftCluster's pods that are being deleted. Undefined while PVCs are not watched. */
  readonly deletingPvcs?: readonly string[] | undefined;
  /** Why PVCs cannot be watched, as a sentence. */
  readonly pvcProblem?: string | undefined;
  /** Why `own` cannot be relied on whatever it says, as a sentence. */
  readonly problem?: string | undefined;
  /** Why the admission policy for rollouts cannot be relied on, as a sentence. */
  readonly policyProblem?: string | undefined;
  /** That policy holds no pod of a suspended RaftCluster, as up to version 0.3.0. */
  readonly isPolicyOutdated?: boolean | undefined;
}

/** An undefined budget means that none exists. */
export interface BudgetChange {
  /** The write is made only if this is still what the budget says. */
  readonly from: Budget | undefined;
  readonly to: Budget | undefined;
  /**
   * The write is made only if none of these pods, by name and UID, is being evicted, which the cache may not show yet. They are
   * the pods that join the selector, and the quorum that remains if a running pod leaves it.
   */
  readonly requiredPods?: Budget['pods'];
}

/** Takes one of the operator's own steps out of the budget, by raising `minAvailable` before it. */
export interface Reservation extends BudgetChange {
  /** How many selected pods must be healthy by the status of the version that is replaced. */
  readonly healthy: number;
}

export function isSameBudget(a: Budget | undefined, b: Budget | undefined): boolean {
  if (!a || !b) return a === b;
  const isSameSize = a.minAvailable === b.minAvailable && a.pods.size === b.pods.size;
  return isSameSize && a.labels === b.labels && [...a.pods].every(([name, uid]) => b.pods.get(name) === uid);
}

export function changeOf(from: Budget | undefined, to: Budget | undefined): BudgetChange | undefined {
  return isSameBudget(from, to) ? undefined : { from, to };
}
