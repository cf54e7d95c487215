import { evidence, sentences, text } from '../../api/advice/text.ts';
import type { AddLearner, PromoteLearner } from '../../membership/model/action.ts';
import { symptom } from '../../membership/model/explanation.ts';
import type { Clock } from '../../ports/clock.ts';
import type { MemoryStore } from '../cache/memory-store.ts';
import type { CachedCluster } from '../cache/projections.ts';
import type { StoreExecution } from './execution.ts';

/** A store that has not responded after this many milliseconds has given up itself. */
const requestTimeout = 3000;
/** Milliseconds until a refused request is retried. The learner may lag, or another learner may exist. */
const retryAfter = 5000;
/** Milliseconds after which refusals need a user, and the longest pause between two that count as one series. */
const [lastingAfter, longestPause] = [600_000, 60_000];

const verbs = { AddLearner: 'add', PromoteLearner: 'promote' } as const;
const loggedAs = { AddLearner: 'announcement', PromoteLearner: 'promotion' } as const;

/** Adds and promotes learners, with one request for each record. */
export class LearnerManager {
  readonly #memories: MemoryStore;
  readonly #clock: Clock;

  constructor(memories: MemoryStore, clock: Clock) {
    this.#memories = memories;
    this.#clock = clock;
  }

  async change(execution: StoreExecution<AddLearner | PromoteLearner>): Promise<void> {
    const { action, cluster, access, leader, mayStillSend, signal, log } = execution;
    const { pod, to } = action;
    const { changeLearner, traits } = access.driver;
    if (!changeLearner) return this.settle(cluster, action, true);
    const until = this.#clock.now().monotonic + requestTimeout + traits.maxRequestLifetime;
    this.settle(cluster, action, false, until);
    const node = { ...access.removeNode(leader, signal), timeout: requestTimeout };
    const { kind, message } = await changeLearner(node, action, mayStillSend);
    this.settle(cluster, action, kind !== 'unknown', until);
    log.info(
      { pod, admission: loggedAs[action.kind], answer: kind },
      `Requested to ${verbs[action.kind]} learner ${pod}: ${message}`,
    );
    if (kind === 'refused') this.#refuse(cluster, to, message);
    else if (kind === 'done') this.#memories.update(cluster, { refusedStep: undefined });
  }

  /** Each retry looks like progress, so the deadline of a wait would never report refusals that continue. */
  #refuse(cluster: CachedCluster, to: number, response: string): void {
    const now = this.#clock.now().monotonic;
    const last = this.#memories.get(cluster)?.refusedStep;
    const isRepeated = last?.to === to && now < last.until + longestPause;
    const since = (isRepeated ? last.since : undefined) ?? now;
    const isLasting = now - since >= lastingAfter;
    const message = sentences(
      text`The store refused the request: ${evidence('the store', response)}.`,
      isLasting &&
        text`The store has done so for ${lastingAfter / 60_000} minutes. ${symptom({ kind: 'LearnerRefused' })}`,
    );
    this.#memories.update(cluster, { refusedStep: { message, to, until: now + retryAfter, since, isLasting } });
  }

  /** Remembers whether the recorded request is over, or else until when it may still take effect. */
  settle(cluster: CachedCluster, { record }: AddLearner | PromoteLearner, isOver: boolean, until = 0): void {
    this.#memories.update(cluster, {
      learnerChange: { startedAt: String(record.admission?.startedAt), until, isOver },
    });
  }
}
