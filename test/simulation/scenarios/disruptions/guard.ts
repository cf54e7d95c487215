import { storedMinAvailable } from '../../../../src/controller/budgets/budget.ts';
import { Drain } from '../../kubernetes/disruption/drain.ts';
import { outdatedPods } from '../../kubernetes/sets/pod-of-set.ts';
import type { Refusal } from '../../kubernetes/storage/refusal.ts';
import { podsOf } from '../../oracles/budget-history.ts';
import { excusedHarm } from '../../oracles/evictions/own-evictions.ts';
import { reaction, windows } from '../../oracles/limits.ts';
import { lift } from '../../search/user/plugin.ts';
import { remediesOf, type Step } from '../../search/user/remedies.ts';
import { takeStep } from '../../search/user/take-step.ts';
import { type End, endOf } from '../end.ts';
import { type Scenario, scenario, type ScenarioOptions } from '../scenario.ts';
import type { Finding, HealthyOptions, Stage } from '../stage.ts';

/** Covers the longest backoff of the StatefulSet controller, and a rollout after it. Milliseconds. */
export const longest = 1_300_000;

interface GuardOptions extends ScenarioOptions, HealthyOptions {
  readonly spareVoters?: number;
  /** The documented limit that the scenario demonstrates. Without one, quorum must hold in every case. */
  readonly limit?: keyof typeof windows;
}

/** A scenario that starts with three healthy voters, unless it says otherwise, and both guards active. */
export function guarded(
  number: string,
  title: string,
  { spareVoters = 0, limit, leader = 'arc-0', ...options }: GuardOptions,
  script: (stage: Stage, guard: Guard) => Promise<void>,
): Scenario {
  const spec = { ...options.spec, disruptionGuard: { evictions: true, rollouts: true, spareVoters } };
  const play = async (stage: Stage): Promise<void> => {
    const { kubernetes, counts } = stage.world;
    kubernetes.rolloutPolicy.install();
    await stage.healthy({ leader });
    await stage.until('the budget to exist', () => stage.oracles.budgets.protectsRollouts);
    await script(stage, new Guard(stage));
    for (const [name, window] of Object.entries(windows))
      stage.expect(counts.of(window) > 0 === (name === limit), `${counts.of(window)} times: ${window}`);
    stage.expect(counts.of(excusedHarm) === 0, excusedHarm);
  };
  return scenario(number, title, { replicas: 3, settings: { leaves: false }, ...options, spec }, play, endWithBudget);
}

/**
 * A closed budget keeps its highest `minAvailable`, which depends on what the operator saw before. Every value above the
 * number of selected pods refuses every eviction, so those values are one state.
 */
function endWithBudget(stage: Stage): End & { readonly budget: string; readonly outdated: readonly string[] } {
  const guard = new Guard(stage);
  const stored = stage.oracles.budgets.budget;
  const pods = stored ? podsOf(stored).toSorted() : [];
  const isClosed = Number(stored?.spec.minAvailable) > pods.length;
  return { ...endOf(stage), budget: isClosed ? `closed on ${pods.join()}` : guard.budget, outdated: guard.outdated };
}

/** What a scenario does to the disruption guard, and expects of it. */
export class Guard {
  readonly #stage: Stage;
  /** Cached, because a wait reads it after every event. */
  #outdated: { readonly revision: number; readonly pods: readonly string[] } | undefined;

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  /** `2 of arc-0,arc-1,arc-2`, or `none`. */
  get budget(): string {
    const { budget } = this.#stage.oracles.budgets;
    return budget ? `${budget.spec.minAvailable} of ${podsOf(budget).toSorted().join()}` : 'none';
  }

  get outdated(): readonly string[] {
    const { objects } = this.#stage.world.kubernetes;
    if (this.#outdated?.revision !== objects.revision)
      this.#outdated = { revision: objects.revision, pods: outdatedPods(objects) };
    return this.#outdated.pods;
  }

  /** Waits for this budget, and for Kubernetes to act on it. */
  async needs(minAvailable: number, pods: readonly string[], patience?: number): Promise<void> {
    const expected = `${storedMinAvailable(minAvailable, pods.length)} of ${pods.toSorted().join()}`;
    await this.#stage.until(`the budget to need ${expected}`, () => this.budget === expected, patience);
    await this.#stage.pass(reaction);
  }

  async shows(reason: Finding['reason'], message = /./, status: Finding['status'] = 'True'): Promise<void> {
    await this.#stage.condition('DisruptionGuarded', { status, reason, message });
  }

  drain(pods: readonly string[], retry?: number): Drain {
    const { world } = this.#stage;
    return new Drain(
      world.kubernetes,
      pods.map((pod) => world.pod(pod)),
      retry,
    );
  }

  async drained(drain: Drain, count: number): Promise<void> {
    await this.#stage.until(`${count} evictions`, () => drain.evicted.length >= count, longest);
  }

  /** Tries to evict each pod several times a second, again and again, until the returned function is called. */
  keepEvicting(pods: readonly string[]): () => void {
    const { world } = this.#stage;
    const random = world.random.fork('keep evicting');
    let isOver = false;
    const evict = (pod: string): void => {
      // A pod that is not selected yet is unprotected: evicting it at once would keep it from ever starting.
      const current = this.#stage.pods.find(pod);
      const again = (): void => void world.timeline.after(random.between(50, 400), () => isOver || evict(pod));
      if (current && this.#stage.oracles.budgets.selects(current))
        world.kubernetes.evictions.evict({ ...world.pod(pod), actor: 'drain', done: again });
      else again();
    };
    for (const pod of pods) evict(pod);
    return () => void (isOver = true);
  }

  /** One attempt for each pod, in turn. */
  async expectRefused(...pods: readonly string[]): Promise<void> {
    for (const pod of pods) await this.#expectEviction(pod, 'TooManyRequests');
  }

  async expectEvicted(pod: string): Promise<void> {
    await this.#expectEviction(pod, 'granted');
  }

  /** These pods are neither deleted nor replaced for a minute. */
  async expectKept(...pods: readonly string[]): Promise<void> {
    const uids = (): string =>
      pods
        .map((pod) => this.#stage.pods.find(pod)?.metadata)
        .map((meta) => meta?.deletionTimestamp ?? meta?.uid)
        .join();
    const before = uids();
    await this.#stage.pass(60_000);
    this.#stage.expect(uids() === before, `one of ${pods.join(', ')} was deleted`);
  }

  /** Waits until the current pod of this name is being deleted, or is gone. */
  async replaces(pod: string): Promise<void> {
    const { uid } = this.#stage.pods.find(pod)?.metadata ?? {};
    await this.#stage.until(`${pod} to be replaced`, () => {
      const { metadata } = this.#stage.pods.find(pod) ?? {};
      return metadata?.uid !== uid || metadata?.deletionTimestamp !== undefined;
    });
  }

  /** Waits for the next process of this pod, and cuts it off from its peers before it hears from any. */
  async returnsCutOff(pod: string): Promise<void> {
    const { store } = this.#stage.world;
    const before = store.node(pod);
    await this.#stage.until(`a new process of ${pod}`, () => (store.node(pod) ?? before) !== before);
    store.node(pod)?.isolate(true);
  }

  async rolledOut(): Promise<void> {
    await this.#stage.until('the rollout to finish', () => this.outdated.length === 0, longest);
    await this.#stage.pass(reaction);
    await this.#stage.becomesHealthy();
  }

  /** Waits until the guard's first command is of this kind, and runs it. */
  async follows(kind: Step['kind']): Promise<void> {
    await this.#stage.shows(`the command: ${kind}`, () => this.#firstCommand()?.kind === kind);
    const step = this.#firstCommand();
    if (step) takeStep(this.#stage.world, step);
  }

  expectNoCommand(): void {
    const step = this.#firstCommand();
    this.#stage.expect(step === undefined, `the guard advises a command: ${step?.kind}`);
  }

  /** Waits until exactly these pods are released to the StatefulSet controller. */
  async releases(...pods: readonly string[]): Promise<void> {
    await this.#stage.shows(`[${pods.join(', ')}] as released`, ({ disruptionGuard }) => {
      const released = (disruptionGuard?.releasedPods ?? []).map(({ name }) => name);
      return released.toSorted().join() === pods.join();
    });
  }

  /** What the documented command does. */
  lift(): void {
    lift(this.#stage.world);
  }

  #firstCommand(): Step | undefined {
    return remediesOf(this.#stage.status).find(({ isCommand }) => isCommand)?.steps[0];
  }

  async #expectEviction(pod: string, expected: Refusal['reason'] | 'granted'): Promise<void> {
    const { world } = this.#stage;
    let outcome: string | undefined;
    const done = (refusal: Refusal | undefined): void => void (outcome = refusal?.reason ?? 'granted');
    world.kubernetes.evictions.evict({ ...world.pod(pod), actor: 'drain', done });
    await this.#stage.until(`the eviction of ${pod} to end`, () => outcome !== undefined);
    this.#stage.expect(outcome === expected, `the eviction of ${pod} ended as ${outcome}, not ${expected}`);
  }
}
