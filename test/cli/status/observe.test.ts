import { expect, jest, test } from '@jest/globals';

import { raftClusterSpec } from '../../../src/api/raftcluster.ts';
import { status as showStatus } from '../../../src/cli/commands/status.ts';
import { observe, type StoreQuery } from '../../../src/cli/inspect/observe.ts';
import { Tunnels } from '../../../src/cli/inspect/tunnels.ts';
import { projectSet } from '../../../src/controller/cache/projections.ts';
import { drivers } from '../../../src/stores/drivers.ts';
import { statefulSet } from '../../controller/fakes/objects.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { etcd, etcdContainer, fakeCluster } from '../fakes/fake-cluster.ts';
import type { Responder } from '../fakes/fake-cluster.ts';

function queryOf(replicas: number, scaling?: StoreQuery['scaling']): StoreQuery {
  const sets = new Map([['arc', projectSet(statefulSet({ replicas }))]]);
  return {
    spec: raftClusterSpec.parse({ store: { type: 'Arc' }, members: [{ statefulSet: 'arc' }] }),
    snapshot: { namespace: 'store', sets, pods: new Map() },
    api: { get: async () => Promise.reject(new Error('no PVC is read')) },
    credentials: { kind: 'read' },
    username: undefined,
    tunnels: new Tunnels(async () => Promise.reject(new Error('no pod is queried'))),
    clock: new ManualClock(),
    scaling,
  };
}

test('a StatefulSet above the replica limit is refused', async () =>
  expect(observe(queryOf(30_000_000))).rejects.toThrow('StatefulSet arc has 30000000 replicas'));

test('a preview above the replica limit still observes the StatefulSet', async () => {
  const { status } = await observe(queryOf(3, { statefulSet: 'arc', replicas: 30_000_000 }));
  expect(status.statefulSets).toMatchObject([{ name: 'arc', replicas: 3 }]);
});

test('a store behind a slow tunnel is healthy, and its removal permission is not probed', async () => {
  const paths: string[] = [];
  const slow: Responder = (path) => {
    paths.push(path);
    return etcd(path);
  };
  const { session, written } = await fakeCluster({ containers: [etcdContainer], pods: [slow] });
  jest.spyOn(session.clock, 'now').mockImplementation(() => ({ monotonic: 2500 * paths.length, wall: 0 }));
  const probe = jest.spyOn(drivers.Etcd, 'mayRemove');
  await showStatus(session, { kind: 'StatefulSet', names: ['db'] }, {});
  expect(written.out).toContain('demo/db: Healthy.');
  expect(probe).not.toHaveBeenCalled();
});
