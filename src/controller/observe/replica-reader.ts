import type { Reading, ReplicaPlacement } from '../../membership/model/evidence.ts';
import { guardedOutdatedPods } from '../../membership/plan/disruption/budget/outdated-pods.ts';
import { mayMemberLeave } from '../../membership/state/planned-removal.ts';
import type { Clock } from '../../ports/clock.ts';
import type { AdminAccess } from '../admin/admin-access.ts';
import type { Caches } from '../cache/caches.ts';
import type { ReadableCluster } from '../cache/projections.ts';
import { factsOf } from './facts.ts';
import type { StorePoller } from './poller.ts';

/** Milliseconds for one request, so that a frozen pod is left out in time, and for all requests together. */
const requestTimeout = 2000;
const totalTimeout = 5000;

interface ReplicaQuery {
  readonly cluster: ReadableCluster;
  readonly access: AdminAccess;
  readonly signal: AbortSignal;
}

interface Polled {
  readonly readings: readonly Reading[];
  readonly replicaPlacement?: ReplicaPlacement;
  /** When the reads count as begun, for the fence. Monotonic milliseconds. */
  readonly firstReadAt: number;
}

/** Reads which members hold replicas, for stores that have replica groups. Never cached. */
export class ReplicaReader {
  readonly #caches: Caches;
  readonly #clock: Clock;
  readonly #poller: Pick<StorePoller, 'podsToQuery'>;

  constructor(caches: Caches, clock: Clock, poller: Pick<StorePoller, 'podsToQuery'>) {
    this.#caches = caches;
    this.#clock = clock;
    this.#poller = poller;
  }

  /**
   * Runs `poll`, after reading the placement if a member may be leaving or restarting. The other way round, a slow placement would make the
   * responses too old to show any member as live.
   *
   * The placement gets 5 s ahead of the fence's 3 s. A member is removed only after 10 s of silence, so it cannot have accepted
   * data since.
   */
  async beforePoll(query: ReplicaQuery, poll: () => Promise<readonly Reading[]>): Promise<Polled> {
    const { readReplicas } = query.access.driver;
    if (!readReplicas || !this.#isNeeded(query, [])) {
      const firstReadAt = this.#clock.now().monotonic;
      const readings = await poll();
      // The poll may reveal a dead member that the status does not list yet.
      if (!readReplicas || !this.#isNeeded(query, readings)) return { readings, firstReadAt };
    }
    const startedAt = this.#clock.now().monotonic;
    const replicaPlacement = await this.#read(query, readReplicas);
    const firstReadAt = Math.min(this.#clock.now().monotonic, startedAt + totalTimeout);
    return { replicaPlacement, firstReadAt, readings: await poll() };
  }

  #isNeeded({ cluster }: ReplicaQuery, readings: readonly Reading[]): boolean {
    const { departure, restart } = this.#needsOf(cluster, readings);
    return departure || restart;
  }

  #needsOf(cluster: ReadableCluster, readings: readonly Reading[]): Record<'departure' | 'restart', boolean> {
    const facts = factsOf(this.#caches, cluster, readings);
    const { settings } = facts.cluster;
    if ('invalid' in settings) return { departure: false, restart: false };
    return {
      departure: mayMemberLeave(facts, settings),
      restart: guardedOutdatedPods(facts, settings).some(({ set }) => set.strategy !== 'OnDelete'),
    };
  }

  async #read(
    { cluster, access, signal: stopping }: ReplicaQuery,
    readReplicas: NonNullable<AdminAccess['driver']['readReplicas']>,
  ): Promise<ReplicaPlacement> {
    if (access.missing !== undefined) return { kind: 'unknown', cause: 'a Secret in spec.admin cannot be read' };
    const deadline = new AbortController();
    const timeout = totalTimeout * access.latencyFactor;
    const timer = this.#clock.after(timeout, () => deadline.abort());
    const signal = AbortSignal.any([stopping, deadline.signal]);
    const nodes = this.#poller.podsToQuery(cluster).map((pod) => {
      const node = access.readNode(pod, signal);
      return { ...node, timeout: Math.min(node.timeout, requestTimeout) };
    });
    const placement = await readReplicas(nodes, this.#needsOf(cluster, []).restart, (delay) =>
      this.#clock.sleep(delay, signal),
    );
    timer.cancel();
    if (!deadline.signal.aborted) return placement;
    return { kind: 'unknown', cause: `the members did not report their replicas within ${timeout / 1000} s` };
  }
}
