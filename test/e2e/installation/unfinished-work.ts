/** Work other than a removal request that one version of the operator begins, and another has to continue. */
import { expect } from '@jest/globals';

import { etcdCluster } from '../../testbed/etcd-cluster.ts';
import type { Bed } from '../../testbed/bed.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { GuardedStore, isReady } from './guarded-store.ts';
import { etcdKind } from './store-kinds.ts';

export interface UnfinishedWork {
  afterUpgrade(): Promise<void>;
  afterRollback(): Promise<void>;
  /** The current operator runs again, with the previous CRD. */
  afterSecondUpgrade?(): Promise<void>;
}

type EnableGuards = (store: GuardedStore) => Promise<void>;

/** A removal delay starts again at each change of version, and never ends early. */
export async function beginDelay(bed: Bed, enableGuards: EnableGuards): Promise<UnfinishedWork> {
  const store = await GuardedStore.start(bed, 'delay', 4);
  await enableGuards(store);
  await store.patch({ removal: { delay: '1h' } });
  await store.reconciled('a long delay');
  await store.scaleOnceAllowed(3);
  let end = Date.now();

  const expectLaterEnd = async (request: string) => {
    await store.reconciled(request);
    const { members } = await store.becomes('a delay that ends later', (status) =>
      (status.members ?? []).some(({ removableAt = '' }) => Date.parse(removableAt) > end),
    );
    const member = members?.find(({ id }) => id === 'arc-3');
    expect(member).toMatchObject({ verdict: 'Waiting', reason: 'Settling' });
    expectSafe(store.deletions).toEqual([]);
    end = Date.parse(member?.removableAt ?? '');
    return member;
  };

  await expectLaterEnd('begun');
  return {
    async afterUpgrade() {
      await expectLaterEnd('upgraded');
      await store.becomes('the progress of the delay', ({ members = [] }) =>
        members.some(({ silence }) => (silence?.seconds ?? 0) >= 10),
      );
    },
    async afterRollback() {
      // The next upgrade would continue from progress that the older operator left behind.
      expect(await expectLaterEnd('rolled back')).not.toHaveProperty('silence');
    },
    async afterSecondUpgrade() {
      await expectLaterEnd('upgraded again');
      await store.patch({ removal: { delay: '10s' } });
      await store.becomes('three voters', (status) => status.voters === 3 && isReady(status));
      expectSafe(store.deletions).toMatchObject([{ member: 'arc-3', status: 200 }]);
    },
  };
}

/** Each version promotes the etcd learner that the other one added. */
export async function beginScaleUp(bed: Bed, enableGuards: EnableGuards): Promise<UnfinishedWork> {
  const store = await GuardedStore.start(bed, 'scale-up', 3, {
    ...etcdKind,
    manifests: (namespace, replicas) => etcdCluster({ namespace, name: 'arc', replicas, addsItself: false }),
  });
  await enableGuards(store);

  /** Holds the new pod. The result releases it, and expects that the same member becomes a voter. */
  const addLearner = async (replicas: number) => {
    const pod = `${store.namespace}/arc-${replicas - 1}` as const;
    bed.agent.hold(pod);
    await store.patch({ replicas, scaling: { addMembers: true } });
    const before = await store.becomes('a learner', ({ members }) => members?.length === replicas);
    const ids = new Set(before.members?.map(({ id }) => id));
    return async () => {
      expect(await store.reconciled(pod)).toMatchObject({ voters: replicas - 1 });
      bed.agent.release(pod);
      const after = await store.becomes('a new voter', (status) => status.liveVoters === replicas && isReady(status));
      expect(new Set(after.members?.map(({ id }) => id))).toEqual(ids);
      expect(await store.voters()).toHaveLength(replicas);
      expectSafe(store.deletions).toEqual([]);
    };
  };

  let expectPromoted = await addLearner(4);
  return {
    async afterUpgrade() {
      await expectPromoted();
      expectPromoted = await addLearner(5);
    },
    afterRollback: () => expectPromoted(),
  };
}
