import { render } from '../../api/advice/message.ts';
import type { Message } from '../../api/advice/message.ts';

export type CommandOutcome = 'healthy' | 'findings' | 'unknown';

export const exitCodes: Readonly<Record<CommandOutcome, number>> = { healthy: 0, findings: 1, unknown: 2 };

/** Findings take precedence over unknown. */
export function worstOf(verdicts: readonly CommandOutcome[]): CommandOutcome {
  return (['findings', 'unknown'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'healthy';
}

/** A command failed. The message is for the user, and gives the state, the cause and the action. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
  readonly advice: Message;

  constructor(advice: Message, options?: ErrorOptions) {
    super(render(advice), options);
    this.advice = advice;
  }
}

/** A command that would change something found a reason not to. It counts as a finding. */
export class RefusedError extends CommandError {}

/** The verdict of a command that has failed with this error. */
export function verdictOf(error: unknown): CommandOutcome {
  return error instanceof RefusedError ? 'findings' : 'unknown';
}

/** What to tell the user, with the steps of the error. */
export function messageOf(error: unknown): Message {
  return error instanceof CommandError ? error.advice : wordsOf(error);
}

/** For an error that has no steps, such as one of Node.js or a library. */
export function wordsOf(error: unknown): string {
  return typeof error === 'object' && error !== null && 'message' in error ? String(error.message) : String(error);
}
