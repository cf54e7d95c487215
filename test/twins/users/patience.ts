import type { Twin } from '../twin.ts';

/** Seconds without a successful write, or without progress, until the user of either twin acts. */
export const PATIENCE = 45;
/** Seconds between two commands. */
export const PAUSE = 10;

export function isStuck(twin: Twin): boolean {
  return twin.client.downFor >= PATIENCE || (!twin.isHealthy && twin.stalledFor >= PATIENCE);
}
