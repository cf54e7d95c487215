import type { KnownFailure } from './seeds.ts';

/** Compares the failures of one run of a seed with its entry. */
export function compareWith({ failure }: KnownFailure, failures: readonly string[]): 'known' | 'passes' | 'differs' {
  if (failures.length === 0) return 'passes';
  return failures.every((each) => failure.test(each)) ? 'known' : 'differs';
}
