import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { execFile } from 'node:child_process';
import type { KubeClient } from '../../testbed/kube-client.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import type { Managed, Processes, ProcessSpec } from '../../testbed/processes.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { Programs } from '../build/programs.ts';
import type { NodeNetwork } from '../network/network.ts';
import { run, tryRun } from '../machine/shell.ts';
import { containerd, containerdSocket } from './containerd.ts';
import { processesOf, TASKS } from './containers.ts';
import { kubelet, type KubeletOptions } from './kubelet.ts';

const READY = 60_000;
const GRACE = 5_000;

export interface NodeOptions extends Omit<KubeletOptions, 'program' | 'node'> {
  readonly place: NodeNetwork;
  readonly programs: Programs;
  readonly processes: Processes;
  /** Image archives, which are loaded before the first pod starts. */
  readonly images: readonly string[];
}

interface NodeObject extends KubeObject {
  readonly status: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

/** One node: containerd and a kubelet in their own network namespace. */
export class ClusterNode {
  readonly name: string;
  readonly place: NodeNetwork;
  readonly folder: string;
  readonly #options: NodeOptions;
  readonly #kubeletSpec: ProcessSpec;
  #kubelet: Managed;

  private constructor(options: NodeOptions) {
    const { folder, place, programs, processes } = options;
    this.name = place.name;
    this.place = place;
    this.folder = folder;
    this.#options = options;
    this.#kubeletSpec = kubelet({ ...options, program: programs.kubelet, node: place });
    this.#kubelet = processes.start(this.#kubeletSpec);
  }

  /** Resolves when the images are loaded and the kubelet is running. */
  static async start(options: NodeOptions): Promise<ClusterNode> {
    const { folder, images, place, processes, programs } = options;
    mkdirSync(folder, { recursive: true });
    const runtime = processes.start(containerd(programs, place, folder));
    const ended = new AbortController();
    void runtime.exited.then(() => ended.abort(new Error(`${runtime.name} ended:\n${runtime.logTail()}`)));
    await waitUntil(runtime.name, { timeout: READY, signal: ended.signal }, () =>
      ctr(programs, folder, 'version').then(() => true),
    );
    for (const image of images) await ctr(programs, folder, '-n', 'k8s.io', 'images', 'import', image);
    return new ClusterNode(options);
  }

  /** Waits for this status of the Node's Ready condition. Unknown means that its heartbeats have stopped. */
  async becomes(ready: 'True' | 'Unknown', kube: KubeClient): Promise<void> {
    await waitUntil(`${this.name} to be Ready: ${ready}`, { timeout: READY, interval: 100 }, async () => {
      if (ready === 'True' && this.#kubelet.over) throw new Error(this.#kubelet.logTail());
      const node = await kube.find<NodeObject>({ apiVersion: 'v1', kind: 'Node', name: this.name });
      return node?.status.conditions?.some(({ type, status }) => type === 'Ready' && status === ready);
    });
  }

  /** Simulates a lost node: it stops reporting, while its containers keep running. */
  async stopKubelet(): Promise<void> {
    await this.#kubelet.stop(GRACE);
  }

  /** Simulates a power cut: the kubelet, every container and every sandbox die. `startKubelet` boots the node again. */
  async powerOff(): Promise<void> {
    this.#kubelet.signal('SIGKILL');
    await this.#kubelet.exited;
    // The other containers of a pod die with its sandbox if they share its processes.
    tryRun('kill', '-KILL', ...readdirSync(join(this.folder, TASKS)).flatMap(processesOf).map(String));
  }

  startKubelet(): void {
    this.#kubelet = this.#options.processes.start(this.#kubeletSpec);
  }

  /** Restarts the kubelet with these fields of its configuration replaced. */
  async reconfigure(overrides: NonNullable<KubeletOptions['overrides']>): Promise<void> {
    await this.stopKubelet();
    const { programs, place, processes } = this.#options;
    this.#kubelet = processes.start(kubelet({ ...this.#options, program: programs.kubelet, node: place, overrides }));
  }

  /** Silently drops packets from `from` to a pod of this node. Their connections stay open. */
  cut(from: string, pod: string): void {
    run('ip', '-n', this.place.netns, 'rule', 'add', 'from', from, 'to', pod, 'blackhole');
  }

  heal(from: string, pod: string): void {
    run('ip', '-n', this.place.netns, 'rule', 'delete', 'from', from, 'to', pod, 'blackhole');
  }

  /** Adds a tag to a loaded image. */
  async tag(image: string, name: string): Promise<void> {
    await ctr(this.#options.programs, this.folder, '-n', 'k8s.io', 'images', 'tag', image, name);
  }
}

async function ctr(programs: Programs, folder: string, ...args: readonly string[]): Promise<void> {
  const file = join(programs.containerd, 'ctr');
  await promisify(execFile)(file, ['--address', containerdSocket(folder), ...args]);
}
