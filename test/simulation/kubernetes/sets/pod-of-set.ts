import type { Objects } from '../storage/objects.ts';
import type { Draft, PodObject, PodTemplate, SetObject } from '../storage/objects-of.ts';

/** The labels that every pod of a StatefulSet carries. */
const podNameLabel = 'statefulset.kubernetes.io/pod-name';
const podIndexLabel = 'apps.kubernetes.io/pod-index';
export const revisionLabel = 'controller-revision-hash';

/** A pod as the StatefulSet controller creates it. */
export function podOf(set: SetObject, ordinal: number, revision: string, template: PodTemplate): Draft {
  const name = `${set.metadata.name}-${ordinal}`;
  const { annotations, labels } = template.metadata;
  const claims = set.spec.volumeClaimTemplates?.map(({ metadata: claim }) => ({
    name: claim.name,
    persistentVolumeClaim: { claimName: `${claim.name}-${name}` },
  }));
  return {
    metadata: {
      name,
      ...(set.metadata.namespace !== undefined && { namespace: set.metadata.namespace }),
      labels: { ...labels, [podNameLabel]: name, [podIndexLabel]: String(ordinal), [revisionLabel]: revision },
      ...(annotations !== undefined && { annotations }),
      ownerReferences: [ownerOf(set)],
    },
    spec: {
      ...template.spec,
      terminationGracePeriodSeconds: template.spec.terminationGracePeriodSeconds ?? 30,
      hostname: name,
      volumes: claims ?? [{ name: 'data', emptyDir: {} }],
    },
  };
}

export function ownerOf({ metadata }: SetObject) {
  const { name, uid } = metadata;
  return { apiVersion: 'apps/v1', kind: 'StatefulSet', name, uid, controller: true, blockOwnerDeletion: true };
}

/** The revision name of the template. Equal templates have equal names. */
export function revisionOf({ metadata, spec }: SetObject): string {
  let hash = 0x811c9dc5;
  const text = JSON.stringify(spec.template);
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return `${metadata.name}-${(hash >>> 0).toString(36)}`;
}

/** The names of the pods that a rollout has yet to replace. */
export function outdatedPods(objects: Objects): readonly string[] {
  return objects.list('statefulsets').flatMap((set) =>
    objects
      .list('pods', set.metadata.namespace)
      .filter((pod) => controllerOf(pod)?.uid === set.metadata.uid)
      .flatMap(({ metadata: { name, labels } }) => (labels?.[revisionLabel] === revisionOf(set) ? [] : name)),
  );
}

/** Undefined if the name is not that of a StatefulSet pod. */
export function identityOf({ metadata }: PodObject): { readonly set: string; readonly ordinal: number } | undefined {
  const [, set, ordinal] = /^(.*)-([0-9]+)$/.exec(metadata.name) ?? [];
  return set === undefined ? undefined : { set, ordinal: Number(ordinal) };
}

export function controllerOf({ metadata }: PodObject) {
  return metadata.ownerReferences?.find(({ controller }) => controller === true);
}

export function isTerminating({ metadata }: PodObject): boolean {
  return metadata.deletionTimestamp !== undefined;
}

export function isReady({ status }: PodObject): boolean {
  const ready = status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') ?? false;
  return status.phase === 'Running' && ready;
}

/** Running, Ready and not Terminating. */
export function isHealthy(pod: PodObject): boolean {
  return isReady(pod) && !isTerminating(pod);
}

/** Not Ready, and the kubelet reports a container that does not run. */
export function isStopped(pod: PodObject): boolean {
  const { containerStatuses = [] } = pod.status;
  return !isReady(pod) && containerStatuses.some(({ state }) => (state.waiting ?? state.terminated) !== undefined);
}

/** Whether the pod has a PVC for each of the volumeClaimTemplates (`storageMatches`). */
export function hasEveryPvc({ spec: { volumes = [] } }: PodObject, { spec }: SetObject): boolean {
  return (spec.volumeClaimTemplates ?? []).every(({ metadata }) =>
    volumes.some(({ name, persistentVolumeClaim }) => name === metadata.name && persistentVolumeClaim),
  );
}
