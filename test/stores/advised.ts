import { describeObserved } from '../../src/membership/diagnose/advice/driver-facts.ts';
import type { DriverFact } from '../../src/membership/model/driver-fact.ts';

/** A driver's result as a user reads it: the advice on its fact follows its message. */
export function advised<Result extends object>(
  result: Result & { readonly message?: string; readonly fact?: DriverFact | undefined; readonly isOwnMessage?: true },
) {
  const { fact, isOwnMessage: _, ...rest } = result;
  const { message } = result;
  return message === undefined ? result : { ...rest, message: describeObserved({ message, fact }, 'db') };
}
