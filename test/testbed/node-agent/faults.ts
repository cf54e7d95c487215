import { EventEmitter, once } from 'node:events';
import type { PodKey } from './pod.ts';

/** Injected faults, by pod or namespace. They also apply to later pods of the same name. */
export class Faults {
  readonly #changes = new EventEmitter().setMaxListeners(0);
  readonly #held = new Set<PodKey>();
  readonly #unschedulable = new Set<PodKey>();
  readonly #unconfirmed = new Set<PodKey>();
  readonly #ungraceful = new Set<string>();
  readonly #slowToRestart = new Set<string>();
  #nodeLost = false;

  hold(key: PodKey, on: boolean): void {
    this.#set(this.#held, key, on);
  }

  keepUnschedulable(key: PodKey, on: boolean): void {
    this.#set(this.#unschedulable, key, on);
  }

  keepUnconfirmed(key: PodKey, on: boolean): void {
    this.#set(this.#unconfirmed, key, on);
  }

  endUngracefully(namespaceOrPod: string, on: boolean): void {
    this.#set(this.#ungraceful, namespaceOrPod, on);
  }

  backOffAsKubelet(namespace: string): void {
    this.#slowToRestart.add(namespace);
  }

  loseNode(on: boolean): void {
    this.#nodeLost = on;
    this.#changes.emit('change');
  }

  get nodeLost(): boolean {
    return this.#nodeLost;
  }

  isHeld(key: PodKey): boolean {
    return this.#held.has(key);
  }

  isUnconfirmed(key: PodKey): boolean {
    return this.#unconfirmed.has(key);
  }

  isUnschedulable(key: PodKey): boolean {
    return this.#unschedulable.has(key);
  }

  endsUngracefully(key: PodKey): boolean {
    return this.#ungraceful.has(key) || this.#ungraceful.has(namespaceOf(key));
  }

  backsOffAsKubelet(key: PodKey): boolean {
    return this.#slowToRestart.has(namespaceOf(key));
  }

  /** Resolves once the pod may start, or the signal aborts. */
  mayStart(key: PodKey, signal: AbortSignal): Promise<void> {
    return this.#until(() => !this.#held.has(key), signal);
  }

  /** Resolves once the pod's termination may be reported to the API server, or the signal aborts. */
  mayConfirm(key: PodKey, signal: AbortSignal): Promise<void> {
    return this.#until(() => !this.#unconfirmed.has(key), signal);
  }

  /** Resolves once the node reaches the API server, or the signal aborts. */
  connected(signal: AbortSignal): Promise<void> {
    return this.#until(() => !this.#nodeLost, signal);
  }

  #set<T>(set: Set<T>, value: T, on: boolean): void {
    if (on) set.add(value);
    else set.delete(value);
    this.#changes.emit('change');
  }

  async #until(holds: () => boolean, signal: AbortSignal): Promise<void> {
    while (!signal.aborted && !holds()) await once(this.#changes, 'change', { signal }).catch(() => undefined);
  }
}

function namespaceOf(key: PodKey): string {
  return key.slice(0, key.indexOf('/'));
}
