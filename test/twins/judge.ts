/** How one twin ended. Both twins are sent the same writes, under the same IDs, for the same time. */
export interface Outcome {
  /** Acknowledged writes that were read back. */
  readonly kept: readonly string[];
  /** Acknowledged writes that the store responded without. Those of an unreadable store are in neither list. */
  readonly lost: readonly string[];
  readonly isServing: boolean;
  /** Every change is complete: the template, the replicas and the drain. */
  readonly isUpdated: boolean;
  /** Every desired pod exists and is Ready. */
  readonly isReady: boolean;
  /** Seconds in which a write failed. */
  readonly outage: number;
}

export interface Judgement {
  readonly verdict: 'better' | 'equal' | 'worse';
  /** Where the inferior twin fell short. */
  readonly reasons: readonly string[];
}

/** Compares the guarded twin with the plain one. No advantage makes up for a shortfall. `allowance` is in seconds. */
export function judge(guarded: Outcome, plain: Outcome, allowance: number): Judgement {
  const harms = shortfalls(guarded, plain, allowance);
  if (harms.length > 0) return { verdict: 'worse', reasons: harms.map((harm) => `guarded ${harm}`) };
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
  if (other.lost.length === 0 && twin.outage > other.outage + allowance)
    found.push(`was down for ${twin.outage - other.outage}s longer`);
  return found;
}
