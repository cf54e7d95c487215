import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import type { EvictPod } from '../../membership/model/action.ts';
import type { Clock } from '../../ports/clock.ts';
import { describeRefusal } from '../budgets/permission.ts';
import type { Memories } from '../memories.ts';
import type { Execution } from './execution.ts';

/** Milliseconds. A late eviction is still checked against the budget and the pod's UID. */
const evictionTimeout = 5000;
/** Milliseconds until the next attempt: after another eviction took the budget first, and after any other failure. */
const retryAfter = { budgetTaken: 1000, failure: 10_000 };

/** Replaces a pod for a rolling update. The Eviction API makes it compete with node drains for the same budget. */
export class Evictor {
  readonly #client: Pick<KubeClient, 'evict'>;
  readonly #memories: Memories;
  readonly #clock: Clock;

  constructor(client: Pick<KubeClient, 'evict'>, memories: Memories, clock: Clock) {
    this.#client = client;
    this.#memories = memories;
    this.#clock = clock;
  }

  /** Remembers a failure for the next status. */
  async evict({ action: { pod, podUid }, cluster, log }: Execution<EvictPod>): Promise<void> {
    try {
      await this.#client.evict({ namespace: cluster.namespace, name: pod, uid: podUid }, { timeout: evictionTimeout });
      log.info({ pod }, `Evicted pod ${pod} for a rolling update`);
    } catch (thrown) {
      const error = KubeError.from(thrown, `Evicting pod ${pod}`);
      const isTaken = error.code === 'throttled';
      const message = isTaken
        ? 'The budget refused the last attempt.'
        : describeRefusal('evict the pod', 'rollouts', error);
      const until = this.#clock.now().monotonic + (isTaken ? retryAfter.budgetTaken : retryAfter.failure);
      this.#memories.note(cluster, { refusedEviction: { message, until } });
      log[isTaken ? 'debug' : 'warn']({ pod, code: error.code }, `Pod ${pod} was not evicted: ${error.message}`);
    }
  }
}
