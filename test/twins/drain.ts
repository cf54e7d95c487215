import { KubeResponseError } from '../testbed/kube-response-error.ts';
import type { Cluster } from './cluster.ts';

/** Drains one node after another, each with one pod. Like `kubectl drain`, it retries and waits for the pod to be gone. */
export class Drain {
  readonly #cluster: Cluster;
  readonly #namespace: string;
  readonly #report: (state: string) => void;
  #uids: readonly string[] = [];

  constructor(cluster: Cluster, namespace: string, report: (state: string) => void) {
    this.#cluster = cluster;
    this.#namespace = namespace;
    this.#report = report;
  }

  get isDone(): boolean {
    return this.#next() === undefined;
  }

  /** These pods follow those of an earlier drain. */
  start(names: readonly string[]): void {
    const pods = this.#cluster.view.pods(this.#namespace);
    const uids = names.flatMap((name) => pods.find(({ metadata }) => metadata.name === name)?.metadata.uid ?? []);
    this.#uids = [...this.#uids, ...uids];
  }

  async retry(): Promise<void> {
    const pod = this.#next();
    if (!pod || pod.deletionTimestamp !== undefined) return;
    try {
      await this.#cluster.bed.kube.evict(this.#namespace, pod.name);
      this.#report(`evicted ${pod.name}`);
    } catch (error) {
      if (!(error instanceof KubeResponseError)) throw error;
      this.#report(`eviction of ${pod.name} refused with ${error.status}`);
    }
  }

  #next() {
    const pods = this.#cluster.view.pods(this.#namespace).map(({ metadata }) => metadata);
    return this.#uids.flatMap((uid) => pods.find((pod) => pod.uid === uid) ?? []).at(0);
  }
}
