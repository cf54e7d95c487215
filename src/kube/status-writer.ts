import type { CallOptions, KubeClient } from './kube-client.ts';
import type { KubeObject } from './kube-object.ts';
import type { Resource } from './resource.ts';

/** The object and resourceVersion that a status applies to. */
export interface StatusTarget {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly resourceVersion: string;
}

/** Replaces the whole status of objects of one kind, so an omitted field is deleted. */
export class StatusWriter {
  readonly #client: Pick<KubeClient, 'updateStatus'>;
  readonly #resource: Resource;

  constructor(client: Pick<KubeClient, 'updateStatus'>, resource: Resource) {
    this.#client = client;
    this.#resource = resource;
  }

  /**
   * Returns the updated object. Nothing was written if it fails with `conflict` (the object changed since
   * `resourceVersion`, or was recreated) or `notFound`. After `timeout`, `network` or `unavailable`, the write may have
   * succeeded.
   */
  async replace(target: StatusTarget, status: object, options?: CallOptions): Promise<KubeObject> {
    const { apiVersion, kind, ...metadata } = target;
    return this.#client.updateStatus(this.#resource, { apiVersion, kind, metadata, status }, options);
  }
}
