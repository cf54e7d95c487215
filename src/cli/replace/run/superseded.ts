import { persistentVolumeClaims } from '../../../kube/resource.ts';
import { RefusedError } from '../../io/outcome.ts';
import type { Session } from '../../kube/session.ts';
import { findPod } from '../hold.ts';
import type { PodToReplace } from '../read/subject.ts';
import { readReplacementRecords } from '../record.ts';
import type { Preparation } from './prepare.ts';

/** For a run that has lost its Lease: says that another has done the work, or throws `RefusedError` with what became of it. */
export async function describeSuperseded(session: Session, { leases, request, plans }: Preparation): Promise<string> {
  const names = request.pods.join(', ');
  if ((await readReplacementRecords(leases)).some(({ pod }) => request.pods.includes(pod)))
    throw new RefusedError(`Another command has taken over the replacement of ${names}, which is not finished.`);
  for (const { subject } of plans)
    if (subject && (await hasOldData(session, subject)))
      throw new RefusedError(`Another command has ended this run. Pod ${subject.pod.name} was not replaced.`);
  return `Done. Another run has replaced ${names}.`;
}

async function hasOldData({ api, namespace }: Session, { pod, volumes }: PodToReplace): Promise<boolean> {
  for (const { name, uid } of volumes.data)
    if ((await api.find(persistentVolumeClaims, { namespace, name }))?.metadata.uid === uid) return true;
  return (await findPod(api, namespace, pod.name))?.metadata.uid === pod.uid;
}
