import { fields, managedBy } from './managed-fields.ts';
import { nameOf, namespaceOf, podsEach, uidOf } from './numbering.ts';
import { labelsOf } from './pod.ts';

const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '8Gi' } }, volumeMode: 'Filesystem' };

export const pvcTemplate = { metadata: { name: 'data' }, spec };

export function pvcNameOf(cluster: number, ordinal: number): string {
  return `data-${nameOf(cluster)}-${ordinal}`;
}

export function pvc(cluster: number, ordinal: number): object {
  const index = cluster * podsEach + ordinal;
  return {
    kind: 'PersistentVolumeClaim',
    apiVersion: 'v1',
    metadata: {
      name: pvcNameOf(cluster, ordinal),
      namespace: namespaceOf(cluster),
      uid: uidOf(3, index),
      creationTimestamp: '2026-08-01T10:11:12Z',
      labels: labelsOf(cluster),
      finalizers: ['kubernetes.io/pvc-protection'],
      managedFields: [managedBy('kube-controller-manager', 'v1', { 'f:spec': fields(...Object.keys(spec)) })],
    },
    spec: { ...spec, storageClassName: 'standard', volumeName: `pvc-${uidOf(3, index)}` },
    status: { phase: 'Bound', accessModes: spec.accessModes, capacity: { storage: '8Gi' } },
  };
}
