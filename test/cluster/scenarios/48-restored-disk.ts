import { cpSync } from 'node:fs';
import { expect } from '@jest/globals';

import { expectSafe } from '../../e2e/harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../../e2e/harness/traffic/acknowledged-writes.ts';
import { healthyWithDisks, replaceVolumes, volumeOf } from '../../e2e/harness/setup/on-disks.ts';
import { ids } from '../../e2e/harness/scene.ts';
import { scenario } from '../../e2e/harness/scenario.ts';
import type { Scenario } from '../../e2e/harness/scenario.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { clusterOf } from './cluster-of.ts';

interface Volume extends KubeObject {
  readonly spec: { readonly hostPath: { readonly path: string } };
}

/**
 * The snapshot is behind the log position that the leader remembers, so the pod crash-loops as with an empty disk. Its
 * member is kept while the volume may hold data that a user wants.
 */
export const restoredDisk: Scenario = {
  ...scenario('48e: etcd: a pod restarts on an outdated snapshot, then on an empty volume', async (scene) => {
    const { store, raft } = await healthyWithDisks(scene, 3);
    const { suite, namespace } = scene;
    const { kube, pods, run } = clusterOf(scene).cluster;
    store.ungraceful();
    const writes = new AcknowledgedWrites(scene, store);
    const leader = await store.leader();
    const pod = ids(3).find((name) => name !== leader) ?? '';
    const name = await volumeOf(scene, pod);
    const { spec } = await kube.get<Volume>({ apiVersion: 'v1', kind: 'PersistentVolume', name });

    // The pod is frozen, so that the copy is consistent like a storage snapshot.
    const path = `${run.folder('volumes', namespace)}/snapshot`;
    pods.freeze(store.pod(pod));
    cpSync(spec.hostPath.path, path, { recursive: true });
    pods.thaw(store.pod(pod));
    await scene.pollsLater(1);

    const restored = `restored-of-${namespace}`;
    const claimRef = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name: `data-${pod}` };
    await kube.apply([
      {
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: restored },
        spec: { ...spec, hostPath: { path }, claimRef },
      },
    ]);
    await replaceVolumes(scene, pod);
    await suite.kubectl(['delete', 'pv', name, '--wait=false']);
    const wasThere = new RegExp(`may contain data: PersistentVolume ${restored} existed before its PVC`);
    await raft.verdictIs(pod, 'Keep', 'MayHaveLostDisk', wasThere);
    await scene.pollsLater();
    scene.expectDeletes([]);

    await replaceVolumes(scene, pod);
    await suite.kubectl(['delete', 'pv', restored, '--wait=false']);
    await raft.becomes(`the removal of ${pod}`, ({ removals = [] }) => removals.length === 1);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    const { count, lost } = await writes.end();
    expect(count).toBeGreaterThan(10);
    expectSafe(lost).toEqual([]);
    scene.expectDeletes([{ member: pod, status: 200 }]);
  }),
  store: 'etcd',
  version: '3.7',
  skipsSnapshots: true,
};
