import { isGuardLifted } from '../../api/annotations.ts';
import { wakeCondition } from '../../api/disruption-guard.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { statefulSets } from '../../kube/resource.ts';
import { unheldWork } from '../../membership/plan/disruption/rollout/controller-work.ts';
import type { Veto } from '../../membership/plan/disruption/rollout/controller-work.ts';
import type { Memory } from '../../membership/state/memory.ts';
import type { Clock, Timer } from '../../ports/clock.ts';
import { formatMilliTime, formatTime } from '../../ports/wall-time.ts';
import { describeRefusal } from '../budgets/budget.ts';
import { setsOf } from '../cache/caches.ts';
import type { Caches } from '../cache/caches.ts';
import type { MemoryStore } from '../cache/memory-store.ts';
import type { CachedCluster } from '../cache/projections.ts';
import { keyOf } from '../cache/resource.ts';
import type { ReconcileLogs } from '../report/reconcile-logs.ts';

/** Milliseconds before the first write. A controller that is awake has acted by then, and admission has read the RaftCluster. */
const firstDelay = 250;
/** Milliseconds after which the controller has retried by itself. */
const longestBackoff = 1_000_000;
/** Milliseconds until a failed write is repeated, at most. */
const longestRetry = 5000;

interface WakerOptions {
  readonly client: Pick<KubeClient, 'patch'>;
  readonly caches: Caches;
  readonly memories: MemoryStore;
  readonly clock: Clock;
  readonly logs: ReconcileLogs;
  readonly stopping: AbortSignal;
  readonly isLeading: () => boolean;
  /** Queues another reconcile of a key. */
  readonly requeue: (key: string) => void;
}

/** Work that the controller has left undone in the StatefulSets of one RaftCluster. */
interface Backlog {
  /** Its last known version. */
  readonly cluster: CachedCluster;
  readonly sets: readonly string[];
  readonly work: string;
  /** In monotonic milliseconds. */
  since: number;
  timer?: Timer;
}

/**
 * Makes the StatefulSet controller retry. Each refusal of the rollout guard doubles the controller's delay, and it does not watch
 * RaftClusters, so it would miss the end of a hold. Any write of the StatefulSet queues it at once.
 *
 * This is not an action: it permits nothing, and follows the stored RaftCluster as the admission policy does.
 */
export class ControllerWaker {
  readonly #options: WakerOptions;
  readonly #backlogs = new Map<string, Backlog>();

  constructor(options: WakerOptions) {
    this.#options = options;
  }

  /**
   * Call it whenever the RaftCluster, one of its StatefulSets or a pod has changed. After a change of the RaftCluster, pass its
   * previous version too, which shows what was held.
   */
  review(cluster: CachedCluster, before = cluster): void {
    const key = keyOf(cluster);
    const known = this.#backlogs.get(key);
    const candidates = [...guardedSets(cluster), ...guardedSets(before), ...(known?.sets ?? [])];
    if (candidates.length === 0) return;
    const pending = [...new Set(candidates)]
      .map((set) => ({ set, work: this.#workIn(set, cluster) }))
      .filter(({ work }) => work.length > 0);
    const work = pending.flatMap((each) => each.work).join();
    if (work === (known?.work ?? '')) return;
    known?.timer?.cancel();
    this.#backlogs.delete(key);
    this.#report(cluster, undefined);
    if (work === '') return;
    const backlog = { cluster, sets: pending.map(({ set }) => set), work, since: this.#now };
    this.#backlogs.set(key, backlog);
    this.#schedule(backlog, firstDelay);
  }

  /** Starts over, because a standby writes nothing. */
  restart(): void {
    for (const backlog of this.#backlogs.values()) {
      backlog.since = this.#now;
      this.#schedule(backlog, firstDelay);
    }
  }

  get #now(): number {
    return this.#options.clock.now().monotonic;
  }

  #workIn(name: string, { namespace, name: cluster }: CachedCluster): readonly string[] {
    const { caches } = this.#options;
    const set = caches.set(namespace, name);
    if (!set || set.deleting) return [];
    const pods = new Map(caches.podsOf(set).map((pod) => [pod.name, pod]));
    return unheldWork(set, { pods }, vetoOf(caches.cluster(namespace, cluster)));
  }

  #schedule(backlog: Backlog, delay: number): void {
    backlog.timer?.cancel();
    backlog.timer = this.#options.clock.after(delay, () => void this.#retry(backlog));
  }

  /** The delay doubles, as that of a controller which was never refused does. */
  async #retry(backlog: Backlog): Promise<void> {
    const { caches, isLeading, stopping } = this.#options;
    const { cluster, sets } = backlog;
    const current = caches.cluster(cluster.namespace, cluster.name);
    const isOver = () => this.#backlogs.get(keyOf(cluster)) !== backlog || stopping.aborted;
    // No event arrives for a StatefulSet that the RaftCluster no longer names.
    this.review(current ?? cluster);
    if (isOver()) return;
    const age = this.#now - backlog.since;
    if (age > longestBackoff) {
      if (!current) this.#backlogs.delete(keyOf(cluster));
      return this.#report(cluster, undefined);
    }
    const failures = isLeading() ? await Promise.all(sets.map(async (set) => this.#wake(set, cluster))) : [];
    if (isOver()) return;
    const failure = failures.find(Boolean);
    this.#report(cluster, failure);
    this.#schedule(backlog, failure ? Math.min(age, longestRetry) : age);
  }

  /** The status subresource cannot change the spec, and no deployment tool owns or compares a status. */
  async #wake(set: string, cluster: CachedCluster): Promise<Memory['refusedWake']> {
    const { client, clock, logs, stopping } = this.#options;
    const { wall } = clock.now();
    const condition = {
      type: wakeCondition,
      status: 'True',
      reason: 'NotHeld',
      message: `RaftCluster ${cluster.name} requested a retry at ${formatMilliTime(wall)}.`,
      lastTransitionTime: formatTime(wall),
    };
    const target = { namespace: cluster.namespace, name: set, subresource: 'status' } as const;
    try {
      const patch = { status: { conditions: [condition] } };
      await client.patch(statefulSets, target, patch, { type: 'strategic', signal: stopping });
      logs.of(keyOf(cluster)).debug({}, `Requested a retry from the controller of StatefulSet ${set}`);
      return undefined;
    } catch (thrown) {
      const error = KubeError.from(thrown, `PATCH statefulsets/status ${set}`);
      return { set, cause: describeRefusal('wake the StatefulSet controller', 'rollouts', error), at: wall };
    }
  }

  /** Keeps the first failure, so that the status is steady. */
  #report(cluster: CachedCluster, refusedWake: Memory['refusedWake']): void {
    const { memories, logs, requeue } = this.#options;
    if ((memories.get(cluster)?.refusedWake === undefined) === (refusedWake === undefined)) return;
    if (refusedWake) logs.of(keyOf(cluster)).warn({}, `StatefulSet ${refusedWake.set}: ${refusedWake.cause}`);
    memories.update(cluster, { refusedWake });
    requeue(keyOf(cluster));
  }
}

/** The StatefulSets whose controller may have been refused. The held pods name them even if the spec is invalid. */
function guardedSets(cluster: CachedCluster): readonly string[] {
  const { spec } = cluster;
  const held = (storedVeto(cluster).heldPods ?? []).map((pod) => pod.slice(0, pod.lastIndexOf('-')));
  return 'invalid' in spec || spec.disruptionGuard?.rollouts !== true ? held : [...held, ...setsOf(cluster)];
}

/** As the match conditions of the admission policy. */
function vetoOf(cluster: CachedCluster | undefined): Veto {
  if (!cluster) return {};
  const { spec, metadata } = cluster;
  const isOff = !('invalid' in spec) && spec.disruptionGuard?.rollouts !== true;
  return isOff || isGuardLifted(metadata.annotations) || metadata.deletionTimestamp !== undefined
    ? {}
    : storedVeto(cluster);
}

function storedVeto({ status }: CachedCluster): Veto {
  return 'invalid' in status ? {} : (status.disruptionGuard ?? {});
}
