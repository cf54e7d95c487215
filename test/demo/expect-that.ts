import { unsafeMark } from '../e2e/harness/invariants/unsafe.ts';

/** The demo did not observe what it claims to show. */
export class DemoFailure extends Error {}

/** Fails the demo with a message unless the condition holds. */
export function expectThat(holds: boolean, what: string): asserts holds {
  if (!holds) throw new DemoFailure(`expected that ${what}`);
}

/** The same, for a condition that a forbidden action breaks. */
export function expectNoHarm(holds: boolean, what: string): asserts holds {
  if (!holds) throw new DemoFailure(`${unsafeMark}expected that ${what}`);
}
