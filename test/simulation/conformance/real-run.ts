/** Records the scripts on the test bed, into the folder `RECORDINGS`. `main.ts` runs this file in Jest, which `Scene` needs. */
import { afterAll, beforeAll, test } from '@jest/globals';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serialize } from 'node:v8';

import { raftClusters } from '../../e2e/harness/invariants/histories.ts';
import { Scene } from '../../e2e/harness/scene.ts';
import { Suite } from '../../e2e/harness/suite.ts';
import { allLive, startCluster, testBedBackend } from '../../e2e/harness/test-bed-backend.ts';
import type { Backend } from '../../scenarios/backend.ts';
import type { Script } from '../../scenarios/script.ts';
import type { KubeObject, KubeRef } from '../../testbed/kube-object.ts';
import { watch } from '../../testbed/kube-watch.ts';
import { record } from './record.ts';
import { Recording, type Threads } from './recording.ts';
import type { StoreRequest } from './requests.ts';
import { scripts } from './scripts.ts';
import type { ObservedCluster, ObservedPod, ObservedSet } from './states.ts';

const tokenSecret = 'arc-token';
const token = 'admin-0123456789-0123456789-0123456789';
const admin = { tokenSecretRef: { name: tokenSecret, key: 'bootstrap-token' } };
/** A new RaftCluster delays its first removal, and the simulation starts after that delay. Milliseconds. */
const firstWait = 20_000;

let suite: Suite;

beforeAll(async () => {
  suite = await Suite.start();
  await suite.crds();
});

afterAll(() => suite.stop());

for (const script of scripts) {
  const title = `${script.id}: ${script.title}`;
  const file = join(process.env['RECORDINGS'] ?? '', script.id);
  const run = async (scene: Scene) => writeFileSync(file, serialize([...(await recordReal(script, scene))]));
  test.concurrent(title, () => Scene.run(suite, `conformance-${script.id}`, { title, run, skipsSnapshots: true }));
}

async function recordReal(script: Script, scene: Scene): Promise<Threads> {
  const recording = watchObjects(scene);
  await scene.token(tokenSecret, token);
  const setup = { leader: 'arc-0', ...script.setup, spec: { ...script.setup.spec, admin } };
  const cluster = await startCluster(scene, setup, { tokenSecret, token });
  const backend: Backend = {
    ...testBedBackend(scene, cluster),
    // Use only the status from here on: the test's own requests would appear in the store's request log.
    settled: (voters) => cluster.raft.settledAs(allLive(voters)),
    leader: async () => cluster.raft.status.leader,
  };
  const since = Date.now();
  await backend.until('the RaftCluster to be old enough', () => Date.now() >= since + firstWait);
  return record(script, backend, recording, () => requestsOf(scene));
}

function watchObjects(scene: Scene): Recording {
  const recording = new Recording();
  const stop = new AbortController();
  scene.onCleanup(() => stop.abort());
  const follow = <T>(ref: KubeRef, changed: (object: T) => void, gone: (object: T) => void = () => undefined) =>
    void watch<T & KubeObject>(suite.bed.kube, { ...ref, namespace: scene.namespace }, { changed, gone }, stop.signal);
  follow<ObservedCluster>(raftClusters, (cluster) => recording.clusterSeen(cluster, Date.now()));
  follow<ObservedSet>({ apiVersion: 'apps/v1', kind: 'StatefulSet' }, (set) => recording.setSeen(set, Date.now()));
  follow<ObservedPod>(
    { apiVersion: 'v1', kind: 'Pod' },
    (pod) => recording.podSeen(pod, Date.now()),
    (pod) => recording.podGone(pod, Date.now()),
  );
  return recording;
}

function requestsOf({ requests }: Scene): readonly StoreRequest[] {
  // A DELETE is logged twice, and only its second line has the response.
  return requests
    .filter(({ phase }) => phase !== 'received')
    .map(({ at, method, path, pod, isLeader: wasLeader, tokenPresent: hasToken, status }) => {
      return { at, method, path, pod, wasLeader, hasToken, status };
    });
}
