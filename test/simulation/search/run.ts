import type { Oracles } from '../oracles/oracles.ts';
import type { World } from '../world/world.ts';

/** A world that has run to its end. */
export interface Run {
  readonly world: World;
  readonly oracles: Oracles;
  /** How it ended, such as `settled`, or why liveness could not be expected. */
  readonly end: string;
  /** The numbers of the faults that were injected. */
  readonly happened: ReadonlySet<number>;
}

/** Ten times what the longest runs take. */
export const mostSteps = 5_000_000;
