import { setTimeout as sleep } from 'node:timers/promises';
import { rmSync } from 'node:fs';
import type { Managed, Processes } from '../processes.ts';
import { Backoff, BACKOFFS, type BackoffSchedule } from './backoff.ts';
import { containerProcess, type Host } from './container-process.ts';
import type { Faults } from './faults.ts';
import { type Container, keyOf, type Pod, type PodKey, podRef } from './pod.ts';
import { type ContainerState, podStatus, type PodFacts, timestamp } from './pod-status.ts';
import type { Readiness } from './readiness.ts';
import { isGone, StatusWriter } from './status-writer.ts';
import { podFolder } from './volumes.ts';

const RETRY = 250;

export interface RunnerParts {
  readonly host: Host;
  readonly processes: Processes;
  readonly isCrowded: boolean;
  readonly faults: Faults;
  readonly readiness: Readiness;
}

/** The lifecycle of one pod on this node, from its first process to the deletion of its object. */
export class PodRunner {
  readonly key: PodKey;
  readonly address: string;
  /** Resolves when the process has exited and the pod's folder is removed. */
  readonly done: Promise<void>;
  readonly #parts: RunnerParts;
  readonly #container: Container;
  readonly #status: StatusWriter;
  /** No new process is started. */
  readonly #ending = new AbortController();
  /** The object is deleted, or the agent is stopping. Nothing more is reported to the API server. */
  readonly #forgotten = new AbortController();
  #facts: PodFacts;
  #process: Managed | undefined;

  constructor(parts: RunnerParts, pod: Pod, address: string) {
    const [container] = pod.spec.containers;
    if (container === undefined) throw new Error(`${keyOf(pod)} has no container`);
    this.#parts = parts;
    this.#container = container;
    this.key = keyOf(pod);
    this.address = address;
    this.#status = new StatusWriter(parts.host.kube, parts.faults, pod, this.#forgotten.signal);
    const now = timestamp();
    this.#facts = {
      pod,
      address,
      hostIP: parts.host.hostIP,
      startTime: now,
      phase: 'Pending',
      state: { waiting: { reason: 'ContainerCreating' } },
      restarts: 0,
      ready: false,
      readySince: now,
    };
    this.done = this.#live();
  }

  get pod(): Pod {
    return this.#facts.pod;
  }

  get ready(): boolean {
    return this.#facts.ready && this.process !== undefined;
  }

  /** The current process. */
  get process(): Managed | undefined {
    return this.#process?.over === false ? this.#process : undefined;
  }

  get forgotten(): boolean {
    return this.#forgotten.signal.aborted;
  }

  /** Handles an update of the object. A deletionTimestamp starts termination. */
  update(pod: Pod): void {
    this.#facts = { ...this.#facts, pod };
    if (pod.metadata.deletionTimestamp === undefined || this.#ending.signal.aborted) return;
    this.#ending.abort();
    const seconds = pod.metadata.deletionGracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 30;
    if (this.#parts.faults.endsUngracefully(this.key)) this.#process?.signal('SIGKILL');
    else void this.#stop(seconds * 1_000).catch(() => undefined);
  }

  /** Sends SIGKILL immediately, because the object is deleted or the agent is stopping. */
  forget(): void {
    this.#forgotten.abort();
    this.#ending.abort();
    this.#process?.signal('SIGKILL');
  }

  /** Runs the preStop hook and then sends SIGTERM, both within the grace period in milliseconds. */
  async #stop(grace: number): Promise<void> {
    const { process } = this;
    if (process === undefined) return;
    const began = performance.now();
    const hook = this.#container.lifecycle?.preStop?.exec;
    if (hook !== undefined) {
      const running = await this.#exec(hook);
      await Promise.race([running.exited, process.exited, sleep(grace, undefined, { ref: false })]);
      running.signal('SIGKILL');
    }
    await process.stop(Math.max(0, grace - (performance.now() - began)));
  }

  async #exec(command: Pick<Container, 'command'>): Promise<Managed> {
    const { host, processes } = this.#parts;
    return processes.start(await containerProcess(host, this.pod, this.#container, this.address, command));
  }

  async #live(): Promise<void> {
    const backoff = new Backoff();
    const ending = this.#ending.signal;
    for (;;) {
      await this.#parts.faults.mayStart(this.key, ending);
      const started = await this.#start();
      if (started === undefined) break;
      const began = performance.now();
      const exit = await this.#follow(started);
      const again = this.pod.spec.restartPolicy ?? 'Always';
      if (ending.aborted || again === 'Never' || (again === 'OnFailure' && exit === 0)) break;
      const delay = backoff.next(this.#backoffSchedule, performance.now() - began);
      await sleep(delay, undefined, { signal: ending }).catch(() => undefined);
    }
    if (this.pod.metadata.deletionTimestamp === undefined && !this.forgotten) {
      await this.#restUntilEnding();
    }
    await this.#confirm();
    rmSync(podFolder(this.#parts.host.run, this.pod), { recursive: true, force: true });
  }

  get #backoffSchedule(): BackoffSchedule {
    if (this.#parts.faults.backsOffAsKubelet(this.key)) return BACKOFFS.kubelet;
    return this.#parts.isCrowded ? BACKOFFS.crowded : BACKOFFS.fast;
  }

  /** Waits for missing dependencies. Returns undefined if the pod terminates first. */
  async #start(): Promise<Managed | undefined> {
    while (!this.#ending.signal.aborted) {
      try {
        const spec = await containerProcess(this.#parts.host, this.pod, this.#container, this.address);
        if (this.#ending.signal.aborted) return undefined;
        this.#process = this.#parts.processes.start(spec);
        return this.#process;
      } catch (error) {
        this.#report({ state: { waiting: { reason: 'CreateContainerConfigError', message: String(error) } } });
        await sleep(RETRY, undefined, { signal: this.#ending.signal }).catch(() => undefined);
      }
    }
    return undefined;
  }

  /** Reports a process's status until it exits. Resolves with its exit code, in the shell's convention. */
  async #follow(process: Managed): Promise<number> {
    const startedAt = timestamp();
    this.#report({ phase: 'Running', state: { running: { startedAt } } });
    const over = new AbortController();
    const probing = this.#parts.readiness.follow(
      this.#container,
      { address: this.address, exec: async (command) => this.#exec(command) },
      (ready) => this.#report({ ready }),
      over.signal,
    );
    const { code, signal } = await process.exited;
    over.abort();
    await probing;
    const exitCode = code ?? (signal === 'SIGKILL' ? 137 : 143);
    const terminated: ContainerState = {
      terminated: { exitCode, reason: exitCode === 0 ? 'Completed' : 'Error', startedAt, finishedAt: timestamp() },
    };
    if (this.#ending.signal.aborted) this.#report({ ready: false, state: terminated });
    else {
      const waiting = { reason: 'CrashLoopBackOff', message: `exit code ${exitCode}` };
      this.#report({ ready: false, state: { waiting }, lastState: terminated, restarts: this.#facts.restarts + 1 });
    }
    return exitCode;
  }

  /** The process will not restart. The pod has finished, and its object remains. */
  async #restUntilEnding(): Promise<void> {
    const { lastState } = this.#facts;
    const failed = lastState !== undefined && 'terminated' in lastState && lastState.terminated.exitCode !== 0;
    if (!this.#ending.signal.aborted) {
      this.#report({ phase: failed ? 'Failed' : 'Succeeded', ...(lastState && { state: lastState }) });
      await new Promise((resolve) => this.#ending.signal.addEventListener('abort', resolve, { once: true }));
    }
  }

  /** Deletes the terminating object, unless it is already deleted. */
  async #confirm(): Promise<void> {
    const signal = this.#forgotten.signal;
    const { kube } = this.#parts.host;
    await this.#status.written();
    await this.#parts.faults.mayConfirm(this.key, signal);
    while (!signal.aborted) {
      await this.#parts.faults.connected(signal);
      try {
        const { uid = '' } = this.pod.metadata;
        return await kube.delete(podRef(this.pod), { gracePeriodSeconds: 0, uid });
      } catch (error) {
        if (isGone(error)) return;
        await sleep(RETRY, undefined, { signal }).catch(() => undefined);
      }
    }
  }

  #report(changes: Partial<PodFacts>): void {
    const turned = changes.ready !== undefined && changes.ready !== this.#facts.ready;
    this.#facts = { ...this.#facts, ...changes, ...(turned && { readySince: timestamp() }) };
    if (!this.forgotten) this.#status.set(podStatus(this.#facts));
  }
}
