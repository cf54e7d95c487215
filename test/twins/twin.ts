import { rm } from 'node:fs/promises';

import { type Manifest, refOf } from '../testbed/kube-object.ts';
import { KubeResponseError } from '../testbed/kube-response-error.ts';
import { waitUntil } from '../testbed/wait-until.ts';
import { Client } from './client.ts';
import { isReady } from './cluster-view.ts';
import type { Cluster } from './cluster.ts';
import { type Desired, desiredAfter, installed } from './desired.ts';
import { Drain } from './drain.ts';
import { Failures } from './failures.ts';
import type { Action } from './history.ts';
import { manifestsOf } from './manifests.ts';
import { Pipeline } from './pipeline.ts';
import { guardEnforced } from './raft-status.ts';
import { endpointsAmong } from './service.ts';
import { isStatefulSet } from './stateful-set.ts';
import type { Site, Store } from './stores/store.ts';
import type { Timeline } from './timeline.ts';
import { type Workload, workloadOf } from './workload.ts';

const WAIT = { timeout: 60_000, interval: 500 };
/** Seconds between two attempts of a refused request. */
const RETRY = 3;

export interface Blueprint<S extends Store> {
  /** Makes the namespace unique. */
  readonly seed: number;
  readonly setup: Site['setup'];
  readonly create: (site: Site) => S;
  /** The client reaches only Ready pods. Default: every running pod. */
  readonly isBehindService?: boolean;
  /** The last change to each manifest. */
  readonly edit?: (manifest: Manifest) => Manifest;
}

/** One store in its own namespace, with every guard or with only a budget. */
export class Twin<S extends Store = Store> {
  readonly kind: 'guarded' | 'plain';
  readonly namespace: string;
  readonly site: Site;
  readonly store: S;
  readonly client: Client;
  /** How often the manifests have changed. */
  commits = 0;
  readonly #cluster: Cluster;
  readonly #timeline: Timeline;
  readonly #pipeline: Pipeline;
  readonly #failures: Failures;
  readonly #drain: Drain;
  readonly #edit: NonNullable<Blueprint<S>['edit']>;
  #desired: Desired;
  #manifests: readonly Manifest[];
  #refusal: string | undefined;
  readonly #progress = { pods: '', at: 0 };
  readonly #activity = { state: '', at: 0 };

  constructor(cluster: Cluster, timeline: Timeline, blueprint: Blueprint<S>, kind: Twin['kind']) {
    const { seed, setup, create, isBehindService = false, edit = (manifest) => manifest } = blueprint;
    const { bed, view } = cluster;
    const namespace = `${kind}-${seed}`;
    const running = () => bed.agent.pods.filter(({ key, pid }) => key.startsWith(`${namespace}/`) && pid !== undefined);
    this.kind = kind;
    this.namespace = namespace;
    this.#cluster = cluster;
    this.#timeline = timeline;
    this.#desired = installed(setup);
    const hasVolumeOf: Site['hasVolumeOf'] = (pod) =>
      setup.storage === 'pvc' || bed.agent.pods.some(({ uid }) => uid === pod.uid);
    this.site = { namespace, setup, running, hasVolumeOf, desired: () => this.#desired };
    this.store = create(this.site);
    this.#edit = edit;
    this.#manifests = this.#render();
    const endpoints = () => endpointsAmong(running(), view.pods(namespace));
    this.client = new Client(this.site, this.store, isBehindService ? endpoints : running);
    this.#pipeline = new Pipeline(bed.kube);
    this.#failures = new Failures(bed, this.site, this.store);
    this.#drain = new Drain(cluster, namespace, (state) => timeline.track(kind, 'drain', state));
  }

  get isHealthy(): boolean {
    return this.client.isServing && this.isUpdated && this.isReady;
  }

  /** Seconds since the last step of the history, or since a pod was created or deleted. */
  get stalledFor(): number {
    return this.#timeline.now - this.#progress.at;
  }

  /** The same, or since readiness or serving changed. */
  get quietFor(): number {
    return Math.min(this.stalledFor, this.#timeline.now - this.#activity.at);
  }

  /** Why the last commit has not been applied. */
  get refusal(): string | undefined {
    return this.#refusal;
  }

  async start(): Promise<void> {
    await this.form();
    if (this.kind === 'guarded') await this.#until('to be guarded', () => guardEnforced(this.#cluster, this.namespace));
  }

  /** Waits for the store, but not for its guards. */
  async form(): Promise<void> {
    await this.#createNamespace();
    await this.complete();
  }

  /** Does what the store needs beyond its manifests, also after `install`. */
  async complete(): Promise<void> {
    // Under OrderedReady, a store whose probe needs quorum could never form.
    const parallel = { ...this.site, setup: { ...this.site.setup, policy: 'Parallel' } } as const;
    await this.#pipeline.apply(this.#render(parallel).slice(0, -1));
    await this.#until('to be Ready', () => this.isReady);
    await this.#until('to form a cluster', () => this.store.prepare().then(() => true));
    await this.#pipeline.apply(this.#manifests);
    await this.#until('to be up to date', () => this.isReady && this.isUpdated);
  }

  /** For a store that may never form. */
  async install(): Promise<void> {
    await this.#createNamespace();
    await this.#pipeline.apply(this.#manifests);
  }

  /** Runs one second of the history. */
  async tick(actions: readonly Action[]): Promise<void> {
    const { now } = this.#timeline;
    this.client.tick();
    await this.#commit(actions.reduce(desiredAfter, this.#desired));
    for (const action of actions) {
      this.#progress.at = now;
      if (action.do === 'drain') this.#drain.start(action.pods);
      if ('failure' in action) await this.#failures.set(action.failure, action.do === 'fail');
    }
    await this.#failures.tick();
    if (now % RETRY === 0) {
      if (this.#refusal !== undefined) await this.#apply();
      await this.#drain.retry();
    }
    this.#notice();
  }

  /** Commits the manifests as the store now gives them. */
  async recommit(): Promise<void> {
    this.commits++;
    this.#manifests = this.#render();
    await this.#apply();
  }

  /** Frees the processes and the disk. The namespace stays, because deleting it costs hundreds of requests. */
  async remove(): Promise<void> {
    const { agent, kube, run } = this.#cluster.bed;
    agent.ungraceful(this.namespace);
    await this.store.close?.();
    await waitUntil(`${this.namespace} to be removed`, WAIT, async () => {
      for (const manifest of this.#manifests.toReversed()) await kube.delete(refOf(manifest));
      return true;
    });
    await waitUntil(`the pods of ${this.namespace} to stop`, WAIT, () => this.site.running().length === 0);
    await rm(run.folder('claims', this.namespace), { recursive: true, force: true, maxRetries: 3 });
  }

  get workloads(): readonly Workload[] {
    return this.#manifests.filter(isStatefulSet).map((set) => workloadOf(set, this.#cluster.view));
  }

  get isUpdated(): boolean {
    // As for `kubectl rollout status`, a pod that only crash-loops does not complete a scale-up.
    if (this.#desired.replicas > this.site.setup.replicas && !this.isReady) return false;
    return this.#refusal === undefined && this.#drain.isDone && this.workloads.every((each) => each.isUpdated);
  }

  get isReady(): boolean {
    return this.workloads.every((each) => each.isReady);
  }

  #render(site = this.site): readonly Manifest[] {
    return manifestsOf(site, this.store, this.kind === 'guarded').map(this.#edit);
  }

  async #createNamespace(): Promise<void> {
    const labels = this.kind === 'guarded' ? { 'raftcluster.dev/scale-down-guard': 'enabled' } : {};
    await this.#cluster.bed.namespace(this.namespace, labels);
  }

  async #until(what: string, poll: () => Promise<boolean> | boolean): Promise<void> {
    await waitUntil(`${this.namespace} ${what}`, { ...WAIT, signal: this.#cluster.signal }, poll);
  }

  async #commit(desired: Desired): Promise<void> {
    if (desired === this.#desired) return;
    this.#desired = desired;
    await this.recommit();
  }

  async #apply(): Promise<void> {
    try {
      await this.#pipeline.apply(this.#manifests);
      this.#refusal = undefined;
    } catch (error) {
      if (!(error instanceof KubeResponseError && error.message.includes('denied request'))) throw error;
      this.#refusal = error.message;
      this.#timeline.track(this.kind, 'refused', error.message);
    }
  }

  #notice(): void {
    const at = this.#timeline.now;
    const all = this.#cluster.view.pods(this.namespace);
    const pods = all.map(({ metadata }) => `${metadata.uid} ${metadata.deletionTimestamp}`).join();
    if (pods !== this.#progress.pods) Object.assign(this.#progress, { pods, at });
    const state = [this.client.isServing, ...all.map(isReady)].join();
    if (state !== this.#activity.state) Object.assign(this.#activity, { state, at });
  }
}
