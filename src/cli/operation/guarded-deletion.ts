import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { allowDeletionKey, deletionPolicyNames } from '../../api/deletion-guard.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { persistentVolumeClaims, pods } from '../../kube/resource.ts';
import type { Resource } from '../../kube/resource.ts';
import { CommandError, messageOf } from '../io/outcome.ts';
import { Forbidden } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';

type Kind = 'pod' | 'pvc';

interface Target {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly resourceVersion: string;
}

const resources: Readonly<Record<Kind, Resource>> = { pod: pods, pvc: persistentVolumeClaims };

/** Overrides the deletion guard for this one object. Fails with a conflict if the object has changed since it was read. */
export async function deleteGuarded(api: Api, kind: Kind, target: Target): Promise<void> {
  const { namespace, name, uid, resourceVersion } = target;
  try {
    await api.delete(resources[kind], { namespace, name, uid, resourceVersion });
  } catch (error) {
    if (!isGuardDenial(error)) throw error;
    await deleteWithOverride(api, kind, target);
  }
}

/** A long denial is cut before it names the annotation, but it starts with the name of its policy. */
export function isGuardDenial(error: unknown): boolean {
  const signs = [deletionPolicyNames.volumes[0], ...deletionPolicyNames.pods, allowDeletionKey];
  return error instanceof Forbidden && signs.some((sign) => error.message.includes(sign));
}

async function deleteWithOverride(api: Api, kind: Kind, target: Target): Promise<void> {
  const { namespace, name, uid, resourceVersion } = target;
  const patch = { metadata: { resourceVersion, annotations: { [allowDeletionKey]: 'true' } } };
  try {
    const { metadata } = await api.patch(resources[kind], { namespace, name }, patch);
    await api.delete(resources[kind], { namespace, name, uid, resourceVersion: metadata.resourceVersion });
  } catch (error) {
    await removeOverride(api, kind, target);
    throw error;
  }
}

export async function removeOverride(api: Api, kind: Kind, { namespace, name, uid }: Target): Promise<void> {
  try {
    await api.patch(
      resources[kind],
      { namespace, name },
      { metadata: { uid, annotations: { [allowDeletionKey]: null } } },
    );
  } catch (error) {
    // The object is gone, or has a successor with another UID.
    if (error instanceof KubeError && [404, 409, 422].includes(error.status ?? 0)) return;
    const byHand = step({ kind: 'RemoveDeletionOverride', type: kind, names: [name], namespace }, { lead: 'Run' });
    const subject = `${kind === 'pod' ? 'Pod' : 'PVC'} ${name}`;
    throw new CommandError(
      text`${subject} may still have the annotation that allows its deletion (${messageOf(error)}). ${byHand}`,
    );
  }
}
