/** How one twin ended. Both twins are sent the same writes, under the same IDs, for the same time. */
export interface Outcome {
  /** Acknowledged writes that were read back. */
  readonly kept: readonly string[];
  /** Acknowledged writes that the store responded without. Those of an unreadable store are in neither list. */
  readonly lost: readonly string[];
  /** A write through a Service succeeded in the last seconds. */
  readonly isServing: boolean;
  /** Every change is complete: the template, the replicas and the drain. */
  readonly isUpdated: boolean;
  /** Every desired pod exists and is Ready. */
  readonly isReady: boolean;
  /** Seconds in which a write failed. */
  readonly outage: number;
  /** Those of them that are not the twin's fault (`excuses.ts`). */
  readonly excused: number;
  /** Seconds for which the rollout stood still after the bypass annotation, although it could have continued. */
  readonly idle: number;
  /** The warning in spite of which the user forced a rollout that plain Kubernetes had not finished. */
  readonly acceptedRisk?: string | undefined;
}

export interface Judgement {
  readonly verdict: 'better' | 'equal' | 'worse';
  /** Where the inferior twin fell short. */
  readonly reasons: readonly string[];
}

/** Compares the guarded twin with the plain one. No advantage makes up for a shortfall. `allowance` is in seconds. */
export function judge(guarded: Outcome, plain: Outcome, allowance: number): Judgement {
  const harms = shortfalls(guarded, plain, allowance).map((harm) => `guarded ${harm}`);
  const delays =
    guarded.idle > plain.idle + allowance ? [`guarded stood still for ${guarded.idle}s after the bypass`] : [];
  const blamed = guarded.acceptedRisk === undefined ? [...harms, ...delays] : delays;
  if (blamed.length > 0) return { verdict: 'worse', reasons: blamed };
  if (harms.length > 0) return { verdict: 'equal', reasons: harms.map((harm) => `${harm} by its user's decision`) };
  const gains = shortfalls(plain, guarded, allowance);
  return { verdict: gains.length > 0 ? 'better' : 'equal', reasons: gains.map((gain) => `plain ${gain}`) };
}

function shortfalls(twin: Outcome, other: Outcome, allowance: number): readonly string[] {
  const found: string[] = [];
  const lost = twin.lost.filter((write) => other.kept.includes(write));
  if (lost.length > 0) found.push(`lost ${lost.length} of the writes that its twin kept`);
  if (other.isServing && other.lost.length === 0) {
    if (!twin.isServing) found.push('is not serving');
    if (other.isUpdated && !twin.isUpdated) found.push('is not updated');
    if (other.isReady && !twin.isReady) found.push('has a missing or unready pod');
  }
  // A store that serves again because it was erased has not ended its outage.
  if (other.lost.length === 0 && twin.outage - twin.excused > other.outage + allowance)
    found.push(`was down for ${twin.outage - other.outage}s longer`);
  return found;
}
