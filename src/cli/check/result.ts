import { Forbidden } from '../kube/api.ts';
import type { Verdict } from '../verdict.ts';

/** One line of `check`. */
export interface Result {
  readonly check: string;
  readonly verdict: Verdict;
  readonly message: string;
  readonly fix?: string;
}

export function passed(check: string, message: string): Result {
  return { check, verdict: 'healthy', message };
}

export function failed(check: string, message: string, fix: string): Result {
  return { check, verdict: 'findings', message, fix };
}

/** The results of `run`. If the user may not make one of its requests, the check is unknown and the others continue. */
export async function attempt(
  check: string,
  run: () => Promise<Result | readonly Result[]>,
): Promise<readonly Result[]> {
  try {
    return [await run()].flat();
  } catch (error) {
    if (!(error instanceof Forbidden)) throw error;
    return [{ check, verdict: 'unknown', message: error.message, fix: 'Run the check as a user who has it.' }];
  }
}
