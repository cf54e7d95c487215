import type { StartedPod } from '../kubernetes/workload.ts';
import type { StoreCluster } from '../store/store-cluster.ts';
import { StoreProcess } from '../store/store-process.ts';

/** A pod of another Kubernetes cluster, whose StatefulSet has the same name as a local one. */
export interface RemotePod {
  readonly name: string;
  /** Its peer host. By default, a service mesh resolves the local pod's DNS name to it. */
  readonly host?: string | undefined;
  /** The storage that it takes over. By default, it starts empty. */
  readonly disk?: string | undefined;
}

/** Members that run outside the operator's Kubernetes cluster. Their peers reach them, and no operator does. */
export class Elsewhere {
  readonly #store: StoreCluster;
  readonly #namespace: string;
  readonly #pods = new Map<string, StartedPod>();
  readonly #processes = new Map<string, StoreProcess>();

  constructor(store: StoreCluster, namespace: string) {
    this.#store = store;
    this.#namespace = namespace;
  }

  /** Whether a pod of this name was ever created elsewhere. */
  has(name: string): boolean {
    return this.#pods.has(name);
  }

  /** Whether the committed address of a member is one that no local pod has. */
  hasOwnAddress(member: string): boolean {
    const { host } = this.#pods.get(this.#store.podOf(member)) ?? {};
    return this.#store.committed.some(({ id, address }) => id === member && address.startsWith(`${host}:`));
  }

  create({ name, host, disk = `elsewhere-${name}` }: RemotePod): void {
    const [, statefulSet = '', ordinal] = /^(.*)-(\d+)$/.exec(name) ?? [];
    const [uid, ip] = [`elsewhere-${name}`, `192.0.2.${this.#pods.size + 1}`];
    const namespace = this.#namespace;
    this.#pods.set(name, { namespace, name, uid, ip, ordinal: Number(ordinal), labels: {}, statefulSet, disk, host });
    this.start(name);
  }

  /** Does nothing while it runs. A process that exits by itself stays down until the next call. */
  start(name: string): void {
    const pod = this.#pods.get(name);
    if (pod === undefined || this.#processes.has(name)) return;
    this.#processes.set(name, new StoreProcess(this.#store, pod, () => this.stop(name)));
  }

  /** SIGKILL, so the member does not leave the cluster. */
  stop(name: string): void {
    this.#processes.get(name)?.kill();
    this.#processes.delete(name);
  }
}
