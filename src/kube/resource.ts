/** The parts of a resource's URL path. The core group is ''. */
export interface Resource {
  readonly group: string;
  readonly version: string;
  readonly plural: string;
  readonly namespaced: boolean;
}

/** The kinds that the operator reads or writes besides its own. */
export const pods: Resource = {
  group: '',
  version: 'v1',
  plural: 'pods',
  namespaced: true,
};
export const secrets: Resource = {
  group: '',
  version: 'v1',
  plural: 'secrets',
  namespaced: true,
};
export const configMaps: Resource = { ...secrets, plural: 'configmaps' };
export const serviceAccounts: Resource = { ...secrets, plural: 'serviceaccounts' };
export const selfSubjectReviews: Resource = {
  group: 'authentication.k8s.io',
  version: 'v1',
  plural: 'selfsubjectreviews',
  namespaced: false,
};
export const statefulSets: Resource = {
  group: 'apps',
  version: 'v1',
  plural: 'statefulsets',
  namespaced: true,
};
export const persistentVolumeClaims: Resource = {
  group: '',
  version: 'v1',
  plural: 'persistentvolumeclaims',
  namespaced: true,
};
export const persistentVolumes: Resource = {
  group: '',
  version: 'v1',
  plural: 'persistentvolumes',
  namespaced: false,
};
export const podDisruptionBudgets: Resource = { ...statefulSets, group: 'policy', plural: 'poddisruptionbudgets' };
export const admissionPolicies: Resource = {
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  plural: 'validatingadmissionpolicies',
  namespaced: false,
};
export const admissionPolicyBindings: Resource = { ...admissionPolicies, plural: 'validatingadmissionpolicybindings' };
export const leases: Resource = {
  group: 'coordination.k8s.io',
  version: 'v1',
  plural: 'leases',
  namespaced: true,
};
export const events: Resource = {
  group: 'events.k8s.io',
  version: 'v1',
  plural: 'events',
  namespaced: true,
};

/** The target of a request. Without a name it is the collection, and without a namespace it covers all namespaces. */
export interface Target {
  readonly namespace?: string | undefined;
  readonly name?: string;
  readonly subresource?: 'status' | 'scale' | 'token' | 'eviction';
}

/** Values that are `undefined` are left out. */
export type Query = Readonly<Record<string, string | number | boolean | undefined>>;

/** Path and query of a request, encoded. */
export function pathOf(resource: Resource, target: Target, query?: Query): string {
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
export function describeTarget(resource: Resource, { namespace, name, subresource }: Target): string {
  const kind = subresource === undefined ? resource.plural : `${resource.plural}/${subresource}`;
  if (name !== undefined) return `${kind} ${namespace === undefined ? name : `${namespace}/${name}`}`;
  return namespace === undefined ? `${kind} in all namespaces` : `${kind} in ${namespace}`;
}
