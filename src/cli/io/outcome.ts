export type Verdict = 'healthy' | 'findings' | 'unknown';

export const exitCodes: Readonly<Record<Verdict, number>> = { healthy: 0, findings: 1, unknown: 2 };

/** Findings take precedence over unknown. */
export function worstOf(verdicts: readonly Verdict[]): Verdict {
  return (['findings', 'unknown'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'healthy';
}

/** A command failed. The message is for the user, and gives the state, the cause and the action. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
}

/** A command that would change something found a reason not to. It counts as a finding. */
export class Refusal extends CommandError {}

export function messageOf(error: unknown): string {
  return typeof error === 'object' && error !== null && 'message' in error ? String(error.message) : String(error);
}
