import type { Cluster } from './cluster.ts';

/** Makes the store one whose removal destroys data, except in versions 1.x. `versions`: of arc-0, arc-1 and so on. */
export function sharded(world: Cluster, ...versions: readonly (string | undefined)[]): Cluster {
  const traits = { ...world.environment.traits, removalKeepsData: (version: string) => version.startsWith('1.') };
  world.environment = { ...world.environment, traits };
  versions.forEach((version, ordinal) => version !== undefined && world.answers(`arc-${ordinal}`, { version }));
  return world;
}
