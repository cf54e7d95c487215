import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { KubeClient } from '../../testbed/kube-client.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { watch } from '../../testbed/kube-watch.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { HostsFile } from '../../testbed/node-agent/hosts-file.ts';
import type { RunFolder } from '../../testbed/run-folder.ts';
import { processesOf } from '../node/containers.ts';

type PodKey = `${string}/${string}`;

interface ContainerStatus {
  readonly containerID?: string;
  readonly ready: boolean;
  readonly state?: { readonly running?: unknown; readonly waiting?: { readonly reason?: string } };
}

export interface ClusterPod extends KubeObject {
  readonly spec: { readonly nodeName?: string; readonly hostname?: string; readonly subdomain?: string };
  readonly status?: { readonly podIP?: string; readonly containerStatuses?: readonly ContainerStatus[] };
}

/** The process of a pod. */
interface RunningPod {
  readonly key: PodKey;
  readonly uid: string;
  readonly address: string;
  readonly ready: boolean;
  readonly pid: number | undefined;
}

/** Marker files in the folder that the pods of a namespace share with the tests. */
export const MARKS = { held: (pod: string) => `held~${pod}`, ungraceful: 'ungraceful' } as const;
/** The hosts file in that folder, for the test bed's servers, which do not use DNS. */
export const HOSTS = 'hosts';

/**
 * Watches the cluster's pods, and injects faults into their processes without Kubernetes knowing. The interface is that
 * of the process test bed's node agent. Marker files in a shared folder control the pods' entry points and hooks.
 */
export class Pods {
  readonly #run: RunFolder;
  readonly #byUid = new Map<string, ClusterPod>();
  readonly #hosts = new Map<string, HostsFile>();

  constructor(kube: KubeClient, run: RunFolder, signal: AbortSignal) {
    this.#run = run;
    const changed = (pod: ClusterPod): void => {
      this.#byUid.set(pod.metadata.uid ?? '', pod);
      if (pod.status?.podIP !== undefined) this.#hostsOf(pod).add(pod, pod.status.podIP);
    };
    const gone = (pod: ClusterPod): void => {
      this.#byUid.delete(pod.metadata.uid ?? '');
      this.#hostsOf(pod).remove(pod);
    };
    void watch<ClusterPod>(kube, { apiVersion: 'v1', kind: 'Pod' }, { changed, gone }, signal);
  }

  /** The pods that have an address. */
  get pods(): readonly RunningPod[] {
    return this.all.flatMap((pod) => {
      const { podIP: address, containerStatuses: [container] = [] } = pod.status ?? {};
      if (address === undefined) return [];
      const { uid = '' } = pod.metadata;
      return [{ key: keyOf(pod), uid, address, ready: container?.ready ?? false, pid: processesIn(pod)[0] }];
    });
  }

  get all(): readonly ClusterPod[] {
    return [...this.#byUid.values()];
  }

  /** The address of the newest pod with this hostname behind this headless Service. */
  addressOf(host: string, service: string, namespace: string): string | undefined {
    const found = this.all.findLast(
      ({ metadata, spec }) => spec.hostname === host && spec.subdomain === service && metadata.namespace === namespace,
    );
    return found?.status?.podIP;
  }

  /** The folder that a namespace's pods share with the tests. */
  folder(namespace: string): string {
    return this.#run.folder('shared', namespace);
  }

  /** Waits until the pod has a process, and sends it SIGKILL. The kubelet then restarts the container. */
  async kill(key: PodKey): Promise<void> {
    await waitUntil(`a process of ${key}`, { timeout: 60_000, interval: 250 }, () => this.#trySignal(key, 'SIGKILL'));
  }

  /** Sends SIGKILL, and makes the container exit immediately on every restart until `release`. */
  async killAndStayDown(key: PodKey): Promise<void> {
    this.hold(key);
    await this.kill(key);
  }

  hold(key: PodKey): void {
    writeFileSync(this.#mark(key), '');
  }

  release(key: PodKey): void {
    rmSync(this.#mark(key), { force: true });
  }

  /** Deleted pods of this namespace get SIGKILL before SIGTERM, so they cannot leave their cluster. */
  ungraceful(namespace: string, on = true): void {
    const mark = join(this.folder(namespace), MARKS.ungraceful);
    if (on) writeFileSync(mark, '');
    else rmSync(mark, { force: true });
  }

  freeze(key: PodKey): void {
    this.signal(key, 'SIGSTOP');
  }

  thaw(key: PodKey): void {
    this.signal(key, 'SIGCONT');
  }

  /** Signals every process in the pod's containers. */
  signal(key: PodKey, signal: NodeJS.Signals): void {
    if (!this.#trySignal(key, signal)) throw new Error(`no process runs for pod ${key}`);
  }

  /** The logs of all pods in a namespace, including those from before a restart. */
  logs(namespace: string): string {
    const logs = globSync(join(this.#run.path, 'node-*', 'pods', `${namespace}_*`, '*', '*.log'));
    return logs.toSorted().map(readContainerLog).join('');
  }

  /** Returns false if the pod has no process. */
  #trySignal(key: PodKey, signal: NodeJS.Signals): boolean {
    const pids = this.all.filter((pod) => keyOf(pod) === key).flatMap((pod) => processesIn(pod));
    for (const pid of pids) process.kill(pid, signal);
    return pids.length > 0;
  }

  #hostsOf({ metadata: { namespace = '' } }: ClusterPod): HostsFile {
    const hosts = this.#hosts.get(namespace) ?? new HostsFile(join(this.folder(namespace), HOSTS));
    this.#hosts.set(namespace, hosts);
    return hosts;
  }

  #mark(key: PodKey): string {
    const [namespace = '', pod = ''] = key.split('/');
    return join(this.folder(namespace), MARKS.held(pod));
  }
}

function keyOf({ metadata }: KubeObject): PodKey {
  return `${metadata.namespace ?? ''}/${metadata.name}`;
}

function processesIn({ status }: ClusterPod): readonly number[] {
  return (status?.containerStatuses ?? []).flatMap(({ containerID }) => processesOf(basename(containerID ?? '')));
}

/** Strips the container runtime's prefix from each line: `<time> stdout F <text>`. */
function readContainerLog(path: string): string {
  return readFileSync(path, 'utf8').replaceAll(/^\S+ \S+ F (.*\n)/gm, '$1');
}
