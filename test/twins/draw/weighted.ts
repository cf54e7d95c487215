import type { Seeded } from '../../simulation/engine/seeded.ts';

/** Picks a key. The weights are whole numbers. */
export function weighted<T extends string>(random: Seeded, weights: Readonly<Record<T, number>>): T {
  const choices = Object.keys(weights) as T[];
  return random.pick(choices.flatMap((choice) => Array.from({ length: weights[choice] }, () => choice)));
}
