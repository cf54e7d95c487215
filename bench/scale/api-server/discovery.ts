const verbs = ['get', 'list', 'watch', 'update', 'patch', 'create', 'delete'];
const groups = { apps: 'v1', policy: 'v1', 'raftcluster.dev': 'v1alpha1', 'events.k8s.io': 'v1' } as const;

interface Resource {
  readonly name: string;
  readonly kind: string;
}

function group(name: string, version: string): object {
  const only = { groupVersion: `${name}/${version}`, version };
  return { name, versions: [only], preferredVersion: only };
}

function resources(groupVersion: string, served: readonly Resource[]): object {
  const list = served.map((resource) => ({
    singularName: resource.kind.toLowerCase(),
    namespaced: true,
    verbs,
    ...resource,
  }));
  return { kind: 'APIResourceList', apiVersion: 'v1', groupVersion, resources: list };
}

/** The discovery documents that Go clients request first, by path. */
export const discovery: ReadonlyMap<string, object> = new Map([
  ['/api', { kind: 'APIVersions', versions: ['v1'] }],
  [
    '/apis',
    {
      kind: 'APIGroupList',
      apiVersion: 'v1',
      groups: Object.entries(groups).map(([name, version]) => group(name, version)),
    },
  ],
  [
    '/api/v1',
    resources('v1', [
      { name: 'pods', kind: 'Pod' },
      { name: 'secrets', kind: 'Secret' },
    ]),
  ],
  ['/apis/apps/v1', resources('apps/v1', [{ name: 'statefulsets', kind: 'StatefulSet' }])],
  ['/apis/policy/v1', resources('policy/v1', [{ name: 'poddisruptionbudgets', kind: 'PodDisruptionBudget' }])],
  [
    '/apis/raftcluster.dev/v1alpha1',
    resources('raftcluster.dev/v1alpha1', [
      { name: 'raftclusters', kind: 'RaftCluster' },
      { name: 'raftclusters/status', kind: 'RaftCluster' },
    ]),
  ],
  ...Object.entries(groups).map(
    ([name, version]) => [`/apis/${name}`, { kind: 'APIGroup', apiVersion: 'v1', ...group(name, version) }] as const,
  ),
]);
