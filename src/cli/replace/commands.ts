import { allowDeletionCommand } from '../../api/deletion-guard.ts';
import { manualManager } from '../../api/manual-change.ts';
import { sh } from '../../api/shell.ts';
import type { Patch } from '../../kube/body.ts';
import type * as k8s from '../../kube/models.ts';
import type { Procedure } from './procedure.ts';
import { holdFinalizer } from './subject.ts';
import type { Subject } from './subject.ts';

/**
 * The commands of a replacement, each of which needs the success of the one before. No guard is lifted: the deletion guard
 * is overridden only on objects that the next command deletes.
 */
export function commandsFor(subject: Subject, procedure: Procedure): readonly string[] {
  const { pod, volumes, isStranded, isHeld } = subject;
  const { preparation = [], removal = [], completion = [] } = procedure;
  const { namespace, name } = pod;
  const patchPod = (
    metadata: Pick<k8s.Metadata, 'finalizers'> | { '$deleteFromPrimitiveList/finalizers': readonly string[] },
  ) =>
    sh`kubectl patch pod ${name} -n ${namespace} --field-manager=${manualManager} -p ${JSON.stringify({ metadata })}`;
  const deletePod = (...flags: readonly string[]) => [
    // The guard does not check a pod that is terminating already.
    ...(pod.terminating ? [] : [allowDeletionCommand('pod', [name], namespace)]),
    sh`kubectl delete pod ${name} -n ${namespace} ${[...(isStranded ? ['--force', '--grace-period=0'] : []), ...flags]}`,
  ];
  // A terminating pod accepts no new finalizer. On a dead node it needs none, because it stays until it is forced.
  const holds = isHeld || (procedure.stopsFirst === true && !pod.terminating);
  const stop = [
    ...(isHeld ? [] : [patchPod({ finalizers: [holdFinalizer] })]),
    ...deletePod('--wait=false'),
    // The kubelet sets this once the containers have stopped.
    sh`kubectl wait pod ${name} -n ${namespace} --for=${'jsonpath={.metadata.deletionGracePeriodSeconds}=0'} --timeout=5m`,
  ];
  const pvcs = volumes.data.map((pvc) => pvc.name);
  return [
    ...volumes.data.flatMap(({ volume }) => (volume === undefined ? [] : retainCommand(volume))),
    ...preparation,
    ...(holds ? stop : []),
    ...removal,
    ...(pvcs.length > 0
      ? [allowDeletionCommand('pvc', pvcs, namespace), sh`kubectl delete pvc ${pvcs} -n ${namespace} --wait=false`]
      : []),
    ...(holds ? [patchPod({ '$deleteFromPrimitiveList/finalizers': [holdFinalizer] })] : deletePod()),
    ...completion,
  ];
}

function retainCommand(volume: string): string {
  const patch = JSON.stringify({
    spec: { persistentVolumeReclaimPolicy: 'Retain' },
  } satisfies Patch<k8s.PersistentVolume>);
  return sh`kubectl patch pv ${volume} --field-manager=${manualManager} -p ${patch}`;
}
