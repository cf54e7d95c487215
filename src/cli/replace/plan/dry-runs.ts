/** Sends the writes of a replacement as dry runs, so that no admission rule refuses one after the pod has stopped. */
import { evidence, text } from '../../../api/advice/text.ts';
import { allowDeletionKey } from '../../../api/deletion-guard.ts';
import { KubeError } from '../../../kube/kube-error.ts';
import { persistentVolumeClaims, persistentVolumes, pods } from '../../../kube/resource.ts';
import { RefusedError } from '../../io/outcome.ts';
import { describePermission, Forbidden } from '../../kube/api.ts';
import type { Api, DryRun } from '../../kube/api.ts';
import { isGuardDenial } from '../../operation/guarded-deletion.ts';
import { holdFinalizer } from '../hold.ts';
import type { PodToReplace } from '../read/subject.ts';
import type { Volumes } from '../read/volumes.ts';
import { isExplainedByOldPvc } from './quotas.ts';

/** Returns what could not be checked. Throws `RefusedError` if the API server would refuse a write. */
export async function sendDryRuns(api: Api, subject: PodToReplace): Promise<readonly string[]> {
  const gaps = await Promise.all(writesFor(subject).map(async (write) => send(api, write, subject.volumes)));
  return [...new Set(gaps)].filter((gap) => gap !== undefined).map((gap) => `Not checked: ${gap}`);
}

function writesFor({ pod: { namespace, name, terminating }, object, volumes }: PodToReplace): readonly DryRun[] {
  const finalizers = [...(object.metadata.finalizers ?? []), holdFinalizer];
  const writes: DryRun[] = [{ verb: 'delete', resource: pods, namespace, name }];
  if (!terminating) writes.push({ verb: 'patch', resource: pods, namespace, name, body: { metadata: { finalizers } } });
  for (const { name: pvc, volume, successor } of volumes.data) {
    const target = { resource: persistentVolumeClaims, namespace };
    writes.push({ ...target, verb: 'delete', name: pvc }, { ...target, verb: 'create', body: successor });
    if (!volume || volume.policy === 'Retain') continue;
    const body = { spec: { persistentVolumeReclaimPolicy: 'Retain' } };
    writes.push({ verb: 'patch', resource: persistentVolumes, name: volume.name, body });
  }
  return writes;
}

async function send(api: Api, write: DryRun, volumes: Volumes): Promise<string | undefined> {
  const { body, ...permission } = write;
  // The StatefulSet controller creates the PVC, so the user need not be allowed to.
  if (write.verb === 'create' && !(await api.allows(permission)))
    return `whether the new PVC is admitted. Missing permission: ${describePermission(permission)}.`;
  try {
    await api.dryRun(write);
    return undefined;
  } catch (error) {
    // Admission comes before the check that the name is taken.
    if (error instanceof KubeError && error.status === 409) return undefined;
    if (write.verb === 'delete' && isGuardDenial(error)) {
      const override = { metadata: { annotations: { [allowDeletionKey]: 'true' } } };
      await send(api, { ...write, verb: 'patch', body: override }, volumes);
      return 'whether any rule besides the deletion guard refuses a deletion.';
    }
    if (!isDenial(error)) throw error;
    const old = volumes.data.find(({ successor }) => successor === body);
    // Quotas are the last step of admission, so every other rule has passed.
    if (old && isExplainedByOldPvc(error.message, old)) return undefined;
    const cause = evidence('the API server', error.message);
    throw new RefusedError(
      text`Nothing was changed, because a dry run failed: ${describePermission(permission)}. ${cause}`,
    );
  }
}

function isDenial(error: unknown): error is Error {
  return error instanceof Forbidden || (error instanceof KubeError && [400, 422].includes(error.status ?? 0));
}
