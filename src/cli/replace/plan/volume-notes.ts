import { quantityToScalar } from '@kubernetes/client-node/dist/util.js';
import { requestOf } from '../read/next-volume.ts';
import type { DataPvc, Volumes } from '../read/volumes.ts';

/** What the plan says about the old and the new volumes. */
export function volumeNotes({ data, others }: Volumes): readonly string[] {
  return [
    ...data.flatMap((pvc) => [
      pvc.volume && `PersistentVolume ${pvc.volume.name} is retained until you delete it.`,
      pvc.forgone === undefined ? undefined : `PersistentVolume ${pvc.forgone} is not kept (--no-backup).`,
      sizeNote(pvc),
      pvc.nextClass === undefined ? undefined : `The new PVC ${pvc.name} gets the storage class ${pvc.nextClass}.`,
      supplyNote(pvc),
    ]),
    ...others.map((name) => `PVC ${name} is kept. If it ties the pod to a dead node, delete it too.`),
  ].filter((note) => note !== undefined);
}

function sizeNote({ name, object, successor }: DataPvc): string | undefined {
  const [before, after] = [requestOf(object), requestOf(successor)];
  if (quantityToScalar(before) <= quantityToScalar(after)) return undefined;
  return `PVC ${name} shrinks from ${before} to ${after}. Not checked: whether the data fits.`;
}

function supplyNote({ name, next }: DataPvc): string | undefined {
  switch (next?.kind) {
    case 'provisioned':
      return `The new volume is requested from ${next.provisioner}.`;
    case 'spare':
      return `PersistentVolume ${next.volume} is spare and fits. Not checked: whether the pod can run on its node.`;
    case 'oldDisk':
      return 'The pod stays Pending until its old disk is offered again, which needs its node.';
    case 'stated':
      return `You have confirmed that PVC ${name} gets an empty volume that fits (--volume-fits).`;
    case 'unchecked':
      return `Not checked: whether PVC ${name} gets a new volume. ${next.cause}`;
    case undefined:
      return undefined;
  }
}
