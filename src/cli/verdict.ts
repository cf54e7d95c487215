export type Verdict = 'healthy' | 'findings' | 'unknown';

export const exitCodes: Readonly<Record<Verdict, number>> = { healthy: 0, findings: 1, unknown: 2 };

/** A finding stands whatever else is unknown. */
export function worstOf(verdicts: readonly Verdict[]): Verdict {
  return (['findings', 'unknown'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'healthy';
}
