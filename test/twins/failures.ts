import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

import type { Bed } from '../testbed/bed.ts';
import type { PodKey } from '../testbed/node-agent/pod.ts';
import { isGone } from '../testbed/node-agent/status-writer.ts';
import type { Failure, PodFailure } from './history.ts';
import type { Site, Store } from './stores/store.ts';

/** The part of each failure that is not a change of the manifests. */
export class Failures {
  readonly #bed: Bed;
  readonly #site: Site;
  readonly #store: Store;
  readonly #fullDisks = new Set<PodKey>();
  readonly #limitedPids = new Set<number>();
  readonly #alarm = { isDesired: false, isRaised: false, isChanging: false };
  #secondsToRefresh = Infinity;

  constructor(bed: Bed, site: Site, store: Store) {
    this.#bed = bed;
    this.#site = site;
    this.#store = store;
  }

  async set(failure: Failure, isActive: boolean): Promise<void> {
    if (failure.kind === 'credentials') this.#secondsToRefresh = this.#site.setup.secretDelay;
    else if (failure.kind === 'quota') this.#alarm.isDesired = isActive;
    else await Promise.all(failure.pods.map((pod) => (isActive ? this.#fail(failure, pod) : this.#end(failure, pod))));
  }

  /** A full disk also affects later processes, and an alarm can be changed only with quorum. */
  async tick(): Promise<void> {
    if (this.#secondsToRefresh-- === 0) await this.#bed.agent.refreshVolumes(this.#site.namespace);
    for (const { key, pid } of this.#site.running())
      if (pid !== undefined && this.#fullDisks.has(key) !== this.#limitedPids.has(pid)) await this.#limit(key, pid);
    if (this.#alarm.isDesired !== this.#alarm.isRaised && !this.#alarm.isChanging) void this.#changeAlarm();
  }

  async #fail({ kind }: PodFailure, pod: string): Promise<void> {
    const { agent } = this.#bed;
    const key = this.#keyOf(pod);
    if (kind === 'fullDisk') return void this.#fullDisks.add(key);
    if (kind === 'crash' || kind === 'lostNode') agent.hold(key);
    if (kind === 'lostNode') agent.neverConfirmDeletion(key);
    if (this.#pidOf(key) === undefined) return;
    if (kind === 'crash' || kind === 'badConfig') await agent.kill(key);
    else agent.freeze(key);
    if (kind === 'lostNode') await this.#markUnready(pod);
  }

  async #end({ kind }: PodFailure, pod: string): Promise<void> {
    const { agent } = this.#bed;
    const key = this.#keyOf(pod);
    this.#fullDisks.delete(key);
    agent.release(key);
    agent.confirmDeletion(key);
    if (this.#pidOf(key) === undefined) return;
    if (kind === 'hang') agent.thaw(key);
    // The node reboots.
    if (kind === 'lostNode') await agent.kill(key);
  }

  /** As the node lifecycle controller does. */
  async #markUnready(name: string): Promise<void> {
    const ref = { apiVersion: 'v1', kind: 'Pod', namespace: this.#site.namespace, name };
    const status = { conditions: [{ type: 'Ready', status: 'False' }] };
    await this.#bed.kube.patch(ref, { status }, 'strategic-merge', 'status').catch((error: unknown) => {
      if (!isGone(error)) throw error;
    });
  }

  /** With a file size limit of 0, every write to a file fails. */
  async #limit(key: PodKey, pid: number): Promise<void> {
    const isFull = this.#fullDisks.has(key);
    try {
      await promisify(execFile)('prlimit', [`--pid=${pid}`, `--fsize=${isFull ? 0 : 'unlimited'}:`]);
    } catch (error) {
      if (!String(error).includes('No such process')) throw error;
    }
    if (isFull) this.#limitedPids.add(pid);
    else this.#limitedPids.delete(pid);
  }

  async #changeAlarm(): Promise<void> {
    const { isDesired } = this.#alarm;
    this.#alarm.isChanging = true;
    const attempts = this.#site.running().map(async (pod) => this.#store.setQuotaAlarm?.(pod, isDesired));
    const results = await Promise.allSettled(attempts);
    if (results.some(({ status }) => status === 'fulfilled')) this.#alarm.isRaised = isDesired;
    this.#alarm.isChanging = false;
  }

  #keyOf(pod: string): PodKey {
    return `${this.#site.namespace}/${pod}`;
  }

  #pidOf(key: PodKey): number | undefined {
    return this.#site.running().find((pod) => pod.key === key)?.pid;
  }
}
