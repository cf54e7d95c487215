/** A PVC that is being deleted shows nowhere in the store, and loses its data at the pod's next restart. */
import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { counted } from '../../api/text.ts';
import { persistentVolumeClaims } from '../../kube/resource.ts';
import { deletingPvcsWarning } from '../../membership/views/volumes.ts';
import { listAt, textAt } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { found } from './findings.ts';
import type { DraftReport } from './report.ts';
import { ifPermitted } from './unread.ts';
import type { Subject } from './subject.ts';

/** By name. */
export async function listDeletingPvcs(api: Pick<Api, 'list'>, namespace: string): Promise<ReadonlySet<string>> {
  const objects = await api.list(persistentVolumeClaims, { namespace });
  return new Set(objects.flatMap(({ metadata }) => (metadata.deletionTimestamp === undefined ? [] : metadata.name)));
}

/** Those of `deleting` that a pod of these StatefulSets uses, unless that pod is stopping already. */
export function pvcsInUse(
  deleting: ReadonlySet<string>,
  statefulSets: readonly string[],
  pods: Snapshot['pods'],
): readonly string[] {
  const used = [...pods.values()]
    .filter(({ ownerName, terminating }) => statefulSets.includes(ownerName ?? '') && !terminating)
    .flatMap(({ spec }) => listAt(spec, 'volumes').map((each) => textAt(each, 'persistentVolumeClaim', 'claimName')));
  return [...deleting.intersection(new Set(used))];
}

/** Makes such PVCs a finding. */
export async function checkDeletingPvcs(diagnosis: DraftReport, { reads, snapshot }: Subject): Promise<DraftReport> {
  const { value, unread } = await ifPermitted('the PVCs', listDeletingPvcs(reads, snapshot.namespace));
  const names = value ? pvcsInUse(value, diagnosis.statefulSets, snapshot.pods) : [];
  if (names.length === 0) return { ...diagnosis, findings: [...diagnosis.findings, ...unread] };
  const backUp = step({ kind: 'BackUpDeletingPvcs', pvcs: names }, { lead: deletingPvcsWarning(names), tail: '' });
  const headline = { verdict: 'findings', text: `${counted(names.length, 'PVC')} being deleted.` } as const;
  return {
    ...diagnosis,
    headlines: [headline, ...diagnosis.headlines],
    findings: [found('Volume', 'PvcDeleting', text`${backUp}`, ...names), ...diagnosis.findings],
  };
}
