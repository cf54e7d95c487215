import { expect } from '@jest/globals';
import { setInterval } from 'node:timers/promises';

import type { Backend } from '../../scenarios/backend.ts';
import { memberIds, type Script, type Setup } from '../../scenarios/script.ts';
import { ARC_PORTS, hostOf } from '../../testbed/arc-cluster.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { cutOffLeader } from './setup/cut-off-leader.ts';
import type { RaftCluster, SpecOptions } from './raft-cluster.ts';
import { scenario, type Scenario } from './scenario.ts';
import type { Healthy, Scene } from './scene.ts';
import type { Store, StoreOptions } from './stores/store.ts';

interface Cluster extends Omit<Healthy, 'operator'> {
  /** One for each StatefulSet of the setup. `store` is the first. */
  readonly stores: readonly Store[];
  readonly spec: SpecOptions;
}

/** A shared script as an end-to-end scenario. */
export function onTestBed({ id, title, setup, steps }: Script): Scenario {
  const { generation, timed } = setup;
  const run = scenario(`${id}: ${title}`, async (scene) => {
    if (timed === 'later') scene.timeOnlyLaterRemovals();
    if (timed === 'nothing') scene.skipTimings();
    await steps(testBedBackend(scene, await startCluster(scene, setup)));
  });
  return { ...run, ...(generation && { generation }) };
}

export async function startCluster(
  scene: Scene,
  {
    sets,
    leader,
    graceful = false,
    foreignVoter = false,
    spec = {},
  }: Omit<Setup, 'spec'> & { readonly spec?: SpecOptions },
  storeOptions: StoreOptions = {},
): Promise<Cluster> {
  const options: StoreOptions = { ...storeOptions, ...(graceful && { leave: 'graceful' }) };
  let cluster: Cluster;
  if (sets.length === 1) {
    const healthy = await scene.healthy(sets[0].replicas, spec, options);
    cluster = { ...healthy, stores: [healthy.store], spec };
  } else cluster = await startSets(scene, sets, spec, options);
  if (leader !== undefined) await cluster.store.leadBy(leader);
  if (!foreignVoter) return cluster;
  return { ...cluster, stores: [...cluster.stores, await scene.store(1, { name: 'other', seedSet: 'arc' })] };
}

async function startSets(
  scene: Scene,
  sets: Setup['sets'],
  given: SpecOptions,
  options: StoreOptions,
): Promise<Cluster> {
  const [{ name: seedSet, replicas: size, start: first = 0, orderedReady }, ...others] = sets;
  const store = await scene.store(size, {
    ...options,
    name: seedSet,
    start: first,
    ...(orderedReady && { podManagement: 'orderedReady' }),
  });
  const stores = [store];
  const flags = [`--seeds=${hostOf(scene.namespace, seedSet, first)}:${ARC_PORTS.coordinator}`];
  for (const { name, replicas, start = 0, role } of others)
    stores.push(await scene.store(replicas, { ...options, name, start, seedSet, flags, ...(role && { role }) }));
  await scene.operator();
  const spec = { ...given, members: sets.map(({ name }) => ({ statefulSet: name })) };
  const raft = await scene.raftCluster(spec);
  raft.beside(memberIds(sets.filter(({ role }) => role === 'reader')));
  await raft.settledAs(allLive(memberIds(sets.filter(({ role }) => role !== 'reader'))), ...stores);
  return { store, stores, readers: undefined, raft, spec };
}

/** These voters, with the fault tolerance that they have when all are live. */
export function allLive(voters: readonly string[]) {
  return { voters, tolerance: Math.floor((voters.length - 1) / 2) };
}

export function testBedBackend(scene: Scene, cluster: Cluster): Backend {
  const { store, stores, readers, spec } = cluster;
  let { raft } = cluster;
  const { suite, namespace } = scene;
  const { agent, kube } = suite.bed;
  const readyAgain = async (set: Store) => set.allReady((await set.object()).spec.replicas);
  return {
    isSimulated: false,
    capabilities: scene.capabilities,
    now: () => Date.now(),
    status: () => raft.status,
    history: () => raft.history.flatMap(({ object }) => object.status ?? []),
    leader: () => store.leader(),
    deletionTimes: () => scene.deletions.map(({ receivedAt }) => receivedAt),

    scale: (replicas, set = store.name) => kube.scale(namespace, set, replicas),
    setOrdinals: (start, replicas) => store.rangeTo(start, replicas),
    async deleteStatefulSet(propagation) {
      await store.delete(propagation);
      return (replicas) => store.create(replicas);
    },
    runScaleCommand: async (command) => void (await suite.kubectl(command.split(' ').slice(1))),
    async restartAll() {
      const sets = [...stores, ...(readers ? [readers] : [])];
      const uids = () => sets.flatMap(({ running }) => running.map(({ uid }) => uid));
      const before = uids();
      await Promise.all(sets.map((set) => set.restartAll()));
      await Promise.all(sets.map(readyAgain));
      expect(uids().filter((uid) => before.includes(uid))).toEqual([]);
    },
    editSpec: ({ suspend, mode }) => raft.apply({ ...spec, suspend, removal: { mode } }),
    decommission: (...decommission) => raft.apply({ ...spec, decommission }),
    async recreateRaftCluster() {
      await raft.delete();
      raft = await scene.raftCluster(spec);
    },
    whileAnnotating: (interval, steps) => whileAnnotating(raft, interval, steps),
    ungraceful: () => store.ungraceful(),
    setFaults: (faults, ...pods) => store.setFaults(faults, ...pods),
    isolate: (pod) => store.node(pod).partitionFrom('*'),
    reconnect: (pod) => store.node(pod).partitionFrom(),
    cutOffLeader: (leader, followers) => cutOffLeader(store, leader, followers),
    freeze: (pod) => agent.freeze(store.pod(pod)),
    thaw: (pod) => agent.thaw(store.pod(pod)),
    evict: (pod) => kube.evict(namespace, pod),
    async forceDelete(name) {
      await kube.delete({ apiVersion: 'v1', kind: 'Pod', namespace, name }, { gracePeriodSeconds: 0 });
      await readyAgain(store);
    },
    crash: (pod) => store.crash(pod),
    async crashRepeatedly(pod) {
      for (let crash = 0; crash < 3; crash++) await store.crash(pod);
    },
    async stayDown(pod) {
      if (store.running.some(({ key }) => key === store.pod(pod))) await agent.killAndStayDown(store.pod(pod));
      else agent.hold(store.pod(pod));
    },
    hold: (pod) => agent.hold(store.pod(pod)),
    release: (pod) => agent.release(store.pod(pod)),

    until: async (what, holds) => void (await waitUntil(what, { timeout: 120_000 }, holds)),
    shows: async (what, holds) => void (await raft.shows(what, holds)),
    verdict: (...expected) => raft.verdictIs(...expected),
    condition: (type, finding) => raft.conditionIs(type, { status: 'True', ...finding }),
    settled: (voters, live = voters.length) =>
      raft.settledAs({ voters, tolerance: allLive(voters).tolerance - (voters.length - live) }, ...stores),
    async nodeLists(pod, voters) {
      const lists = async () => (await store.node(pod).voters()).toSorted().join() === voters.join();
      await waitUntil(`${pod} to list ${voters.join()}`, { timeout: 90_000 }, lists);
    },
    podsReady: (count) => store.allReady(count),
    deletion: async (id) => void (await scene.deletion(`a DELETE of ${id}`, ({ member }) => member === id)),
    polls: () => scene.pollsLater(2),
    manyPolls: () => scene.pollsLater(2),

    expect(holds, otherwise) {
      if (!holds) throw new Error(otherwise);
    },
    expectStatus: (expected) => expect(raft.status).toMatchObject(expected),
    expectDeletes: (...expected) =>
      scene.expectDeletes(expected.map(({ node, ...rest }) => ({ ...rest, ...(node !== undefined && { on: node }) }))),
    expectRemovals: (...expected) => raft.expectRemovals(expected),
    expectEvents: (...reasons) => raft.expectEvents(...reasons),
    snapshot: (name) => scene.show(name),
    phase: () => undefined,
    inSimulation: async () => undefined,
    onTestBed: async (steps) => steps(scene, { ...cluster, raft }),
  };
}

async function whileAnnotating(raft: RaftCluster, interval: number, steps: () => Promise<void>): Promise<void> {
  const stop = new AbortController();
  const annotate = async () => {
    for await (const _ of setInterval(interval, undefined, { signal: stop.signal }))
      await raft.annotate({ 'example.com/seen': new Date().toISOString() });
  };
  const annotating = annotate().catch((error: unknown) => {
    if (!stop.signal.aborted) throw error;
  });
  await Promise.all([annotating, steps().finally(() => stop.abort())]);
}
