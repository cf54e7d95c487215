import type { RemovalFacts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';

/** No StatefulSet of the spec is known to desire a pod. One that is being deleted desires none. */
export function isHibernating(facts: RemovalFacts, settings: Settings): boolean {
  return settings.statefulSets.every(({ set: name }) => {
    const set = facts.sets.get(name);
    return set === undefined || set === 'absent' || set.deleting || set.replicas === 0;
  });
}
