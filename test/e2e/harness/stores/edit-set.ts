import type { Manifest } from '../../../testbed/kube-object.ts';

interface EditableContainer {
  args?: string[];
  env: object[];
  readinessProbe?: object;
  volumeMounts: object[];
}

interface EditableSpec {
  updateStrategy?: object;
  volumeClaimTemplates?: object[];
  template: { spec: { containers: [EditableContainer]; volumes?: object[] } };
}

/** Changes the manifest of a store's StatefulSet in place. */
export type EditSet = (server: EditableContainer, spec: EditableSpec) => void;

export function edited(manifest: Manifest, edit: EditSet | undefined): Manifest {
  if (manifest.kind !== 'StatefulSet' || !edit) return manifest;
  const spec = JSON.parse(JSON.stringify(manifest['spec'])) as EditableSpec;
  edit(spec.template.spec.containers[0], spec);
  return { ...manifest, spec };
}

export const withSnapshotPvc: EditSet = (server, spec) => {
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  (spec.volumeClaimTemplates ??= []).push({ metadata: { name: 'snapshots' }, spec: claim });
  server.volumeMounts.push({ name: 'snapshots', mountPath: '/snapshots' });
};

export const withoutProbe: EditSet = (server) => {
  delete server.readinessProbe;
};

export function withVariableFrom(configMap: string, key: string): EditSet {
  return ({ env }) => void env.push({ name: key, valueFrom: { configMapKeyRef: { name: configMap, key } } });
}
