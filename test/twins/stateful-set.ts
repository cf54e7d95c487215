import type { Manifest } from '../testbed/kube-object.ts';
import type { Container, EnvVar, Pod } from '../testbed/node-agent/pod.ts';

export interface StatefulSet extends Manifest {
  readonly spec: {
    readonly replicas: number;
    readonly podManagementPolicy?: string;
    readonly template: { readonly metadata: { readonly labels: object }; readonly spec: Pod['spec'] };
    readonly volumeClaimTemplates?: readonly { readonly metadata: { readonly name: string } }[];
  };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly currentRevision?: string;
    readonly updateRevision?: string;
  };
}

export function isStatefulSet(manifest: Manifest): manifest is StatefulSet {
  return manifest.kind === 'StatefulSet';
}

/** Edits the containers of a StatefulSet. Any other manifest is returned unchanged. */
export function withContainer(manifest: Manifest, edit: (container: Container) => Container): Manifest {
  if (!isStatefulSet(manifest)) return manifest;
  const { template } = manifest.spec;
  const spec = { ...template.spec, containers: template.spec.containers.map(edit) };
  return { ...manifest, spec: { ...manifest.spec, template: { ...template, spec } } };
}

/** Replaces any variables of the same names. */
export function withVariables(container: Container, variables: readonly EnvVar[]): Container {
  const others = (container.env ?? []).filter(({ name }) => variables.every((variable) => variable.name !== name));
  return { ...container, env: [...others, ...variables] };
}
