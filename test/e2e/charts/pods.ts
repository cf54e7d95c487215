import type { KubeClient } from '../../testbed/kube-client.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { watch } from '../../testbed/kube-watch.ts';

interface Pod extends KubeObject {
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

/** Follows every change to the pods of a namespace, so that even a short outage is seen. */
export class WatchedPods {
  readonly #ready = new Map<string, string>();
  readonly #stopped = new AbortController();
  readonly #watching: Promise<void>;
  #onChange = (): void => {};

  constructor(kube: KubeClient, namespace: string) {
    const gone = ({ metadata }: Pod) => {
      this.#ready.delete(metadata.name);
      this.#onChange();
    };
    const changed = (pod: Pod) =>
      isReady(pod) ? void this.#ready.set(pod.metadata.name, pod.metadata.uid ?? '') : gone(pod);
    this.#watching = watch(kube, { apiVersion: 'v1', kind: 'Pod', namespace }, { changed, gone }, this.#stopped.signal);
  }

  /** The UIDs of the pods that are Ready and not terminating, by name. */
  get ready(): ReadonlyMap<string, string> {
    return new Map(this.#ready);
  }

  /** The fewest of these pods that were Ready at any moment of `operation`. */
  async fewestDuring(pods: readonly string[], operation: () => Promise<void>): Promise<number> {
    const count = () => pods.filter((pod) => this.#ready.has(pod)).length;
    let fewest = count();
    this.#onChange = () => void (fewest = Math.min(fewest, count()));
    await operation();
    return fewest;
  }

  async stop(): Promise<void> {
    this.#stopped.abort();
    await this.#watching;
  }
}

function isReady({ metadata, status }: Pod): boolean {
  const condition = status?.conditions?.find(({ type }) => type === 'Ready');
  return metadata.deletionTimestamp === undefined && condition?.status === 'True';
}
