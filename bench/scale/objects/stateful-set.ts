import { fields, managedBy } from './managed-fields.ts';
import { nameOf, namespaceOf, podsEach, uidOf } from './numbering.ts';
import { annotationsOf, labelsOf, podSpec } from './pod.ts';
import { pvcTemplate } from './pvc.ts';

/** The deletion guard needs `hasPvcs`. */
export function statefulSet(cluster: number, hasPvcs = false): object {
  const labels = labelsOf(cluster);
  const revision = `${nameOf(cluster)}-6d5f7c9b8`;
  return {
    kind: 'StatefulSet',
    apiVersion: 'apps/v1',
    metadata: {
      name: nameOf(cluster),
      namespace: namespaceOf(cluster),
      uid: uidOf(0, cluster),
      resourceVersion: String(2_000_000 + cluster),
      generation: 1,
      creationTimestamp: '2026-08-01T10:11:12Z',
      labels,
      managedFields: [
        managedBy('helm', 'apps/v1', { 'f:metadata': fields('labels'), 'f:spec': fields('replicas', 'template') }),
      ],
    },
    spec: {
      replicas: podsEach,
      selector: { matchLabels: labels },
      template: { metadata: { labels, annotations: annotationsOf(cluster) }, spec: podSpec(cluster) },
      ...(hasPvcs && { volumeClaimTemplates: [pvcTemplate] }),
      serviceName: `${nameOf(cluster)}-headless`,
      podManagementPolicy: 'Parallel',
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      revisionHistoryLimit: 10,
      persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' },
    },
    status: {
      observedGeneration: 1,
      replicas: podsEach,
      readyReplicas: podsEach,
      currentReplicas: podsEach,
      updatedReplicas: podsEach,
      availableReplicas: podsEach,
      currentRevision: revision,
      updateRevision: revision,
      collisionCount: 0,
    },
  };
}
