import { expect } from '@jest/globals';
import { dirname, join } from 'node:path';

import { buildEtcd } from '../../testbed/build/etcd.ts';
import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { followPage } from '../harness/follow-page.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

const page = 'docs/runbooks/lost-disk.md';

/** The status says what may be, and the page brings the vote back. */
export const lostDisk = scenario('lost disk: a wanted pod comes back empty', async (scene) => {
  const { store, raft } = await scene.healthy(3);
  const { bed } = scene.suite;
  const leader = await store.leader();
  const [lost = '', other = ''] = ids(3).filter((name) => name !== leader);
  store.ungraceful();
  const here = ['-n', scene.namespace, '--wait=false'];
  await bed.kubectl(['delete', 'pvc', `data-${lost}`, ...here]);
  await bed.kubectl(['delete', 'pod', lost, ...here]);
  await raft.verdictIs(lost, 'Keep', 'MayHaveLostDisk', /ends soon after each start.*etcdctl member remove/);
  await raft.expectEvents('MayHaveLostDisk');

  const answering = store.running.find(({ key }) => key === store.pod(other));
  const etcdctl = join(dirname(await buildEtcd('3.7', () => undefined)), 'etcdctl');
  await followPage(bed, page, 'Resolution', (script) =>
    script
      // The bed has no kubelet for these two.
      .replaceAll(/^kubectl logs .*$/gm, '')
      .replaceAll(
        'kubectl exec etcd-0 -- etcdctl',
        `${etcdctl} --endpoints=http://${answering?.address}:${ETCD_PORTS.client}`,
      )
      .replaceAll('raft etcd', 'raft arc')
      .replaceAll('etcd-1', lost)
      .replaceAll('kubectl ', `kubectl -n ${scene.namespace} `),
  );
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expect(await store.leader()).toBe(leader);
  scene.expectDeletes([]);
});
