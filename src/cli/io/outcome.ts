export type Verdict = 'healthy' | 'findings' | 'unknown';

export const exitCodes: Readonly<Record<Verdict, number>> = { healthy: 0, findings: 1, unknown: 2 };

/** A finding stands whatever else is unknown. */
export function worstOf(verdicts: readonly Verdict[]): Verdict {
  return (['findings', 'unknown'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'healthy';
}

/** Why a command cannot give an answer. The message is for the user: the state, the cause and the action. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
}

export function messageOf(error: unknown): string {
  return typeof error === 'object' && error !== null && 'message' in error ? String(error.message) : String(error);
}
