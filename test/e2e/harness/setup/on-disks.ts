import { expect } from '@jest/globals';

import { waitUntil } from '../../../testbed/wait-until.ts';
import { expectSafe } from '../invariants/unsafe.ts';
import { AcknowledgedWrites } from '../traffic/acknowledged-writes.ts';
import { DeletionGuard } from './deletion-guard.ts';
import { etcdVersion } from '../run/etcd-version.ts';
import { Provisioner } from './provisioner.ts';
import type { RaftCluster, SpecOptions } from '../raft-cluster.ts';
import { ids } from '../scene.ts';
import type { Healthy, Scene } from '../scene.ts';
import type { StoreOptions } from '../stores/store.ts';

const lostDiskSpec = { members: [{ statefulSet: 'arc', protectedOrdinals: [] }], removal: { lostDisks: 'Remove' } };

/** Additions to the default spec and store options. */
interface Overrides {
  readonly spec?: SpecOptions;
  readonly options?: StoreOptions;
}

/** Starts a healthy etcd, and waits until the operator has recorded every member's volume. */
export async function healthyWithDisks(
  scene: Scene,
  replicas: number,
  { spec, options }: Overrides = {},
): Promise<Healthy> {
  await scene.suite.permit('rbac-disks');
  scene.skipTimings();
  const healthy = await scene.healthy(replicas, { ...lostDiskSpec, ...spec }, options);
  await healthy.raft.becomes('a recorded disk for every member', ({ disks = [] }) => disks.length === replicas);
  return healthy;
}

/** The PersistentVolume that a pod currently uses. */
export async function volumeOf({ suite, namespace }: Scene, pod: string): Promise<string> {
  return suite.kubectl(['get', 'pvc', `data-${pod}`, '-n', namespace, '-o', 'jsonpath={.spec.volumeName}']);
}

/** Deletes the PVCs and then the pods, so that each pod restarts on a new volume. */
export async function replaceVolumes(scene: Scene, ...pods: readonly string[]): Promise<void> {
  const objects = [...pods.map((pod) => `pvc/data-${pod}`), ...pods.map((pod) => `pod/${pod}`)];
  await new DeletionGuard(scene).deleteAnyway(objects.join(' '));
}

/** The first start of a pod with an empty disk. Milliseconds since the epoch. */
interface Start {
  readonly pod: string;
  readonly at: number;
}

interface DiskContext extends Healthy {
  /** Deletes the PVCs, their volumes and the pods. Resolves when the old members are removed. */
  readonly loseDisks: (...pods: readonly string[]) => Promise<void>;
  /** Waits for this many voters, each with a recorded volume. Default: the initial number. */
  readonly whole: (voters?: number) => Promise<void>;
}

/**
 * Runs `steps` on an etcd with lost disk detection. A client writes throughout, and reads everything back at the end.
 */
export async function onDisks(
  scene: Scene,
  replicas: number,
  steps: (context: DiskContext) => Promise<void>,
  overrides: Overrides = {},
): Promise<void> {
  const provisioner = new Provisioner(scene.suite.bed.kube, scene.namespace);
  const starts: Start[] = [];
  try {
    const healthy = await healthyWithDisks(scene, replicas, overrides);
    const { store, raft } = healthy;
    const whole = async (voters = replicas): Promise<void> => {
      await raft.settledAs({ voters: ids(voters), tolerance: Math.floor((voters - 1) / 2) }, store);
      await raft.becomes('a recorded disk for every member', ({ disks = [] }) => disks.length === voters);
    };
    store.ungraceful();
    const writes = new AcknowledgedWrites(scene, store);
    const loseDisks = async (...pods: readonly string[]): Promise<void> => {
      const before = new Set(store.running.map(({ uid }) => uid));
      await replaceVolumes(scene, ...pods);
      const restarts = pods.map(async (pod) =>
        waitUntil(`${pod} to restart`, { timeout: 60_000, interval: 50 }, () => {
          const isNew = store.running.some(({ key, uid }) => key === store.pod(pod) && !before.has(uid));
          return isNew && { pod, at: Date.now() };
        }),
      );
      starts.push(...(await Promise.all(restarts)));
      await raft.becomes(`the removal of ${pods.join(', ')}`, () => lostIn(raft).length === starts.length);
    };
    await steps({ ...healthy, loseDisks, whole });
    const { count, lost } = await writes.end();
    const seconds = starts.map((start) => (votesAgainAt(start, raft) - start.at) / 1000);
    console.log(`etcd ${etcdVersion}: from an empty disk to promotion`, { seconds, writes: count, lost: lost.length });
    expect(count).toBeGreaterThan(10);
    expectSafe(lost).toEqual([]);
    expect(lostIn(raft)).toHaveLength(starts.length);
  } finally {
    await provisioner.end();
  }
}

function lostIn({ status: { removals = [] } }: RaftCluster) {
  return removals.filter(({ lostDisk, result }) => lostDisk === true && result === 'Removed');
}

/** When the pod's new member was first seen as a live voter. */
function votesAgainAt({ pod, at }: Start, { history }: RaftCluster): number {
  const back = history.find(({ object: { status } }) => {
    const isRemoved = status?.removals?.some(({ member, finishedAt }) => member === pod && Date.parse(finishedAt) > at);
    return isRemoved && status?.members?.some(({ id, live, suffrage }) => id === pod && live && suffrage === 'Voter');
  });
  return back?.at ?? Infinity;
}
