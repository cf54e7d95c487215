/** Failures that show a forbidden action or a lost write. The lanes never retry them (`scripts/steps/retry.ts`). */
import { expect } from 'expect';

/** Starts the message of such a failure. */
export const unsafeMark = 'UNSAFE: ';

/** `expect`, for what was removed, evicted, refused, leaked or read back. */
export function expectSafe<T>(actual: T): ReturnType<typeof expect<T>> {
  return marking(expect(actual));
}

/** For the `catch` of a check that cannot use `expectSafe`. */
export function throwUnsafe(cause: unknown): never {
  throw new Error(`${unsafeMark}a safety check of the test failed`, { cause });
}

type Matcher = (...args: readonly unknown[]) => Promise<void> | undefined;

function marking<T extends object>(matchers: T): T {
  return new Proxy(matchers, {
    get(target, name) {
      const member = Reflect.get(target, name) as Matcher | Readonly<Record<string, unknown>>;
      // `not`, `resolves` and `rejects` hold further matchers.
      if (typeof member !== 'function') return marking(member);
      return (...args: readonly unknown[]) => {
        try {
          return member(...args)?.catch(throwUnsafe);
        } catch (error) {
          return throwUnsafe(error);
        }
      };
    },
  });
}
