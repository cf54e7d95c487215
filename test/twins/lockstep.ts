import { setTimeout as sleep } from 'node:timers/promises';

import { isOf } from './advice.ts';
import type { Cluster } from './cluster.ts';
import { describeAction, endOf, type History, type Step } from './history.ts';
import { judge, type Judgement, type Outcome } from './judge/judge.ts';
import { Observer } from './judge/observer.ts';
import { bypassRiskOf } from './raft-status.ts';
import { recordChanges } from './record.ts';
import { Restarts } from './restarts.ts';
import type { Timeline } from './timeline.ts';
import type { Twin } from './twin.ts';
import { GuardedUser } from './users/guarded-user.ts';
import { PATIENCE } from './users/patience.ts';
import { PlainUser } from './users/plain-user.ts';

/** Seconds by which two runs of one history can differ: a command's start, elections and `minReadySeconds`. */
const JITTER = 20;
/** Seconds without a change after which a healthy twin has settled, and one whose user has no command left. */
const SETTLED = { healthy: 8, stuck: 25 };
/** Seconds after the last step at which twins that keep changing are judged. */
const LIMIT = 240;

export interface SeedResult extends Judgement {
  readonly guarded: Outcome;
  readonly plain: Outcome;
  /** Of both users. */
  readonly commands: readonly string[];
  /** The seconds at which the operator restarted. */
  readonly restarts: readonly number[];
}

/** Two running twins and their users, from the first write to the verdict. */
export class Lockstep {
  readonly #cluster: Cluster;
  readonly #history: History;
  readonly #timeline: Timeline;
  readonly #guarded: Observer;
  readonly #plain: Observer;
  readonly #user: GuardedUser;
  readonly #plainUser: PlainUser;
  readonly #restarts: Restarts;
  #acceptedRisk: string | undefined;

  constructor(cluster: Cluster, history: History, timeline: Timeline, [guarded, plain]: readonly [Twin, Twin]) {
    this.#cluster = cluster;
    this.#history = history;
    this.#timeline = timeline;
    this.#guarded = new Observer(cluster, guarded, timeline);
    this.#plain = new Observer(cluster, plain, timeline);
    this.#user = new GuardedUser(cluster, guarded, timeline, history.steps);
    this.#plainUser = new PlainUser(cluster, plain, timeline);
    this.#restarts = new Restarts(cluster.operator, timeline);
  }

  async run(): Promise<SeedResult> {
    const timeline = this.#timeline;
    const end = endOf(this.#history);
    try {
      for (; timeline.now <= end || (timeline.now < end + LIMIT && !this.#haveSettled); timeline.now++)
        await this.#tick(this.#history.steps.filter(({ at }) => at === timeline.now));
      return await this.#result();
    } finally {
      this.#user.interrupt();
    }
  }

  async #tick(steps: readonly Step[]): Promise<void> {
    const observers = [this.#guarded, this.#plain];
    if (steps[0] === this.#history.steps[0] && !observers.every(({ twin }) => twin.client.isServing))
      throw new Error('no write succeeded before the first step');
    for (const step of steps) this.#timeline.note('BOTH', describeAction(step));
    if (steps.some((step) => step.do === 'annotate') && !this.#guarded.twin.isUpdated) {
      this.#guarded.excuseUntilNow();
      this.#noteOverride();
    }
    // A user does not notice a restart, so it must not renew their patience.
    const noticed = steps.filter((step) => step.do !== 'restartOperator');
    this.#restarts.tick(noticed.length < steps.length);
    await Promise.all([
      sleep(1000, undefined, { signal: this.#cluster.signal }),
      ...observers.map(({ twin }) => twin.tick(noticed)),
    ]);
    for (const observer of observers) {
      observer.tick(steps);
      recordChanges(this.#cluster, observer.twin, this.#timeline);
    }
    const advice = this.#user.tick();
    if (advice && isOf(['LiftGuard'], advice)) this.#noteOverride();
    await this.#plainUser.tick();
  }

  /** A warning excuses no outage that has already begun, and no rollout that the plain twin has shown to be possible. */
  #noteOverride(): void {
    const { client, namespace } = this.#guarded.twin;
    if (client.isServing && !this.#plain.twin.isUpdated) this.#acceptedRisk ??= bypassRiskOf(this.#cluster, namespace);
  }

  get #haveSettled(): boolean {
    const { twin: guarded } = this.#guarded;
    const { idleFor } = this.#user;
    const hasGivenUp = guarded.stalledFor > PATIENCE + 5 && idleFor >= PATIENCE;
    const areUsersDone = (guarded.isHealthy ? idleFor > 0 : hasGivenUp) && this.#plainUser.isDone;
    return areUsersDone && isSteady(this.#guarded) && isSteady(this.#plain);
  }

  async #result(): Promise<SeedResult> {
    const { process } = this.#cluster.operator;
    if (process.over) throw new Error(`the operator exited: ${process.logTail()}`);
    const [own, plain] = await Promise.all([
      this.#guarded.outcome(this.#user.steppedInAt),
      this.#plain.outcome(this.#plainUser.steppedInAt),
    ]);
    const guarded = { ...own, acceptedRisk: this.#acceptedRisk };
    const commands = [...this.#user.commands, ...this.#plainUser.commands];
    return { ...judge(guarded, plain, JITTER), guarded, plain, commands, restarts: this.#restarts.seconds };
  }
}

function isSteady({ twin, sinceBackoff }: Observer): boolean {
  if (sinceBackoff < SETTLED.healthy) return false;
  // A crash loop can change readiness for ever.
  return twin.quietFor >= (twin.isHealthy ? SETTLED.healthy : SETTLED.stuck) || twin.stalledFor >= 2 * PATIENCE;
}
