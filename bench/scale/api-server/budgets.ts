import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';

import { budgetNameOf } from '../../../src/api/disruption-guard.ts';
import { now } from '../clock.ts';
import type { BudgetVersion } from '../control.ts';
import { nameOf, namespaceOf } from '../objects/numbering.ts';
import type { Kind, KubeObject } from './kind.ts';
import { refusal } from './statuses.ts';
import type { Reply } from './statuses.ts';

/** Milliseconds that a write takes to commit, and that the disruption controller takes to react. */
const delays = { commit: 5, controller: 20 } as const;

interface Budget extends KubeObject {
  readonly spec: {
    readonly minAvailable: number;
    readonly selector: { readonly matchExpressions: readonly [{ readonly values: readonly string[] }] };
  };
}

/**
 * Stores PodDisruptionBudgets with the API server's conflict checks, and emulates the disruption controller, whose status
 * writes compete with the operator's.
 */
export class Budgets {
  readonly #budgets: Kind;
  readonly #isReady: (podKey: string) => boolean;
  readonly #versions = new Map<string, BudgetVersion[]>();

  constructor(budgets: Kind, isReady: (podKey: string) => boolean) {
    this.#budgets = budgets;
    this.#isReady = isReady;
  }

  /** Every spec that the cluster's budget has had, oldest first. */
  versionsOf(cluster: number): readonly BudgetVersion[] {
    return this.#versions.get(budgetKeyOf(cluster)) ?? [];
  }

  async write(method: 'POST' | 'PUT', namespace: string, body: string): Promise<Reply> {
    await sleep(delays.commit);
    const sent = JSON.parse(body) as Budget;
    const key = `${namespace}/${String(sent.metadata['name'])}`;
    const before = this.#budgets.get(key);
    if (method === 'POST' && before) return refusal(409, 'AlreadyExists', `${key} already exists`);
    if (method === 'PUT' && sent.metadata.resourceVersion !== before?.metadata.resourceVersion)
      return refusal(409, 'Conflict', 'the object has been modified');
    const generation = Number(before?.metadata['generation'] ?? 0) + 1;
    const metadata = { ...sent.metadata, uid: before?.metadata.uid ?? randomUUID(), generation };
    const version = { at: now(), pods: selectedBy(sent), minAvailable: sent.spec.minAvailable };
    this.#versions.set(key, [...(this.#versions.get(key) ?? []), version]);
    this.#updateStatusSoon(key);
    const stored = this.#budgets.put(
      key,
      { ...sent, metadata, status: before?.['status'] },
      before ? 'MODIFIED' : 'ADDED',
    );
    return [before ? 200 : 201, stored];
  }

  onPodChange(cluster: number): void {
    this.#updateStatusSoon(budgetKeyOf(cluster));
  }

  #updateStatusSoon(key: string): void {
    setTimeout(() => this.#updateStatus(key), delays.controller);
  }

  #updateStatus(key: string): void {
    const budget = this.#budgets.get(key) as Budget | undefined;
    if (!budget) return;
    const { metadata, spec } = budget;
    const pods = selectedBy(budget);
    const currentHealthy = pods.filter((pod) => this.#isReady(`${String(metadata['namespace'])}/${pod}`)).length;
    const status = {
      observedGeneration: metadata['generation'],
      expectedPods: pods.length,
      currentHealthy,
      desiredHealthy: spec.minAvailable,
      disruptionsAllowed: Math.max(currentHealthy - spec.minAvailable, 0),
    };
    if (!isDeepStrictEqual(status, budget['status'])) this.#budgets.put(key, { ...budget, status });
  }
}

function budgetKeyOf(cluster: number): string {
  return `${namespaceOf(cluster)}/${budgetNameOf(nameOf(cluster))}`;
}

function selectedBy({ spec }: Budget): readonly string[] {
  return spec.selector.matchExpressions[0].values;
}
