import { expect, test } from '@jest/globals';

import { allowDeletionKey, deletionPolicyNames } from '../../../src/api/deletion-guard.ts';
import { checkRaftCluster } from '../../../src/cli/check/raft-cluster.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { worstOf } from '../../../src/cli/io/outcome.ts';
import { etcd, etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';

interface Given {
  readonly deletionGuard?: object;
  readonly policies?: readonly string[];
  readonly bindings?: readonly string[];
  readonly action?: string;
  readonly annotations?: Record<string, string>;
  readonly pvcAnnotations?: object;
  readonly isListed?: boolean;
  readonly forbidden?: readonly string[];
}

const { volumes, pods } = deletionPolicyNames;
const all = [...volumes, ...pods];
const overridden = { pvcAnnotations: { [allowDeletionKey]: 'true' } };
const namespaceUser = { forbidden: ['get validatingadmissionpolicies', 'get namespaces'] };
const inactive = 'inactive: Deletions are not fully guarded.';
const notInstalled = `${inactive} An admission policy or its binding is not installed. Set deletionGuard.enabled=true`;
const verdicts: Record<string, string> = {
  off: 'healthy',
  active: 'healthy',
  inactive: 'findings',
  unverified: 'unknown',
};

test.each<[string, Given]>([
  ['off', { deletionGuard: {} }],
  ['active: Protects 2 PVCs and 1 pod.', {}],
  ['active: Protects 2 PVCs and 0 pods.', { deletionGuard: { volumes: true }, policies: volumes }],
  ['active: Protects 0 PVCs and 1 pod.', { deletionGuard: { pods: true }, policies: pods }],
  [`${inactive} GuardLifted`, { annotations: { 'raftcluster.dev/disruption-guard': 'disabled' } }],
  [notInstalled, { policies: all.slice(1) }],
  [notInstalled, { bindings: volumes }],
  [
    'active: Protects the RaftCluster, 0 PVCs',
    { deletionGuard: { raftCluster: true }, policies: deletionPolicyNames.raftCluster, isListed: false },
  ],
  [notInstalled, { deletionGuard: { raftCluster: true } }],
  [`${inactive} The operator has not listed any PVC.`, { isListed: false }],
  [`${inactive} An annotation allows the deletion of pvc data-db-0.`, overridden],
  [`${inactive} An annotation allows the deletion of pvc data-db-0.`, { ...overridden, ...namespaceUser }],
  [`${inactive} ValidatingAdmissionPolicyBinding ${volumes[0]} does not deny requests.`, { action: 'Warn' }],
  ['unverified: Lists 2 PVCs and 1 pod. Missing permission: get namespaces.', namespaceUser],
])('status and check agree: Deletion guard %s', async (line, given) => {
  const { deletionGuard = { volumes: true, pods: true }, policies = all, bindings = policies } = given;
  const { action = 'Deny', annotations = {}, pvcAnnotations, isListed = true, forbidden = [] } = given;
  const raftCluster = {
    metadata: { ...metadataOf('db'), annotations },
    spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], deletionGuard },
    status: isListed ? { deletionGuard: { persistentVolumeClaims: ['data-db-0', 'wal-db-0'], pods: ['db-0'] } } : {},
  };
  const objects = {
    raftclusters: [raftCluster],
    persistentvolumeclaims: [{ metadata: { ...metadataOf('data-db-0'), annotations: pvcAnnotations } }],
    validatingadmissionpolicies: policies.map((name) => ({ metadata: { name } })),
    validatingadmissionpolicybindings: bindings.map((name) => ({
      metadata: { name },
      spec: { policyName: name, validationActions: [action] },
    })),
  };
  const cluster = { containers: [etcdContainer], pods: [etcd], objects, forbidden, hasPvcs: true };
  for (const kind of ['RaftCluster', 'StatefulSet'] as const) {
    const { session, written } = await fakeCluster(cluster);
    await status({ ...session, isWide: true }, { kind, names: ['db'] }, {});
    expect(written.out).toContain(`\nDeletion guard ${line}`);
  }
  const { session } = await fakeCluster(cluster);
  const results = await checkRaftCluster(session.api, raftCluster, []);
  const ofDeletions = results.filter(({ check }) => check.endsWith('deletion guard'));
  expect(ofDeletions).toHaveLength(3);
  expect(worstOf(ofDeletions.map(({ verdict }) => verdict))).toBe(verdicts[line.split(':')[0] ?? '']);
});
