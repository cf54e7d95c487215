import { someOf } from '../../api/text.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { podOrdinalOf } from '../model/identity.ts';
import type { Named } from '../model/identity.ts';
import { podName } from '../model/observation.ts';
import type { Facts, SetFacts } from '../model/observation.ts';
import type { PvcFacts } from '../model/storage.ts';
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

/** The PVCs of this pod that are being deleted, according to the disruption guard's watch. Undefined if that is unknown. */
export function deletingPvcsOf(pod: string, facts: Pick<Facts, 'sets' | 'budgets'>): readonly string[] | undefined {
  const deleting = facts.budgets?.kind === 'known' ? facts.budgets.deletingPvcs : undefined;
  return deleting && pvcsOfPod(pod, facts).filter((name) => deleting.includes(name));
}

/** Whether a restart keeps the pod's volumes. For evictions of others and for advice, where its storage is not read. */
export function keepsVolumes(pod: string, facts: Pick<Facts, 'sets' | 'budgets'>): boolean | undefined {
  if (pvcsOfPod(pod, facts).length === 0) return false;
  const deleting = deletingPvcsOf(pod, facts);
  return deleting && deleting.length === 0;
}

export function pvcsOfPod(pod: string, { sets }: Pick<Facts, 'sets'>): readonly string[] {
  const set = sets.get(pod.slice(0, pod.lastIndexOf('-')));
  return typeof set === 'object' ? pvcsOf(set, pod) : [];
}

/** Warns of running pods whose next restart deletes their volume. */
export function describeDeletingPvcs(facts: Pick<Facts, 'sets' | 'pods' | 'budgets'>): string | undefined {
  const names = [...facts.pods]
    .filter(([, pod]) => pod !== 'absent' && !pod.terminating)
    .flatMap(([name]) => deletingPvcsOf(name, facts) ?? []);
  return names.length > 0 ? deletingPvcsWarning(names) : undefined;
}

export function deletingPvcsWarning(names: readonly string[]): string {
  return `PVCs that are being deleted: ${someOf(names.toSorted())}. Each loses its data when its pod stops, so back it up first.`;
}

/** Where the server of this pod has just reported that it keeps its data. */
export function reportedDirectory(podUid: string, { readings }: Pick<Facts, 'readings'>): string | undefined {
  const { result } = readings.findLast((each) => each.podUid === podUid) ?? {};
  return result?.kind === 'view' ? result.view.dataDirectory : undefined;
}
