import { expect, test } from '@jest/globals';

import { checkPvcs } from '../../../src/cli/check/pvcs.ts';
import { scan } from '../../../src/cli/commands/scan.ts';
import { status } from '../../../src/cli/commands/status.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import { deletingPvcsWarning } from '../../../src/membership/views/volumes.ts';
import { etcd, etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';

const warning = deletingPvcsWarning(['data-db-0']);
const raftCluster = { metadata: metadataOf('db'), spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }] } };

async function deleting(pvc: string, forbidden: readonly string[] = []) {
  const persistentvolumeclaims = ['data-db-0', 'other'].map((name) => ({
    metadata: { ...metadataOf(name), ...(name === pvc && { deletionTimestamp: '2027-01-01T00:00:00Z' }) },
  }));
  return fakeCluster({
    containers: [etcdContainer],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } }],
    pods: [etcd],
    objects: { persistentvolumeclaims, raftclusters: [raftCluster] },
    forbidden,
  });
}

const fromPods = async (session: Session) => status(session, { kind: 'StatefulSet', names: ['db'] }, {});

test.each([
  ['status sts/db', fromPods, warning],
  ['status db', async (session: Session) => status(session, { kind: 'RaftCluster', names: ['db'] }, {}), warning],
  ['scan', async (session: Session) => scan(session, {}), 'Details:\n    kubectl raft status sts/db'],
])('%s reports the PVC of a running pod that is being deleted', async (_, command, details) => {
  const { session, written } = await deleting('data-db-0');
  expect(await command(session)).toBe('findings');
  expect(written.out).toContain('1 PVC being deleted.');
  expect(written.out).toContain(details);
  expect(written.out).not.toContain('Healthy');
});

test.each([
  ['that no pod of the store uses', 'other', []],
  ['that the user may not list', 'data-db-0', ['list persistentvolumeclaims']],
])('a PVC %s is no finding', async (_, pvc, forbidden) =>
  expect(await fromPods((await deleting(pvc, forbidden)).session)).toBe('healthy'),
);

test('check reports it', async () => {
  const { api } = (await deleting('data-db-0')).session;
  const found = await checkPvcs(api, raftCluster, new Set(['data-db-0']));
  expect(found).toMatchObject([{ check: 'RaftCluster demo/db, PVCs', verdict: 'findings', message: warning }]);
  expect(await checkPvcs(api, raftCluster, new Set(['other']))).toEqual([]);
});
