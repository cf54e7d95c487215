import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import type { EvictPod } from '../../membership/model/action.ts';
import type { Memory } from '../../membership/state/memory.ts';
import type { Clock } from '../../ports/clock.ts';
import { describeRefusal } from '../budgets/budget.ts';
import type { MemoryStore } from '../cache/memory-store.ts';
import { keyOf } from '../cache/resource.ts';
import { admissionTimeout, finishesSoon } from './execution.ts';
import type { Execution } from './execution.ts';

/** Milliseconds until the next attempt: after another eviction took the budget first, and after any other failure. */
const retryAfter = { budgetTaken: 1000, failure: 10_000 };

interface EvictorOptions {
  readonly client: Pick<KubeClient, 'evict'>;
  readonly memories: MemoryStore;
  readonly clock: Clock;
  readonly stopping: AbortSignal;
  /** Queues another reconcile of a key. */
  readonly requeue: (key: string) => void;
}

/** Replaces a pod for a rolling update. The Eviction API makes it compete with node drains for the same budget. */
export class Evictor {
  readonly #options: EvictorOptions;
  /** Evictions of exempt pods that are in flight, by the UID of their RaftCluster. No budget stops these. */
  readonly #exempt = new Map<string, { readonly podUid: string; readonly cancel: AbortController }>();

  constructor(options: EvictorOptions) {
    this.#options = options;
  }

  /** A slow eviction continues in the background. It is still checked against the budget and the pod's UID. */
  async evict(execution: Execution<EvictPod>): Promise<void> {
    const { clock, requeue } = this.#options;
    await finishesSoon(this.#send(execution), clock, () => requeue(keyOf(execution.cluster)));
  }

  /** Cancels the eviction of an exempt pod once a decision no longer exempts it, as when quorum is lost. */
  review({ uid, exemptPod }: Memory): void {
    const eviction = this.#exempt.get(uid);
    if (eviction && eviction.podUid !== exemptPod) eviction.cancel.abort();
  }

  /** Remembers a failure for the next status. */
  async #send({ action: { pod, podUid, exemption }, cluster, log }: Execution<EvictPod>): Promise<void> {
    const { client, memories, clock, stopping } = this.#options;
    const cancel = new AbortController();
    const signal = AbortSignal.any([stopping, cancel.signal]);
    if (exemption) this.#exempt.set(cluster.uid, { podUid, cancel });
    memories.update(cluster, {
      refusedEviction: { message: 'Its eviction is in progress.', until: Infinity },
    });
    try {
      await client.evict(
        { namespace: cluster.namespace, name: pod, uid: podUid },
        { timeout: admissionTimeout, signal },
      );
      memories.update(cluster, { refusedEviction: undefined });
      log.info({ pod }, `Evicted pod ${pod} for a rolling update${exemption ? ` (the pod was ${exemption})` : ''}`);
    } catch (thrown) {
      const error = KubeError.from(thrown, `Evicting pod ${pod}`);
      const isTaken = error.code === 'throttled';
      const message = isTaken
        ? 'The budget refused the last attempt.'
        : describeRefusal('evict the pod', 'rollouts', error);
      const until = clock.now().monotonic + (isTaken ? retryAfter.budgetTaken : retryAfter.failure);
      memories.update(cluster, { refusedEviction: { message, until } });
      log[isTaken ? 'debug' : 'warn']({ pod, code: error.code }, `Pod ${pod} was not evicted: ${error.message}`);
    } finally {
      this.#exempt.delete(cluster.uid);
    }
  }
}
