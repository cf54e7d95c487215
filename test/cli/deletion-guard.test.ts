import { expect, test } from '@jest/globals';

import { deletionPolicyNames } from '../../src/api/deletion-guard.ts';
import { status } from '../../src/cli/commands/status.ts';
import { etcd, etcdContainer, fakeCluster, metadataOf } from './fake-cluster.ts';

interface Given {
  readonly deletionGuard?: object;
  readonly policies?: readonly string[];
  readonly bindings?: readonly string[];
  readonly annotations?: object;
  readonly isListed?: boolean;
  readonly forbidden?: readonly string[];
}

const { volumes, pods } = deletionPolicyNames;
const all = [...volumes, ...pods];
const named = (names: readonly string[]) => names.map((name) => ({ metadata: { name } }));

test.each<[string, Given]>([
  ['off', { deletionGuard: {} }],
  ['active: Protects 2 PVCs and 1 pod.', {}],
  ['active: Protects 2 PVCs and 0 pods.', { deletionGuard: { volumes: true }, policies: volumes }],
  ['active: Protects 0 PVCs and 1 pod.', { deletionGuard: { pods: true }, policies: pods }],
  [
    'active: Protects 2 PVCs and 0 pods (lifted for pods).',
    { annotations: { 'raftcluster.dev/disruption-guard': 'disabled' } },
  ],
  ['inactive: Its admission policies are missing or outdated. Apply config/deletion-guard', { policies: all.slice(1) }],
  ['inactive: Its admission policies are missing or outdated.', { bindings: volumes }],
  [
    'active: Protects the RaftCluster, 0 PVCs',
    { deletionGuard: { raftCluster: true }, policies: deletionPolicyNames.raftCluster, isListed: false },
  ],
  ['inactive: Its admission policies', { deletionGuard: { raftCluster: true } }],
  ['inactive: The status lists nothing to protect.', { isListed: false }],
  ['unverified: Lists 2 PVCs and 1 pod, but you may not', { forbidden: ['get validatingadmissionpolicies'] }],
])('status shows: Deletion guard %s', async (line, given) => {
  const { deletionGuard = { volumes: true, pods: true }, policies = all, bindings = policies } = given;
  const { annotations, isListed = true, forbidden = [] } = given;
  const raftCluster = {
    metadata: { ...metadataOf('db'), annotations },
    spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], deletionGuard },
    status: isListed ? { deletionGuard: { persistentVolumeClaims: ['data-db-0', 'wal-db-0'], pods: ['db-0'] } } : {},
  };
  const objects = {
    raftclusters: [raftCluster],
    validatingadmissionpolicies: named(policies),
    validatingadmissionpolicybindings: named(bindings),
  };
  for (const kind of ['RaftCluster', 'StatefulSet'] as const) {
    const { session, written } = await fakeCluster({ containers: [etcdContainer], pods: [etcd], objects, forbidden });
    await status(session, { kind, names: ['db'] }, {});
    expect(written.out).toContain(`\nDeletion guard ${line}`);
  }
});
