import type { Change } from './manifest.ts';
import type { Refused } from './refused.ts';

const field = 'spec.admin.kubernetesAuth';
const kubernetesAuth = { role: 'raftcluster', serviceAccountRef: { name: 'raftcluster' } };

const login = (change: Change, admin: Change = {}): Change => ({
  store: { type: 'OpenBao' },
  admin: { kubernetesAuth: { ...kubernetesAuth, ...change }, ...admin },
});

const mountPaths = (says: string, ...paths: readonly string[]): readonly Refused[] =>
  paths.map((mountPath) => ({
    what: `the mount path ${JSON.stringify(mountPath)}`,
    change: login({ mountPath }),
    field: `${field}.mountPath`,
    says,
  }));

export const credentials: readonly Refused[] = [
  {
    what: 'a token for rqlite',
    change: { store: { type: 'Rqlite' }, admin: { tokenSecretRef: { name: 'token' } } },
    field: 'spec.admin.tokenSecretRef',
    says: 'is not supported for Rqlite',
  },
  {
    what: 'a token for Weaviate',
    change: { store: { type: 'Weaviate' }, admin: { tokenSecretRef: { name: 'token' } } },
    field: 'spec.admin.tokenSecretRef',
    says: 'which authenticate with passwords: use passwordSecretRef',
  },
  {
    what: 'a login to Arc',
    change: { admin: { kubernetesAuth } },
    field,
    says: 'is only supported for OpenBao and Vault',
  },
  {
    what: 'a login and a token',
    change: login({}, { tokenSecretRef: { name: 'token' } }),
    field,
    says: 'cannot be used together with tokenSecretRef',
  },
  { what: 'a login without a role', change: login({ role: undefined }), field: `${field}.role`, says: 'Required' },
  {
    what: 'the path of a role',
    change: login({ role: 'auth/kubernetes/role/raftcluster' }),
    field: `${field}.role`,
    says: 'must be the name of a role',
  },
  {
    what: 'a ServiceAccount of another namespace',
    change: login({ serviceAccountRef: { name: 'kube-system/default' } }),
    field: `${field}.serviceAccountRef.name`,
    says: 'a ServiceAccount in this namespace',
  },
  ...mountPaths('must be a plain path', '', 'kubernetes/', '/v1/auth/kubernetes', 'a/../b', 'a//b', 'a?b', 'a%2Fb'),
  ...mountPaths('must not start with auth/', 'auth/kubernetes', 'v1/auth/kubernetes'),
];
