import { inRange } from '../model/observation.ts';
import type { SetFacts } from '../model/observation.ts';
import { ordinalIn } from './responses.ts';

/** The fewest replicas that keep those of these pods which the StatefulSet desires. The cost does not grow with its size. */
export function sizeToKeep(set: SetFacts, pods: readonly string[]): number {
  return pods
    .flatMap((pod) => ordinalIn(set.name, pod) ?? [])
    .filter((ordinal) => inRange(set, ordinal))
    .reduce((size, ordinal) => Math.max(size, ordinal - set.start + 1), 0);
}
