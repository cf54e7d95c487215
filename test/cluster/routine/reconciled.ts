import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import { projectCluster, projectPod, projectSet } from '../../../src/controller/cache/projections.ts';
import { withFailing } from '../../../src/controller/observe/failing-container.ts';
import { clusterSamples } from '../../../src/controller/report/cluster-metrics.ts';
import type * as k8s from '../../../src/kube/models.ts';
import { decide } from '../../../src/membership/decide.ts';
import { desiredPodsOf } from '../../../src/membership/model/observation.ts';
import type { CachedObservation } from '../../../src/membership/model/observation.ts';
import { newMemory } from '../../../src/membership/state/memory.ts';
import type { Sample } from '../../../src/ports/metrics.ts';
import { storedObject } from '../../api/raft-cluster-object.ts';
import { World } from '../../membership/world.ts';
import { ETCD_PORTS } from '../../testbed/etcd-cluster.ts';
import { seriesOf, STEP } from './recording.ts';
import type { Change, Recording, Series } from './recording.ts';

type Kept = (status: RaftClusterStatus) => RaftClusterStatus;

/**
 * The series that today's operator exports for the recorded pods. Every sample is the first reconcile of a new process, which
 * finds what `kept` leaves of the last status.
 */
export function reconciled(recording: Recording, kept: Kept = (status) => status): readonly Series[] {
  const ofStores = [...Map.groupBy(recording.changes, ({ namespace }) => namespace)].flatMap(([namespace, changes]) =>
    seriesOfStatuses(namespace, statusesOf(changes, recording, kept)),
  );
  const leading = Array.from({ length: recording.samples }, () => 1);
  return [...ofStores, seriesOf('leader_election_master_status', { name: 'raftcluster-operator' }, leading)];
}

/** One for each sample. Undefined before the store is installed. */
function statusesOf(changes: readonly Change[], { start, samples }: Recording, kept: Kept) {
  // The stores of the first sample were healthy before it.
  let status = changes[0]?.sample === 1 ? healthyStatus() : {};
  return Array.from({ length: samples }, (_, sample) => {
    const objects = new Map(changes.filter((each) => each.sample <= sample).map(({ name, object }) => [name, object]));
    const wall = start + sample * STEP * 1000;
    const world = worldOf(objects, kept(status), wall);
    if (!world) return undefined;
    const now = { ...world.now(), wall };
    const memory = newMemory(world.uid, now.monotonic, 0);
    ({ status } = decide(installedAt(start, world.observe()), memory, now, world.environment));
    return status;
  });
}

function healthyStatus(): RaftClusterStatus {
  const world = new World().set('etcd').voters(3);
  return decide(world.observe(), world.memory, world.now(), world.environment).status;
}

/** The store's responses were not recorded. Here Ready pods respond, and have a leader if they are a quorum. */
function worldOf(
  objects: ReadonlyMap<string, object | undefined>,
  status: RaftClusterStatus,
  wall: number,
): World | undefined {
  const recorded = objects.get('etcd');
  if (!recorded) return undefined;
  const set = projectSet(recorded as k8s.StatefulSet);
  const world = new World().set(set.name, { ...set, observedGeneration: set.generation }).voters(3);
  const ready = desiredPodsOf({ ...set, replicas: 3 }).filter((name) => {
    const object = objects.get(name);
    const pod = object && { ...withFailing(projectPod(object as k8s.Pod), ETCD_PORTS.client, wall), ownerUid: set.uid };
    world.pod(name, pod ?? 'absent');
    if (pod?.ready !== true) world.hangs(name);
    return pod?.ready;
  });
  world.status = status;
  return world.leader(ready.length >= 2 ? ready[0] : undefined);
}

function installedAt(wall: number, observation: CachedObservation): CachedObservation {
  return { ...observation, cluster: { ...observation.cluster, createdAt: new Date(wall).toISOString() } };
}

function seriesOfStatuses(namespace: string, statuses: readonly (RaftClusterStatus | undefined)[]): readonly Series[] {
  const found = new Map<string, { metric: string; labels: Sample['labels']; values: (number | undefined)[] }>();
  const known = () => ({ memory: undefined, removals: { Removed: 0, NotRemoved: 0 }, now: { monotonic: 0, wall: 0 } });
  for (const [index, status] of statuses.entries()) {
    const clusters = status ? [projectCluster(storedObject({ status, metadata: { namespace } }))] : [];
    for (const [metric, read] of Object.entries(clusterSamples(() => clusters, known))) {
      for (const { labels, value } of read()) {
        const key = JSON.stringify([metric, labels]);
        const series = found.get(key) ?? { metric, labels, values: statuses.map(() => undefined) };
        series.values[index] = value;
        found.set(key, series);
      }
    }
  }
  return [...found.values()].map(({ metric, labels, values }) => seriesOf(metric, labels, values));
}
