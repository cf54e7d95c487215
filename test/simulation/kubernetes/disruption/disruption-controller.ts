import { epoch } from '../../engine/process.ts';
import type { Seeded } from '../../engine/seeded.ts';
import { controllerOf, isHealthy, isTerminating } from '../sets/pod-of-set.ts';
import { CachedView } from '../storage/cached-view.ts';
import type { Objects } from '../storage/objects.ts';
import type { BudgetObject, BudgetStatus, PodObject } from '../storage/objects-of.ts';
import { Refusal } from '../storage/refusal.ts';
import { selects } from './budget.ts';

const actor = 'disruption-controller';
/** How long a granted eviction is charged while its pod shows no deletion. Milliseconds. */
const deletionTimeout = 120_000;

/** Keeps the status of PodDisruptionBudgets, from caches that may be stale (`pkg/controller/disruption`). */
export class DisruptionController {
  readonly #objects: Objects;
  readonly #random: Seeded;
  readonly #budgets: CachedView<'poddisruptionbudgets'>;
  /** Created with the first budget, so that a run without one draws no lag for it. */
  #pods: CachedView<'pods'> | undefined;
  #isQueued = false;
  #isUp = true;

  /** `lag` in milliseconds, drawn for each change. */
  constructor(objects: Objects, random: Seeded, lag?: () => number) {
    this.#objects = objects;
    this.#random = random.fork(actor);
    this.#budgets = new CachedView(objects, 'poddisruptionbudgets', lag);
    this.#budgets.onChange(() => {
      if (this.#pods === undefined) {
        this.#pods = new CachedView(objects, 'pods', lag);
        this.#pods.onChange(() => this.#enqueue());
      }
      this.#enqueue();
    });
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  /** Every status stays as it is until `start`. */
  stop(): void {
    this.#isUp = false;
  }

  start(): void {
    this.#isUp = true;
    this.#enqueue();
  }

  #enqueue(): void {
    if (this.#isQueued) return;
    this.#isQueued = true;
    this.#objects.timeline.after(this.#random.between(1, 20), () => {
      this.#isQueued = false;
      if (this.#isUp) for (const budget of this.#budgets.list()) this.#sync(budget);
    });
  }

  #sync(budget: BudgetObject): void {
    const pods = (this.#pods?.list() ?? []).filter((pod) => selects(budget, pod));
    try {
      const status = this.#statusOf(budget, pods);
      this.#objects.updateStatus('poddisruptionbudgets', { metadata: budget.metadata, status }, actor);
    } catch (error) {
      // The write that caused the conflict reaches the cache later and triggers the next sync.
      if (!(error instanceof Refusal)) throw error;
    }
  }

  #statusOf(budget: BudgetObject, pods: readonly PodObject[]): BudgetStatus {
    const disruptedPods = this.#stillDisrupted(budget, pods);
    const currentHealthy = pods.filter((pod) => isHealthy(pod) && !(pod.metadata.name in disruptedPods)).length;
    const { minAvailable = 0, maxUnavailable } = budget.spec;
    const expectedPods = maxUnavailable === undefined ? pods.length : this.#replicasOf(pods);
    const desiredHealthy = maxUnavailable === undefined ? minAvailable : Math.max(expectedPods - maxUnavailable, 0);
    return {
      observedGeneration: budget.metadata.generation ?? 0,
      expectedPods,
      currentHealthy,
      desiredHealthy,
      disruptionsAllowed: Math.max(currentHealthy - desiredHealthy, 0),
      ...(Object.keys(disruptedPods).length > 0 && { disruptedPods }),
    };
  }

  /** An entry is matched by name, so it also covers a successor of the evicted pod. */
  #stillDisrupted({ status }: BudgetObject, pods: readonly PodObject[]): Readonly<Record<string, string>> {
    const { timeline } = this.#objects;
    const endOf = (at: string): number => Date.parse(at) - epoch + deletionTimeout;
    const entries = Object.entries(status.disruptedPods ?? {}).filter(
      ([name, at]) => endOf(at) > timeline.now && pods.some((pod) => pod.metadata.name === name && !isTerminating(pod)),
    );
    for (const [, at] of entries) timeline.at(endOf(at), () => this.#enqueue());
    return Object.fromEntries(entries);
  }

  #replicasOf(pods: readonly PodObject[]): number {
    const owners = new Set(pods.map((pod) => controllerOf(pod)?.uid));
    const sets = this.#objects.list('statefulsets').filter(({ metadata }) => owners.has(metadata.uid));
    return sets.reduce((sum, { spec }) => sum + spec.replicas, 0);
  }
}
