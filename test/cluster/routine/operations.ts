import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

import type { Cluster } from '../cluster.ts';
import { SlowRegistry } from '../image/slow-registry.ts';
import type { SlowImage } from '../image/slow-registry.ts';
import { readyOf, STORE, Store } from './store.ts';

/** How long a node or an image takes: nearly twice as long as a critical alert waits. Milliseconds. */
const SLOW = 110_000;
/** The pull that follows the slow scheduling of the first install. */
const PULL = 20_000;

/** The operator and a quorum of every store run on the first node. The second is drained and restarted. */
const STEADY = 'node-1';
export const DISRUPTED = 'node-2';

const guarded = { disruptionGuard: { evictions: true, rollouts: true } };

/** Each runs on the store in the namespace of its name. */
export const routineOperations = ['install', 'wake', 'scale-up', 'rollout', 'drain', 'node-restart'] as const;
export const OUTAGE = 'outage';
export type Operation = (typeof routineOperations)[number] | typeof OUTAGE;

/** What users and their platforms do to stores. Each operation resolves once its store is healthy again. */
export class Operations {
  readonly #cluster: Cluster;
  readonly #images: Readonly<Record<'install' | 'wake', SlowImage>>;

  private constructor(cluster: Cluster, registry: SlowRegistry) {
    const archive = `${cluster.run.folder('images', 'etcd')}.tar`;
    this.#cluster = cluster;
    this.#images = { install: registry.offer(archive, 'install'), wake: registry.offer(archive, 'wake') };
  }

  /** Resolves with healthy stores for all operations but `install`, of which `wake` is scaled to 0. */
  static async prepare(cluster: Cluster): Promise<Operations> {
    const operations = new Operations(cluster, await SlowRegistry.start(cluster));
    await operations.#installStores();
    return operations;
  }

  /** Applies the new store and scales up the resting one. No pod of either can run yet. */
  async beginStarts(): Promise<void> {
    const [install, wake] = [this.#store('install'), this.#store('wake')];
    const template = { nodeSelector: { 'pool.test/install': 'true' }, image: this.#images.install.name };
    await install.install({ ...guarded, replicas: 3 }, template);
    await wake.useImage(this.#images.wake.name);
    await wake.scale(3);
    for (const store of [install, wake]) await store.until('three pods', () => store.pods.length === 3);
  }

  /** Runs all operations at once. `paged` resolves when the outage has paged. */
  run(paged: () => Promise<unknown>): Readonly<Record<Operation, Promise<void>>> {
    const drain = this.#drain();
    return {
      install: this.#install(),
      wake: this.#wake(),
      'scale-up': this.#scaleUp(),
      rollout: this.#rollout(),
      drain,
      // A node that is down cannot complete an eviction.
      'node-restart': Promise.allSettled([drain]).then(() => this.#restartNode()),
      outage: this.#outage(paged),
    };
  }

  async #installStores(): Promise<void> {
    const onSteady = { nodeSelector: { 'kubernetes.io/hostname': STEADY } };
    const spread = [this.#store('drain'), this.#store('node-restart')];
    await this.#label('pool.test/outage=true');
    await Promise.all([
      this.#store('wake').install(guarded, onSteady),
      this.#store('scale-up').install({ ...guarded, replicas: 3 }, onSteady),
      this.#store('rollout').install(guarded, onSteady),
      this.#store(OUTAGE).install({}, { nodeSelector: { 'pool.test/outage': 'true' } }),
      ...spread.map((store) => store.install(guarded, {}, 2)),
    ]);
    const others = (['wake', 'scale-up', 'rollout', OUTAGE] as const).map((name) => this.#store(name));
    await Promise.all([...others.map((store) => store.scheduled(3)), ...spread.map((store) => store.scheduled(2))]);
    await this.#node('cordon', STEADY);
    await this.#node('uncordon', DISRUPTED);
    await Promise.all(spread.map((store) => store.scale(3).then(() => store.scheduled(3))));
    await this.#node('uncordon', STEADY);
    await Promise.all([...others, ...spread].map((store) => store.healthy()));
    const wake = this.#store('wake');
    await wake.scale(0);
    await wake.reports('hibernation', (status) => wake.pods.length === 0 && readyOf(status) === 'Unknown/Hibernating');
  }

  async #install(): Promise<void> {
    const store = this.#store('install');
    await sleep(SLOW);
    await this.#label('pool.test/install=true');
    await store.scheduled(3);
    await this.#pull(store, this.#images.install, PULL);
  }

  #wake(): Promise<void> {
    return this.#pull(this.#store('wake'), this.#images.wake, SLOW);
  }

  async #pull(store: Store, image: SlowImage, duration: number): Promise<void> {
    await sleep(duration);
    const containers = store.pods.flatMap(({ status }) => status?.containerStatuses ?? []);
    image.release();
    const states = containers.map(({ state }) => state?.waiting?.reason);
    assert.deepEqual(states, ['ContainerCreating', 'ContainerCreating', 'ContainerCreating']);
    await store.healthy();
  }

  async #scaleUp(): Promise<void> {
    const store = this.#store('scale-up');
    await this.#cluster.kube.patch(store.raftCluster, { spec: { replicas: 5 } });
    await store.healthy(5);
  }

  async #rollout(): Promise<void> {
    const store = this.#store('rollout');
    await store.kubectl('rollout', 'restart', `statefulset/${STORE}`);
    await store.kubectl('rollout', 'status', `statefulset/${STORE}`, '--timeout=200s');
    await store.healthy();
  }

  async #drain(): Promise<void> {
    const store = this.#store('drain');
    const isOnNode = () => store.pods.some(({ spec }) => spec.nodeName === DISRUPTED);
    assert.ok(isOnNode(), 'the store has no pod to drain');
    // The store of the restart has to stay on the node.
    await store.kubectl('label', 'pods', '--all', 'drained=true');
    await this.#node('drain', DISRUPTED, '--pod-selector=drained', '--delete-emptydir-data', '--timeout=100s');
    await store.scheduled(3);
    await this.#node('uncordon', DISRUPTED);
    await store.until('the pod to move', () => !isOnNode());
    await store.healthy();
  }

  async #restartNode(): Promise<void> {
    const store = this.#store('node-restart');
    const node = this.#cluster.nodes.find(({ name }) => name === DISRUPTED);
    assert.ok(node);
    await node.powerOff();
    try {
      const isDown = store.reports('a voter that is down', ({ liveVoters }) => liveVoters === 2);
      await Promise.all([isDown, node.becomes('Unknown', this.#cluster.kube), sleep(SLOW)]);
    } finally {
      node.startKubelet();
    }
    await store.healthy();
  }

  /** All pods are recreated at once, and no node takes them. They then look exactly like those of the first install. */
  async #outage(paged: () => Promise<unknown>): Promise<void> {
    const store = this.#store(OUTAGE);
    await this.#label('pool.test/outage-');
    this.#cluster.pods.ungraceful(store.namespace);
    await store.kubectl('delete', 'pods', '--all', '--wait=false');
    await paged();
    await this.#label('pool.test/outage=true');
    await store.healthy();
  }

  #store(operation: Operation): Store {
    return new Store(this.#cluster, operation);
  }

  #label(label: string): Promise<void> {
    return this.#node('label', 'node', STEADY, label);
  }

  #node(...args: readonly string[]): Promise<void> {
    return new Store(this.#cluster, 'default').kubectl(...args);
  }
}
