import { expect } from '@jest/globals';

import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

const [statusPath, listPath] = ['/v3/maintenance/status', '/v3/cluster/member/list'];

export const atRest = scenario(
  'at rest: the next poll notices a frozen follower, an alarm and a new member',
  async (scene) => {
    const { store, raft } = await scene.healthy(3);
    const leader = await store.leader();
    const [frozen = '', witness = ''] = ids(3).filter((pod) => pod !== leader);
    const node = new EtcdNode(store.running.find(({ key }) => key === store.pod(leader))?.address ?? '');
    const received = () =>
      scene.requests.filter(({ pod, path }) => pod === witness && [statusPath, listPath].includes(path));
    /** A full poll reads a follower's status before its member list. A recheck reads only the list. */
    const rechecks = () =>
      received().filter(({ path }, index, all) => path === listPath && all[index - 1]?.path !== statusPath).length;

    async function noticedAfter(change: () => unknown, what: string, holds: (status: RaftClusterStatus) => boolean) {
      const [start, seen] = [rechecks(), received().length];
      await waitUntil('a recheck that no full poll follows', { timeout: 180_000 }, () => {
        const paths = received()
          .slice(seen)
          .map(({ path }) => path);
        return rechecks() > start && paths.slice(-3).join() === [listPath, listPath, listPath].join();
      });
      await change();
      const before = rechecks();
      await raft.shows(what, holds);
      expect(rechecks() - before).toBeLessThanOrEqual(1);
    }

    const { agent } = scene.suite.bed;
    await noticedAfter(
      () => agent.freeze(store.pod(frozen)),
      'two live voters',
      ({ liveVoters }) => liveVoters === 2,
    );
    agent.thaw(store.pod(frozen));
    await raft.settledAs({ voters: ids(3) }, store);

    const [first] = await node.members();
    const alarm = { memberID: BigInt(`0x${first?.id}`).toString(), alarm: 'NOSPACE' };
    await noticedAfter(
      async () => node.call('/v3/maintenance/alarm', { ...alarm, action: 'ACTIVATE' }),
      'the alarm',
      ({ conditions = [] }) => conditions.some(({ reason }) => reason === 'StoreAlarm'),
    );
    await node.call('/v3/maintenance/alarm', { ...alarm, action: 'DEACTIVATE' });
    await raft.settledAs({ voters: ids(3) }, store);

    await noticedAfter(
      async () => node.call('/v3/cluster/member/add', { peerURLs: ['http://127.0.0.1:9'], isLearner: true }),
      'the new member',
      ({ members = [] }) => members.length === 4,
    );
    scene.expectDeletes([]);
  },
);
