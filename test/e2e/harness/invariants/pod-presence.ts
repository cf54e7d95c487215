import type { AuditEntry } from '../../../testbed/audit-log.ts';
import type { KubeClient } from '../../../testbed/kube-client.ts';
import type { KubeObject } from '../../../testbed/kube-object.ts';
import { watch } from '../../../testbed/kube-watch.ts';

interface Presence {
  readonly from: number;
  to: number;
}

/** Records when each pod existed, according to the test's own watch. Milliseconds since the epoch. */
export class PodPresence {
  readonly #byPod = new Map<string, Presence[]>();
  readonly #stop = new AbortController();

  readonly #auditLog: () => readonly AuditEntry[];

  constructor({ kube, auditLog }: { readonly kube: KubeClient; readonly auditLog: () => readonly AuditEntry[] }) {
    this.#auditLog = auditLog;
    const handlers = { changed: (pod: KubeObject) => this.#seen(pod), gone: (pod: KubeObject) => this.#gone(pod) };
    void watch(kube, { apiVersion: 'v1', kind: 'Pod' }, handlers, this.#stop.signal);
  }

  existed(namespace: string, pod: string, at: number): boolean {
    return this.#of(namespace, pod).some(({ from, to }) => from <= at && at < to);
  }

  /** When the pod last disappeared before `at`. Undefined if it never existed or still exists. */
  goneAt(namespace: string, pod: string, at: number): number | undefined {
    return this.#of(namespace, pod).findLast(({ to }) => to <= at)?.to;
  }

  /**
   * Like `goneAt`, but from the audit log, because the test's watch can lag behind the operator's on a busy machine.
   */
  endedAt(namespace: string, pod: string, at: number): number {
    const ends = this.#auditLog()
      .filter((entry) => entry.verb === 'delete' && entry.resource === 'pods' && entry.status === 200)
      .filter((entry) => entry.namespace === namespace && entry.name === pod)
      .map(({ completed }) => Date.parse(completed));
    return Math.max(...ends.filter((end) => end <= at));
  }

  stop(): void {
    this.#stop.abort();
  }

  #of(namespace: string, pod: string): readonly Presence[] {
    return this.#byPod.get(`${namespace}/${pod}`) ?? [];
  }

  #seen({ metadata }: KubeObject): void {
    const key = `${metadata.namespace}/${metadata.name}`;
    const all = this.#byPod.get(key) ?? [];
    if (all.at(-1)?.to !== Infinity) all.push({ from: Date.now(), to: Infinity });
    this.#byPod.set(key, all);
  }

  #gone({ metadata }: KubeObject): void {
    const last = this.#byPod.get(`${metadata.namespace}/${metadata.name}`)?.at(-1);
    if (last?.to === Infinity) last.to = Date.now();
  }
}
