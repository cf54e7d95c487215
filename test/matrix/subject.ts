import { setTimeout as sleep } from 'node:timers/promises';

import { shell } from '../e2e/plugin/shell.ts';
import type { CommandResult } from '../testbed/command-result.ts';
import type { NodeAgent, RunningPod } from '../testbed/node-agent/agent.ts';
import type { PodKey } from '../testbed/node-agent/pod.ts';
import type { Condition } from '../twins/cluster-view.ts';
import type { Cluster } from '../twins/cluster.ts';
import { Failures } from '../twins/failures.ts';
import type { Action } from '../twins/history.ts';
import { conditionsOf } from '../twins/raft-status.ts';
import { recordChanges } from '../twins/record.ts';
import type { Site } from '../twins/stores/store.ts';
import { Timeline } from '../twins/timeline.ts';
import { type Blueprint, Twin } from '../twins/twin.ts';
import type { Cell } from './cells/cell.ts';
import { createStore } from './stores/create.ts';
import type { MatrixStore } from './stores/store.ts';

/** Seconds that a step of a failure may take. */
const STEP = 120;
/** A restarted process must find its disk full before it can rejoin. */
const DISK_CHECKS_PER_SECOND = 20;

export type Installation = Pick<Cell, 'store' | 'options' | 'setup' | 'isBehindService'> &
  Pick<Blueprint<MatrixStore>, 'edit'>;

/** The guarded store of one cell. Its client writes once for each second that the cell waits. */
export class Subject {
  readonly cluster: Cluster;
  readonly agent: NodeAgent;
  readonly timeline = new Timeline();
  readonly twin: Twin<MatrixStore>;
  /** Of the RaftCluster. */
  readonly name: string;
  readonly #disks: Failures;
  readonly #chores: (() => Promise<void>)[] = [];
  #hasFullDisk = false;

  constructor(cluster: Cluster, seed: number, installation: Installation) {
    const { store, options = {}, setup: overrides, edit, isBehindService = false } = installation;
    const setup: Site['setup'] = {
      store: { name: store },
      // On Arc, this counts the readers.
      replicas: store === 'arc' ? 1 : 3,
      policy: 'Parallel',
      probe: store === 'etcd' ? 'cluster' : 'process',
      strategy: 'RollingUpdate',
      minReadySeconds: 0,
      secretDelay: 0,
      storage: 'pvc',
      ...overrides,
    };
    const create = (site: Site) => createStore(store, site, options);
    this.cluster = cluster;
    this.agent = cluster.bed.agent;
    this.name = store;
    this.twin = new Twin(
      cluster,
      this.timeline,
      { seed, setup, create, isBehindService, ...(edit && { edit }) },
      'guarded',
    );
    this.#disks = new Failures(cluster.bed, this.twin.site, this.twin.store);
  }

  /** According to the client, Kubernetes and the operator. */
  get isHealthy(): boolean {
    const isEvictable = this.condition('DisruptionGuarded')?.reason === 'EvictionsAllowed';
    return this.twin.isHealthy && this.condition('Ready')?.reason === 'Healthy' && isEvictable;
  }

  condition(type: string): Condition | undefined {
    return conditionsOf(this.cluster, this.twin.namespace).find((each) => each.type === type);
  }

  storeAs<S extends MatrixStore>(kind: new (...args: never[]) => S): S {
    if (this.twin.store instanceof kind) return this.twin.store;
    throw new Error(`this cell needs ${kind.name}`);
  }

  pods(ordinals: readonly number[]): readonly string[] {
    return this.twin.store.voters.filter((_, ordinal) => ordinals.includes(ordinal));
  }

  keyOf(pod: string): PodKey {
    return `${this.twin.namespace}/${pod}`;
  }

  /** The pod that reports itself as the leader. Throws if none does. */
  leader(): Promise<RunningPod> {
    const { site, store } = this.twin;
    return Promise.any(
      site.running().map(async (pod) => {
        if (this.keyOf(await store.nodeOf(pod).leader()) === pod.key) return pod;
        throw new Error(`${pod.key} does not lead`);
      }),
    );
  }

  /** The desired voters that the leader does not list. Undefined if no leader responds. */
  async unlisted(): Promise<readonly string[] | undefined> {
    const { store } = this.twin;
    const listed = await this.leader()
      .then((leader) => store.nodeOf(leader).voters())
      .catch(() => undefined);
    return listed && store.voters.filter((pod) => !listed.includes(pod));
  }

  /** Runs one second. */
  async tick(...actions: readonly Action[]): Promise<void> {
    await Promise.all([this.#passSecond(), this.twin.tick(actions), ...this.#chores.map((chore) => chore())]);
    recordChanges(this.cluster, this.twin, this.timeline);
    this.timeline.now++;
  }

  everySecond(chore: () => Promise<void>): void {
    this.#chores.push(chore);
  }

  /** Whether the condition held within this many seconds. One that throws does not hold. */
  async wait(seconds: number, holds: () => boolean | Promise<boolean>): Promise<boolean> {
    const end = this.timeline.now + seconds;
    const check = async () => holds();
    while (!(await check().catch(() => false))) {
      if (this.timeline.now >= end) return false;
      await this.tick();
    }
    return true;
  }

  /** `what` completes the sentence "waited … for". */
  async require(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    if (!(await this.wait(STEP, holds))) throw new Error(`waited ${STEP} s for ${what}`);
  }

  async during<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([work]).then(() => (isSettled = true));
    await this.wait(Infinity, () => isSettled);
    return work;
  }

  /** Runs a command line as the administrator. */
  async run(command: string): Promise<CommandResult> {
    this.timeline.note('user', `runs: ${command}`);
    const result = await this.during(shell(command, this.cluster.environment));
    this.timeline.note('user', `exit ${result.code}: ${result.stdout}${result.stderr}`);
    return result;
  }

  /** Deletes pods in spite of the deletion guard, as the loss of their nodes would. Their PVCs stay. */
  async lose(pods: readonly string[], how: 'abruptly' | 'gracefully' = 'abruptly'): Promise<void> {
    const { namespace, site } = this.twin;
    const lost = new Set(
      site.running().flatMap(({ key, uid }) => (pods.some((pod) => key === this.keyOf(pod)) ? uid : [])),
    );
    this.agent.ungraceful(namespace, how === 'abruptly');
    for (const name of pods) {
      const ref = { apiVersion: 'v1', kind: 'Pod', namespace, name };
      await this.cluster.bed.kube.patch(ref, {
        metadata: { annotations: { 'raftcluster.dev/allow-deletion': 'true' } },
      });
      await this.cluster.bed.kube.delete(ref);
    }
    await this.require('the pods to stop', () => !site.running().some(({ uid }) => lost.has(uid)));
    this.agent.ungraceful(namespace, false);
  }

  /** Commits a changed Secret or ConfigMap, and writes it into the running pods as a kubelet does. */
  async publish(): Promise<void> {
    await this.twin.recommit();
    await this.agent.refreshVolumes(this.twin.namespace);
  }

  /** Makes the servers read their files again, if they can. */
  reload(): void {
    const { site, store } = this.twin;
    for (const { pid } of site.running()) if (store.reloads && pid !== undefined) process.kill(pid, 'SIGHUP');
  }

  async setDiskFull(pods: readonly string[], isFull: boolean): Promise<void> {
    this.#hasFullDisk = isFull;
    await this.#disks.set({ kind: 'fullDisk', pods }, isFull);
    await this.#disks.tick();
  }

  async #passSecond(): Promise<void> {
    const steps = this.#hasFullDisk ? DISK_CHECKS_PER_SECOND : 1;
    for (let step = 0; step < steps; step++)
      await Promise.all([sleep(1000 / steps, undefined, { signal: this.cluster.signal }), this.#disks.tick()]);
  }
}
