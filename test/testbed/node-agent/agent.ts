import type { Network } from '../network.ts';
import type { Processes, ProcessSpec } from '../processes.ts';
import { watch } from '../kube-watch.ts';
import { within } from '../wait-until.ts';
import { containerLog } from './container-logs.ts';
import { containerProcess, type Host } from './container-process.ts';
import { ExecEndpoint } from './exec.ts';
import { Faults } from './faults.ts';
import type { HostsFile } from './hosts-file.ts';
import { registerNode, renewLease, reportReady } from './node.ts';
import { keyOf, type Pod, type PodKey } from './pod.ts';
import { PodRunner } from './pod-runner.ts';
import { PortForwardEndpoint } from './port-forward.ts';
import { Readiness } from './readiness.ts';
import { bind, wants } from './scheduler.ts';
import { fillVolumes } from './volumes.ts';

export interface NodeAgentOptions {
  readonly name: string;
  /** Unbound pods without a node selector are scheduled here. */
  readonly isDefault: boolean;
  readonly isCrowded: boolean;
  readonly host: Host;
  readonly hosts: HostsFile;
  readonly network: Network;
  readonly processes: Processes;
}

/** The process of a pod. */
export interface RunningPod {
  readonly key: PodKey;
  readonly uid: string;
  readonly address: string;
  readonly ready: boolean;
  /** Undefined while no process runs. */
  readonly pid: number | undefined;
}

/**
 * Emulates one node: its Node object and Lease, and an OS process with its own address for each pod. A fault set for a
 * pod also applies to later pods of that name, until it is cleared.
 */
export class NodeAgent {
  readonly name: string;
  readonly #exec = new ExecEndpoint((pod, command) => this.#commandIn(pod, command));
  readonly portForward = new PortForwardEndpoint(
    (pod) => this.pods.findLast(({ key }) => key === pod)?.address,
    this.#exec,
    (pod, query) => containerLog([...this.#live.values()].findLast(({ key }) => key === pod)?.runs ?? [], query),
  );
  readonly #options: NodeAgentOptions;
  readonly #faults = new Faults();
  readonly #readiness: Readiness;
  readonly #stopping = new AbortController();
  readonly #pods = new Map<string, Pod>();
  readonly #runners = new Map<string, Promise<PodRunner>>();
  readonly #live = new Map<string, PodRunner>();
  readonly #binding = new Set<string>();
  #following: readonly Promise<void>[] = [];

  private constructor(options: NodeAgentOptions) {
    this.name = options.name;
    this.#options = options;
    this.#readiness = new Readiness(!options.isCrowded);
  }

  /** Resolves when the Node is registered and its pods are being watched. */
  static async start(options: NodeAgentOptions): Promise<NodeAgent> {
    const agent = new NodeAgent(options);
    const { kube, hostIP } = options.host;
    const signal = agent.#stopping.signal;
    await registerNode(kube, options.name, hostIP, await agent.portForward.listen(hostIP));
    const handlers = { changed: (pod: Pod) => agent.#changed(pod), gone: (pod: Pod) => agent.#gone(pod) };
    agent.#following = [
      renewLease(kube, options.name, agent.#faults, signal),
      watch<Pod>(kube, { apiVersion: 'v1', kind: 'Pod' }, handlers, signal),
    ];
    return agent;
  }

  get pods(): readonly RunningPod[] {
    return [...this.#live].map(([uid, runner]) => ({
      key: runner.key,
      uid,
      address: runner.address,
      ready: runner.ready,
      pid: runner.process?.pid,
    }));
  }

  /** Rewrites the Secret and ConfigMap files of a namespace's running pods, as a kubelet does periodically. */
  async refreshVolumes(namespace: string): Promise<void> {
    const { kube, run } = this.#options.host;
    const running = [...this.#live.values()].filter(({ key, process }) => key.startsWith(`${namespace}/`) && process);
    await Promise.all(running.map(({ pod }) => fillVolumes(kube, run, pod)));
  }

  /** Sends SIGKILL. The process then restarts, as after any crash. Resolves when the old process has exited. */
  async kill(key: PodKey): Promise<void> {
    const process = this.#processOf(key);
    process.signal('SIGKILL');
    await within(10_000, `killing ${key}`, process.exited);
  }

  /** Sends SIGKILL, and does not restart the process until `release`. */
  async killAndStayDown(key: PodKey): Promise<void> {
    this.hold(key);
    await this.kill(key);
  }

  /** Starts no more processes for pods of this name. A running one continues. */
  hold(key: PodKey): void {
    this.#faults.hold(key, true);
  }

  release(key: PodKey): void {
    this.#faults.hold(key, false);
  }

  /** Later pods of this name stay Pending, as if no node had room for them. */
  unschedulable(key: PodKey, on = true): void {
    this.#faults.keepUnschedulable(key, on);
  }

  /** Sends SIGSTOP. The process keeps its connections but does not respond. */
  freeze(key: PodKey): void {
    this.#processOf(key).signal('SIGSTOP');
  }

  thaw(key: PodKey): void {
    this.#processOf(key).signal('SIGCONT');
  }

  /** The process stops as usual when the pod is deleted, but the pod stays Terminating until `confirmDeletion`. */
  neverConfirmDeletion(key: PodKey): void {
    this.#faults.keepUnconfirmed(key, true);
  }

  confirmDeletion(key: PodKey): void {
    this.#faults.keepUnconfirmed(key, false);
  }

  /** Deleted pods of this namespace, or this pod, get SIGKILL immediately and cannot leave their cluster. */
  ungraceful(namespaceOrPod: string, on = true): void {
    this.#faults.endUngracefully(namespaceOrPod, on);
  }

  /** From now on, the pods of this namespace restart with a kubelet's backoff: 10 s, doubling to five minutes. */
  backOffAsKubelet(namespace: string): void {
    this.#faults.backOffAsKubelet(namespace);
  }

  /**
   * Cuts the node off from the API server: no Lease renewals, status updates or deletions. Its processes keep running.
   */
  loseNode(): void {
    this.#faults.loseNode(true);
  }

  async recoverNode(): Promise<void> {
    this.#faults.loseNode(false);
    await reportReady(this.#options.host.kube, this.name);
    for (const pod of this.#pods.values()) this.#changed(pod);
    for (const uid of this.#live.keys()) if (!this.#pods.has(uid)) this.#live.get(uid)?.forget();
  }

  /** Kills every process without updating the API server. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    this.portForward.close();
    this.#exec.close();
    const runners = await Promise.all(this.#runners.values());
    for (const runner of runners) runner.forget();
    await within(20_000, 'stopping all pods', Promise.all(runners.map(({ done }) => done)));
    await Promise.all(this.#following);
    await this.#readiness.close();
  }

  async #commandIn(key: string, command: readonly string[]): Promise<ProcessSpec> {
    const runner = [...this.#live.values()].findLast((each) => each.key === key && each.process !== undefined);
    const container = runner?.pod.spec.containers[0];
    if (!runner || !container) throw new Error(`no process runs for pod ${key}`);
    // A kubelet does not expand variables in these arguments.
    const literal = command.map((word) => word.replaceAll('$', '$$$$'));
    return containerProcess(this.#options.host, runner.pod, container, runner.address, { command: literal });
  }

  #processOf(key: PodKey): NonNullable<PodRunner['process']> {
    const runner = [...this.#live.values()].findLast((candidate) => candidate.key === key && !candidate.forgotten);
    if (runner?.process === undefined) throw new Error(`no process runs for pod ${key}`);
    return runner.process;
  }

  #changed(pod: Pod): void {
    const uid = pod.metadata.uid ?? '';
    this.#pods.set(uid, pod);
    if (this.#faults.nodeLost || this.#stopping.signal.aborted) return;
    if (pod.spec.nodeName === this.name) {
      const runner = this.#live.get(uid);
      if (runner !== undefined) runner.update(pod);
      else if (!this.#runners.has(uid) && !isOver(pod)) this.#runners.set(uid, this.#run(uid, pod));
    } else if (wants(pod, this.name, this.#options.isDefault) && !this.#binding.has(uid)) {
      this.#binding.add(uid);
      const isUnschedulable = () => this.#faults.isUnschedulable(keyOf(pod));
      void bind(this.#options.host.kube, pod, this.name, this.#stopping.signal, isUnschedulable)
        .catch(() => undefined)
        .finally(() => this.#binding.delete(uid));
    }
  }

  #gone(pod: Pod): void {
    const uid = pod.metadata.uid ?? '';
    this.#pods.delete(uid);
    if (!this.#faults.nodeLost) this.#live.get(uid)?.forget();
  }

  async #run(uid: string, pod: Pod): Promise<PodRunner> {
    const { host, hosts, network, processes, isCrowded } = this.#options;
    const address = await network.nextAddress();
    hosts.add(pod, address);
    const parts = { host, processes, isCrowded, faults: this.#faults, readiness: this.#readiness };
    const runner = new PodRunner(parts, pod, address);
    this.#live.set(uid, runner);
    // Apply updates that arrived while the address was being reserved.
    const now = this.#pods.get(uid);
    if (now === undefined || this.#stopping.signal.aborted) runner.forget();
    else runner.update(now);
    void runner.done.finally(() => {
      hosts.remove(pod);
      this.#live.delete(uid);
      this.#runners.delete(uid);
    });
    return runner;
  }
}

/** Succeeded, Failed, or deleted before it ever ran here. */
function isOver(pod: Pod): boolean {
  return pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
}
