import type { KubeObject } from './kube-object.ts';
import type * as k8s from './models.ts';

/** The parts of a resource's URL path. The core group is ''. */
export interface Resource<T extends KubeObject = KubeObject> {
  readonly group: string;
  readonly version: string;
  readonly plural: string;
  readonly namespaced: boolean;
  /** Never set. It gives requests and responses their type. */
  readonly model?: T;
}

/** The kinds that the operator or the plugin reads or writes, besides RaftClusters. */
export const pods = namespaced<k8s.Pod>('', 'pods');
export const secrets = namespaced<k8s.Secret>('', 'secrets');
export const configMaps = namespaced<k8s.ConfigMap>('', 'configmaps');
export const services = namespaced<k8s.Service>('', 'services');
export const networkPolicies = namespaced<k8s.NetworkPolicy>('networking.k8s.io', 'networkpolicies');
export const serviceAccounts = namespaced('', 'serviceaccounts');
export const persistentVolumeClaims = namespaced<k8s.PersistentVolumeClaim>('', 'persistentvolumeclaims');
export const persistentVolumes = clusterScoped<k8s.PersistentVolume>('', 'persistentvolumes');
export const storageClasses = clusterScoped<k8s.StorageClass>('storage.k8s.io', 'storageclasses');
export const nodes = clusterScoped<k8s.Node>('', 'nodes');
export const statefulSets = namespaced<k8s.StatefulSet>('apps', 'statefulsets');
export const podDisruptionBudgets = namespaced<k8s.PodDisruptionBudget>('policy', 'poddisruptionbudgets');
export const leases = namespaced<k8s.Lease>('coordination.k8s.io', 'leases');
export const events = namespaced<k8s.Event>('events.k8s.io', 'events');
export const coreEvents = namespaced<k8s.CoreEvent>('', 'events');
export const resourceQuotas = namespaced<k8s.ResourceQuota>('', 'resourcequotas');
export const selfSubjectReviews = clusterScoped('authentication.k8s.io', 'selfsubjectreviews');
export const admissionPolicies = clusterScoped<k8s.ValidatingAdmissionPolicy>(
  'admissionregistration.k8s.io',
  'validatingadmissionpolicies',
);
export const admissionPolicyBindings = clusterScoped<k8s.ValidatingAdmissionPolicyBinding>(
  'admissionregistration.k8s.io',
  'validatingadmissionpolicybindings',
);

export function namespaced<T extends KubeObject>(group: string, plural: string): Resource<T> {
  return { group, version: 'v1', plural, namespaced: true };
}

export function clusterScoped<T extends KubeObject>(group: string, plural: string): Resource<T> {
  return { group, version: 'v1', plural, namespaced: false };
}

/** The target of a request. Without a name it is the collection, and without a namespace it covers all namespaces. */
export interface RequestTarget {
  readonly namespace?: string | undefined;
  readonly name?: string;
  readonly subresource?: 'status' | 'scale' | 'token' | 'eviction';
}

/** Values that are `undefined` are left out. */
export type Query = Readonly<Record<string, string | number | boolean | undefined>>;

/** Path and query of a request, encoded. */
export function pathOf(resource: Resource, target: RequestTarget, query?: Query): string {
  const root = resource.group === '' ? 'api' : `apis/${resource.group}`;
  const scope = resource.namespaced && target.namespace !== undefined ? `/namespaces${segment(target.namespace)}` : '';
  const path = `${root}/${resource.version}${scope}/${resource.plural}${segment(target.name)}${segment(target.subresource)}`;
  if (!query) return `/${path}`;
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined) search.set(name, String(value));
  }
  return search.size === 0 ? `/${path}` : `/${path}?${search.toString()}`;
}

function segment(part: string | undefined): string {
  return part === undefined ? '' : `/${encodeURIComponent(part)}`;
}

/** `statefulsets arc/arc-writer`, `pods in arc`, `leases in all namespaces`: a target as messages name it. */
export function describeTarget(resource: Resource, { namespace, name, subresource }: RequestTarget): string {
  const kind = subresource === undefined ? resource.plural : `${resource.plural}/${subresource}`;
  if (name !== undefined) return `${kind} ${namespace === undefined ? name : `${namespace}/${name}`}`;
  return namespace === undefined ? `${kind} in all namespaces` : `${kind} in ${namespace}`;
}
