import { setTimeout as sleep } from 'node:timers/promises';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import type { Managed, Processes } from '../processes.ts';
import { Backoff, BACKOFFS, type BackoffSchedule } from './backoff.ts';
import { containerProcess, type Host, StartError } from './container-process.ts';
import type { Faults } from './faults.ts';
import { type Container, keyOf, type Pod, type PodKey, podRef } from './pod.ts';
import { podStatus, type PodFacts, type Terminated, timestamp } from './pod-status.ts';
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
  /** Every process of the container so far. */
  readonly runs: Managed[] = [];
  readonly #parts: RunnerParts;
  readonly #container: Container;
  readonly #status: StatusWriter;
  /** No new process is started. */
  readonly #ending = new AbortController();
  /** The object is deleted, or the agent is stopping. Nothing more is reported to the API server. */
  readonly #forgotten = new AbortController();
  #facts: PodFacts;
  #process: Managed | undefined;
  #lastExit: Terminated | undefined;
  #exits = 0;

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
      hasSandbox: false,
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
      if (this.#lastExit && this.#isHeld) this.#backOff(this.#lastExit);
      await this.#parts.faults.mayStart(this.key, ending);
      const started = await this.#start();
      if (started === undefined) break;
      const began = performance.now();
      const exit = await this.#follow(started);
      const again = this.pod.spec.restartPolicy ?? 'Always';
      if (ending.aborted || again === 'Never' || (again === 'OnFailure' && exit.exitCode === 0)) {
        this.#finish(exit);
        break;
      }
      const schedule = this.#backoffSchedule;
      const delay = backoff.next(schedule, performance.now() - began);
      // A kubelet reports the backoff only when it next syncs the pod, which can take the whole delay.
      if (this.#isHeld || (backoff.isRepeated && schedule !== BACKOFFS.kubelet)) this.#backOff(exit);
      else this.#report({ ready: false, state: { terminated: exit } });
      await sleep(delay, undefined, { signal: ending }).catch(() => undefined);
    }
    // A pod that has finished keeps its object.
    if (!ending.aborted) await once(ending, 'abort');
    await this.#confirm();
    rmSync(podFolder(this.#parts.host.run, this.pod), { recursive: true, force: true });
  }

  get #isHeld(): boolean {
    return this.#parts.faults.isHeld(this.key) && !this.#ending.signal.aborted;
  }

  /** A held container stands for one whose restart has failed too. */
  #backOff(exit: Terminated): void {
    const waiting = { reason: 'CrashLoopBackOff', message: `exit code ${exit.exitCode}` };
    const restarts = this.#isHeld ? this.#exits : this.#facts.restarts;
    this.#report({ ready: false, state: { waiting }, lastState: { terminated: exit }, restarts });
  }

  /** The process will not restart. A pod whose termination is not confirmed keeps its phase. */
  #finish(exit: Terminated): void {
    const phase = exit.exitCode === 0 ? 'Succeeded' : 'Failed';
    const isConfirmed = !this.#parts.faults.isUnconfirmed(this.key);
    this.#report({ ready: false, state: { terminated: exit }, ...(isConfirmed && { phase }) });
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
        this.runs.push(this.#process);
        return this.#process;
      } catch (error) {
        const reason = error instanceof StartError ? error.reason : 'CreateContainerConfigError';
        this.#report({
          state: { waiting: { reason, message: String(error) } },
          ...(reason !== 'ContainerCreating' && { hasSandbox: true }),
          ...(this.#lastExit && { lastState: { terminated: this.#lastExit } }),
        });
        await sleep(RETRY, undefined, { signal: this.#ending.signal }).catch(() => undefined);
      }
    }
    return undefined;
  }

  /** Reports a process's status until it exits. Its exit code follows the shell's convention. */
  async #follow(process: Managed): Promise<Terminated> {
    const startedAt = timestamp();
    const earlier = this.#lastExit && { lastState: { terminated: this.#lastExit }, restarts: this.#exits };
    this.#report({ phase: 'Running', hasSandbox: true, state: { running: { startedAt } }, ...earlier });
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
    this.#exits++;
    this.#lastExit = { exitCode, reason: exitCode === 0 ? 'Completed' : 'Error', startedAt, finishedAt: timestamp() };
    return this.#lastExit;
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
