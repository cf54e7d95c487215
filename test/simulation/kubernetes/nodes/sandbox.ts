import type { Timer } from '../../../../src/ports/clock.ts';
import { formatTime } from '../../../../src/ports/wall-time.ts';
import { epoch } from '../../engine/process.ts';
import type { Seeded } from '../../engine/seeded.ts';
import type { Objects } from '../storage/objects.ts';
import type { ContainerRun, ContainerStatus, PodObject, PodStatus } from '../storage/objects-of.ts';
import { flawOf, type RunningProcess, type StartedPod, type Workload } from '../workload.ts';
import type { DiskLocks } from './disk-locks.ts';
import { containerStatusOf, readiness } from './pod-status.ts';

/** Milliseconds between two readiness probes. */
const probePeriod = { starting: 500, ready: 10_000 };
/** Milliseconds until an exited container restarts: almost at once, then with CrashLoopBackOff. */
const restartDelays = [1_000, 10_000, 20_000, 40_000, 80_000, 160_000, 300_000];
/** The backoff resets after this many milliseconds without an exit. */
const steady = 600_000;

export interface SandboxOptions {
  readonly objects: Objects;
  readonly random: Seeded;
  readonly workload: Workload;
  readonly locks: DiskLocks;
  readonly node: string;
  readonly pod: StartedPod;
  readonly reportsBackOff: boolean;
  /** An unreachable kubelet reports nothing. */
  readonly isCutOff: () => boolean;
  /** Whether the process is kept from starting. */
  readonly isHeld: () => boolean;
  /** Called when the kubelet has finished with both the process and the pod. */
  readonly onFinished: () => void;
}

/** One pod on its node, from binding to termination: its process, and the status that the kubelet reports. */
export class Sandbox {
  readonly pod: StartedPod;
  readonly node: string;
  readonly #options: SandboxOptions;
  #process: RunningProcess | undefined;
  #phase: 'starting' | 'running' | 'restarting' | 'stopping' | 'ended' = 'starting';
  #isReady = false;
  #isEvicted = false;
  /** Container exits: in total, and consecutive. */
  #ends = 0;
  #endsInARow = 0;
  #startedAt: number | undefined;
  /** The last two, newest first. */
  #finishedRuns: readonly ContainerRun[] = [];
  #killAt = Number.POSITIVE_INFINITY;
  #killer: Timer | undefined;
  #pending: Timer | undefined;
  #probe: Timer | undefined;

  constructor(options: SandboxOptions) {
    this.#options = options;
    this.pod = options.pod;
    this.node = options.node;
    this.#startIn(options.random.between(300, 1_500));
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  /** Sends SIGTERM, and SIGKILL after `grace` milliseconds. A later call can only shorten the period. */
  stop(grace: number, graceful = true): void {
    if (this.#phase === 'ended') return;
    const { timeline } = this.#options.objects;
    const isFirst = this.#phase !== 'stopping';
    this.#phase = 'stopping';
    this.#pending?.cancel();
    if (this.#process === undefined) return this.#finish();
    if (timeline.now + grace < this.#killAt) {
      this.#killAt = timeline.now + grace;
      this.#killer?.cancel();
      this.#killer = timeline.after(grace, () => this.kill());
    }
    const process = this.#process;
    if (isFirst) process.stop(graceful, () => void (this.#process === process && this.#finish()));
  }

  /** SIGKILL without a restart. */
  kill(): void {
    this.#process?.kill();
    this.#finish();
  }

  /** SIGKILL of the container only. The kubelet restarts it in the same pod. */
  crash(): void {
    const process = this.#process;
    if (process === undefined || this.#phase === 'stopping') return;
    process.kill();
    this.#exited(137);
  }

  /** Node-pressure eviction: the process is killed, and the pod stays Failed. */
  evict(): void {
    this.#isEvicted = true;
    this.kill();
    this.report();
  }

  freeze(): void {
    this.#process?.freeze();
  }

  thaw(): void {
    this.#process?.thaw();
  }

  /** Starts a process that was held. */
  resume(): void {
    if (this.#phase === 'starting' || this.#phase === 'restarting') this.#startIn(0);
  }

  /** Writes the pod's status, unless the kubelet is unreachable. */
  report(): void {
    const { objects, isCutOff, node } = this.#options;
    if (isCutOff()) return;
    const { namespace, name, uid } = this.pod;
    objects.change('pods', { namespace, name }, `kubelet ${node}`, (pod) =>
      pod.metadata.uid === uid && !hasFailed(pod) ? { ...pod, status: this.#status(pod) } : pod,
    );
  }

  #status({ status }: PodObject): PodStatus {
    const ready = this.#isReady && this.isRunning;
    const conditions = readiness(status, ready, this.#options.objects.timeline.now);
    if (this.#isEvicted) return { phase: 'Failed', reason: 'Evicted', conditions };
    if (this.#startedAt === undefined) return status;
    const container = this.#container({ startedAt: formatTime(epoch + this.#startedAt) }, ready);
    return { phase: 'Running', podIP: this.pod.ip, conditions, containerStatuses: [container] };
  }

  #container(run: ContainerRun, ready: boolean): ContainerStatus {
    const { isRunning } = this;
    const [last, beforeLast] = this.#finishedRuns;
    if (!this.#options.reportsBackOff || last === undefined)
      return { restartCount: this.#ends, ready, state: isRunning ? { running: run } : { terminated: run } };
    const runs = isRunning
      ? { latest: run, previous: last, restarts: this.#ends }
      : { latest: last, previous: beforeLast, restarts: this.#ends - 1 };
    // A held container stands for one whose restart has failed too.
    return containerStatusOf({ ...runs, isBackingOff: this.#endsInARow > 1 || this.#options.isHeld() }, ready);
  }

  #startIn(delay: number): void {
    this.#pending?.cancel();
    this.#pending = this.#options.objects.timeline.after(delay, () => this.#start());
  }

  #start(): void {
    const { isHeld, locks, workload, objects } = this.#options;
    if (this.isRunning || (this.#phase !== 'starting' && this.#phase !== 'restarting') || isHeld()) return;
    // Wait while another process holds the lock on the disk.
    if (!locks.take(this.pod.disk, this, () => this.#start())) return;
    this.#phase = 'running';
    this.#startedAt = objects.timeline.now;
    const process = workload.start(this.pod, () => {
      if (this.#process === process) this.#exited(1);
    });
    this.#process = process;
    this.#isReady = false;
    this.report();
    this.#probeIn(probePeriod.starting);
  }

  #probeIn(delay: number): void {
    this.#probe?.cancel();
    this.#probe = this.#options.objects.timeline.after(delay, () => {
      if (this.#process === undefined) return;
      const isReadyNow = this.#process.isReady();
      if (isReadyNow !== this.#isReady) {
        this.#isReady = isReadyNow;
        this.report();
      }
      this.#probeIn(isReadyNow ? probePeriod.ready : probePeriod.starting);
    });
  }

  #exited(exitCode: number): void {
    const { locks, objects } = this.#options;
    this.#process = undefined;
    this.#isReady = false;
    locks.free(this.pod.disk, this);
    if (this.#phase === 'stopping') return this.#finish();
    this.#ends += 1;
    const run = {
      startedAt: formatTime(epoch + (this.#startedAt ?? 0)),
      finishedAt: formatTime(epoch + objects.timeline.now),
      exitCode,
    };
    this.#finishedRuns = [run, ...this.#finishedRuns.slice(0, 1)];
    if (objects.timeline.now - (this.#startedAt ?? 0) > steady) this.#endsInARow = 0;
    const index = this.#endsInARow++;
    this.#phase = 'restarting';
    this.report();
    this.#startIn(restartDelays[Math.min(index, restartDelays.length - 1)] ?? 0);
  }

  #finish(): void {
    if (this.#phase === 'ended') return;
    this.#phase = 'ended';
    this.#process = undefined;
    this.#isReady = false;
    for (const timer of [this.#killer, this.#pending, this.#probe]) timer?.cancel();
    this.#options.locks.free(this.pod.disk, this);
    this.#options.onFinished();
  }
}

/** The environment of a pod's process. */
export function startedPodOf({ metadata }: PodObject, ip: string, disk: string, set: string): StartedPod {
  const { namespace = '', name, uid, labels = {} } = metadata;
  const ordinal = Number(/[0-9]+$/.exec(name)?.[0] ?? 0);
  return { namespace, name, uid, ip, ordinal, labels, statefulSet: set, disk, flaw: flawOf(metadata) };
}

function hasFailed({ status }: PodObject): boolean {
  return status.phase === 'Failed';
}
