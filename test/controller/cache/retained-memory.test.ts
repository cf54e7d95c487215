import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

import { expect, test } from '@jest/globals';

import { pod } from '../../../bench/scale/objects/pod.ts';
import { raftCluster } from '../../../bench/scale/objects/raft-cluster.ts';
import { statefulSet } from '../../../bench/scale/objects/stateful-set.ts';
import { Caches } from '../../../src/controller/cache/caches.ts';
import { projectCluster, projectPod, projectSet } from '../../../src/controller/cache/projections.ts';
import type { CachedCluster, CachedPod, CachedSet } from '../../../src/controller/cache/projections.ts';
import type { KubeObject } from '../../../src/kube/kube-object.ts';
import { ObjectStore } from '../../../src/kube/watch/object-store.ts';
import { podOrdinalOf } from '../../../src/membership/model/identity.ts';
import { settingsOf } from '../../../src/membership/model/settings.ts';
import { World } from '../fakes/world.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

function heapUsed(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

/** Parses the object like a watch event, so that it shares no strings with others. */
function received(object: object): KubeObject {
  return JSON.parse(JSON.stringify(object)) as KubeObject;
}

function filledCaches(first: number, count: number, status: string): { caches: Caches; sets: ObjectStore<CachedSet> } {
  const clusters = new ObjectStore<CachedCluster>();
  const sets = new ObjectStore<CachedSet>();
  const pods = new ObjectStore<CachedPod>();
  const caches = new Caches(clusters, sets, pods);
  for (let index = first; index < first + count; index++) {
    for (let ordinal = 0; ordinal < 5; ordinal++)
      for (const event of pods.set(projectPod(received(pod(index, ordinal))))) caches.indexPod(event);
    sets.set(projectSet(received(statefulSet(index))));
    const cluster = received(raftCluster(index, 'arc-http', false));
    const metadata = { ...cluster.metadata, resourceVersion: '1' };
    const itsStatus = received(JSON.parse(status.replaceAll('arc-', `${cluster.metadata.name}-`)));
    const object = { ...cluster, metadata, status: itsStatus };
    for (const event of clusters.set(projectCluster(object))) caches.indexCluster(event);
  }
  return { caches, sets };
}

test('the caches retain little memory for thousands of RaftClusters with five pods each', async () => {
  const count = 2000;
  const world = World.healthy();
  await world.reconcile();
  const status = JSON.stringify(world.status());
  // The first use compiles code, which must not count. These caches stay alive and have other names, because freeing
  // them or sharing their strings would lower the result.
  const warmUp = filledCaches(count, count, status);
  const before = heapUsed();
  const { caches, sets } = filledCaches(0, count, status);
  // Values derived from a RaftCluster must not be retained.
  const isRead = ({ name, namespace, spec }: CachedCluster): boolean =>
    !('invalid' in spec) && podOrdinalOf(`${name}-4`, settingsOf(namespace, spec))?.ordinal === 4;
  expect([...caches.clusters()].every(isRead)).toBe(true);
  const each = (heapUsed() - before) / count;
  expect([...sets.list()].every((set) => caches.podsOf(set).length === 5)).toBe(true);
  expect([...warmUp.caches.clusters()]).toHaveLength(count);
  expect(each).toBeLessThan(6800);
});
