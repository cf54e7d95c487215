import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { allowDeletionKey } from '../../api/deletion-guard.ts';
import { podNameLabel } from '../../controller/cache/labels.ts';
import { pods } from '../../kube/resource.ts';
import { CommandError, messageOf } from '../io/outcome.ts';
import { Forbidden } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';
import type { Pod } from '../kube/snapshot.ts';

type Target = Pick<Pod, 'namespace' | 'name' | 'uid' | 'resourceVersion'>;

/** Deletes a stopped pod, overriding the deletion guard. Fails with a conflict if the pod has changed, as when it has started. */
export async function deletePod(api: Api, pod: Target): Promise<void> {
  const { namespace, name, uid, resourceVersion } = pod;
  try {
    await api.delete(pods, { namespace, name, uid, resourceVersion });
  } catch (error) {
    if (!(error instanceof Forbidden && error.message.includes(allowDeletionKey))) throw error;
    await deleteWithOverride(api, pod);
  }
}

async function deleteWithOverride(api: Api, pod: Target): Promise<void> {
  const { namespace, name, uid, resourceVersion } = pod;
  const annotations = { [allowDeletionKey]: 'true' };
  try {
    const { metadata } = await api.patch(pods, { namespace, name }, { metadata: { resourceVersion, annotations } });
    await api.delete(pods, { namespace, name, uid, resourceVersion: metadata.resourceVersion });
  } catch (error) {
    await removeOverride(api, pod);
    throw error;
  }
}

async function removeOverride(api: Api, { namespace, name, uid }: Target): Promise<void> {
  try {
    const [current] = await api.list(pods, { namespace, labelSelector: `${podNameLabel}=${name}` });
    if (current?.metadata.uid !== uid || current.metadata.annotations?.[allowDeletionKey] !== 'true') return;
    await api.patch(pods, { namespace, name }, { metadata: { uid, annotations: { [allowDeletionKey]: null } } });
  } catch (error) {
    const byHand = step({ kind: 'RemoveDeletionOverride', type: 'pod', names: [name], namespace }, { lead: 'Run' });
    throw new CommandError(
      text`Pod ${name} may still have the annotation that allows its deletion (${messageOf(error)}). ${byHand}`,
    );
  }
}
