import { parseTime } from '../../ports/wall-time.ts';
import { podOrdinalOf } from '../model/identity.ts';
import type { Named } from '../model/identity.ts';
import { podName } from '../model/observation.ts';
import type { Facts, PvcFacts, SetFacts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';

/** What became of a member's volume. `kept`: its PVCs predate some moment. `replaced`: they are all newer. */
export type VolumeState = 'kept' | 'replaced' | 'deleted' | 'unknown';

/** Compares a member's PVCs with `moment`, in wall milliseconds. Without a moment, only their deletion is known. */
export function volumeOf(member: Named, moment: number | undefined, facts: Facts, settings: Settings): VolumeState {
  // The operator's clock may be behind the API server's, but what it observed came after the RaftCluster was created.
  const earliest = Number(parseTime(facts.cluster.createdAt));
  const at = moment === undefined ? undefined : Math.max(moment, earliest);
  const states = pvcsOfMember(member, facts, settings).map((name) => stateOf(facts.pvcs?.get(name), at));
  const [first = 'unknown'] = states;
  return states.every((state) => state === first) ? first : 'unknown';
}

function stateOf(pvc: PvcFacts | undefined, moment: number | undefined): VolumeState {
  if (pvc === 'absent') return 'deleted';
  if (typeof pvc !== 'object' || pvc.isDeleting === true || moment === undefined) return 'unknown';
  // Both times are whole seconds, so equal ones have no order.
  if (pvc.createdAt === moment) return 'unknown';
  return pvc.createdAt < moment ? 'kept' : 'replaced';
}

/** None if the member has no known StatefulSet, or that has no volumeClaimTemplates. */
export function pvcsOfMember({ name }: Named, { sets }: Pick<Facts, 'sets'>, settings: Settings): readonly string[] {
  const podOrdinal = podOrdinalOf(name, settings);
  const set = podOrdinal && sets.get(podOrdinal.set);
  return podOrdinal && typeof set === 'object' ? pvcsOf(set, podName(podOrdinal.set, podOrdinal.ordinal)) : [];
}

export function pvcsOf({ claims }: SetFacts, pod: string): readonly string[] {
  return claims.map((template) => `${template}-${pod}`);
}
