import { renameSync, writeFileSync } from 'node:fs';
import type { KubeObject } from '../kube-object.ts';
import { keyOf, type PodKey } from './pod.ts';

interface Pod extends KubeObject {
  readonly spec: { readonly hostname?: string; readonly subdomain?: string };
}

/**
 * The cluster DNS records for pods of headless Services, in the format of `/etc/hosts`. A name exists as long as its
 * pod, Ready or not (`publishNotReadyAddresses`).
 */
export class HostsFile {
  readonly path: string;
  readonly #records = new Map<string, { readonly pod: string; readonly line: string }>();
  /** For each pod that has a file of its own, the pod that is missing from it. */
  readonly #hidden = new Map<string, string>();
  /** For some namespaces, the UIDs of the only pods that have names. */
  readonly #published = new Map<string, ReadonlySet<string>>();

  constructor(path: string) {
    this.path = path;
    this.#write();
  }

  add(pod: Pod, address: string): void {
    const names = namesOf(pod);
    if (names.length === 0) return;
    this.#records.set(pod.metadata.uid ?? '', { pod: keyOf(pod), line: hostsLine(address, names) });
    this.#write();
  }

  remove(pod: Pod): void {
    if (this.#records.delete(pod.metadata.uid ?? '')) this.#write();
  }

  /** Two pods cannot resolve each other's names, in the processes that start from now on. */
  separate(one: PodKey, other: PodKey): void {
    this.#hidden.set(one, other).set(other, one);
    this.#write();
  }

  /** From now on, no other pod of the namespace has a name. */
  publishOnly(namespace: string, uids: ReadonlySet<string>): void {
    if (this.#published.get(namespace)?.symmetricDifference(uids).size === 0) return;
    this.#published.set(namespace, uids);
    this.#write();
  }

  /** The file that a new process of this pod reads. */
  pathFor(pod: string): string {
    return this.#hidden.has(pod) ? `${this.path}.${pod.replace('/', '.')}` : this.path;
  }

  #write(): void {
    this.#writeFile(this.path, undefined);
    for (const [pod, hidden] of this.#hidden) this.#writeFile(this.pathFor(pod), hidden);
  }

  /** Readers see the old file or the new one. */
  #writeFile(path: string, hidden: string | undefined): void {
    const lines = [...this.#records]
      .filter(([uid, { pod }]) => pod !== hidden && (this.#published.get(pod.split('/')[0] ?? '')?.has(uid) ?? true))
      .map(([, { line }]) => line);
    writeFileSync(`${path}.new`, lines.join(''));
    renameSync(`${path}.new`, path);
  }
}

/** From the full name to the shortest that works in another namespace; none for a pod without a subdomain. */
function namesOf(pod: Pod): readonly string[] {
  const { hostname, subdomain } = pod.spec;
  if (subdomain === undefined) return [];
  const short = `${hostname ?? pod.metadata.name}.${subdomain}.${pod.metadata.namespace ?? 'default'}`;
  return [`${short}.svc.cluster.local`, `${short}.svc`, short];
}

function hostsLine(address: string, names: readonly string[]): string {
  return `${address}\t${names.join(' ')}\n`;
}
