import { placeOf } from '../../model/identity.ts';
import { inRange, podName } from '../../model/observation.ts';
import type { Facts, SetFacts } from '../../model/observation.ts';
import type { Settings, MemberSet } from '../../model/settings.ts';
import { leavingPod } from '../../state/leaving.ts';
import { rollingIn } from './rolling.ts';
import { isShrinking } from './scale-down.ts';
import type { Margin } from './scale-down.ts';

/** The members of the store, as far as they are known. */
export interface Company {
  /** Names of all members, of any suffrage. */
  readonly members: readonly string[];
  readonly voters: readonly string[];
  /** Names of live voters whose pod is not Terminating. */
  readonly live: ReadonlySet<string>;
}

/**
 * What every set of the cluster may lose; undefined while one of them shrinks or is not known: no step can be called safe
 * then. Ordinals that are wanted and no members yet count as joining, whether their pod exists already or not.
 */
export function marginOf(company: Company, facts: Facts, settings: Settings): Margin | undefined {
  const sets = settings.targets.map((target) => knownSet(target, facts)).filter((set) => set !== undefined);
  const isKnown = settings.targets.every(({ set }) => facts.sets.has(set));
  if (!isKnown || sets.some((set) => isShrinking(set, facts.pods))) return undefined;
  const wanted = sets.reduce((sum, { replicas }) => sum + replicas, 0);
  // A pod that lost its data may be listed twice.
  const joined = new Set<string>();
  for (const name of company.members) {
    const place = placeOf(name, settings);
    const isWanted = sets.some((set) => set.name === place?.set && inRange(set, place.ordinal));
    if (place && isWanted) joined.add(podName(place.set, place.ordinal));
  }
  const next = leavingPod(facts, settings);
  const leaving = next !== undefined && !joined.has(next) ? next : undefined;
  const notJoining = new Set([...neverAdded(sets, settings), ...(leaving ? [leaving] : [])]).difference(joined);
  return {
    voters: company.voters,
    live: company.live,
    joining: wanted - joined.size - notJoining.size,
    leaving,
    rolling: sets.reduce((sum, set) => sum + rollingIn(set, facts, settings), 0),
    minVoters: settings.minVoters,
  };
}

/** With `addMembers`, only the operator adds members, and it adds none beyond `spec.replicas`. */
function neverAdded(sets: readonly SetFacts[], { size }: Settings): readonly string[] {
  const set = sets.find(({ name }) => name === size?.set);
  if (!set || size?.addsMembers !== true) return [];
  return Array.from({ length: set.replicas }, (_, index) => podName(set.name, set.start + index)).slice(size.replicas);
}

/** What a StatefulSet wants, as the status says it. */
export function sizeOf({ replicas, start }: SetFacts): { readonly replicas: number; readonly start?: number } {
  return { replicas, ...(start > 0 && { start }) };
}

export function knownSet({ set: name }: Pick<MemberSet, 'set'>, { sets }: Pick<Facts, 'sets'>): SetFacts | undefined {
  const set = sets.get(name);
  return set === 'absent' ? undefined : set;
}
