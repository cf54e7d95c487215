import { setTimeout as sleep } from 'node:timers/promises';

import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import { now } from '../clock.ts';
import { api, store } from '../control.ts';
import type { BudgetVersion } from '../control.ts';
import { nameOf, podsEach } from '../objects/numbering.ts';
import type { Figures } from './phases.ts';

/** Milliseconds. */
const timeout = 90_000;
const pause = 500;
const quorum = 3;
/** A follower in every cluster. */
const failing = podsEach - 1;

/** Waits until every budget selects all five pods and allows two evictions. */
export async function untilBudgetsOpen(clusters: readonly number[]): Promise<void> {
  await untilNone(async () => {
    const budgets = await api.budgets(clusters);
    const index = budgets.findIndex((versions) => !isOpenOn(versions.at(-1), podsEach));
    return index < 0 ? undefined : `the budget of cluster ${clusters[index]} is not open`;
  });
}

/** Waits until this operator's statuses hold what the admission policies of all three guards read. */
export async function untilGuardsActive(clusters: readonly number[]): Promise<void> {
  await untilNone(async () => {
    const inactive = (await api.statuses(clusters)).find((status) => !hasActiveGuards(status));
    return inactive && `a guard is not active: ${JSON.stringify(inactive)}`;
  });
}

function hasActiveGuards({ conditions, statefulSets, disruptionGuard, deletionGuard }: RaftClusterStatus): boolean {
  const lists = [disruptionGuard?.heldPods, deletionGuard?.pods, deletionGuard?.persistentVolumeClaims];
  return (
    conditions?.some(({ type, status }) => type === 'DisruptionGuarded' && status === 'True') === true &&
    statefulSets?.[0]?.minSafeReplicas === quorum &&
    lists.every((list) => list?.length === podsEach)
  );
}

/**
 * Kills one voter of each cluster at the same moment, and deletes its pod. Measures the time until the budget allows no
 * eviction, and until it is open again on the other four pods.
 */
export async function podsLost(clusters: readonly number[]): Promise<Figures> {
  const changes = await budgetsAfter(clusters, async () => api.losePods(clusters, failing));
  // A poll just before the pod's event drops the voter from the selector instead, which protects quorum as well.
  const dropped = changes.filter(([first]) => !first || first.minAvailable < first.pods.length).length;
  if (dropped > clusters.length / 2) throw new Error(`${dropped} of ${clusters.length} budgets were not closed`);
  const reopened = changes.map((versions) => versions.at(-1)?.at ?? Number.NaN);
  return {
    ...percentiles('closed', changes.map(firstChangeAt)),
    dropped,
    ...percentiles('reopened', reopened),
    budgetWrites: changes.flat().length / clusters.length,
  };
}

/** Kills one voter of each cluster while its pod stays Ready. Measures the time until the budget stops counting it. */
export async function votersFailedSilently(clusters: readonly number[]): Promise<Figures> {
  const changes = await budgetsAfter(clusters, async () => undefined);
  return percentiles('silent', changes.map(firstChangeAt));
}

function firstChangeAt([first]: readonly BudgetVersion[]): number {
  return first?.at ?? Number.NaN;
}

/**
 * Kills the voters, runs `then`, and waits until each budget is open on the other four pods. Returns each budget's new
 * versions, with `at` counted from before the kill. Throws if one of them is open and still counts the dead voter.
 */
async function budgetsAfter(
  clusters: readonly number[],
  then: () => Promise<unknown>,
): Promise<readonly (readonly BudgetVersion[])[]> {
  await untilBudgetsOpen(clusters);
  const failedAt = now();
  await store.kill(clusters.map((cluster) => [cluster, failing]));
  await then();
  await untilNone(async () => {
    const budgets = await api.budgets(clusters);
    const index = budgets.findIndex((versions) => !isOpenOn(versions.at(-1), podsEach - 1));
    return index < 0 ? undefined : `a budget is not open on four pods: ${JSON.stringify(budgets[index])}`;
  });
  return (await api.budgets(clusters)).map((versions, index) => {
    const failed = `${nameOf(clusters[index] ?? Number.NaN)}-${failing}`;
    const since = versions
      .filter(({ at }) => at >= failedAt)
      .map(({ at, ...spec }) => ({ ...spec, at: at - failedAt }));
    if (since.some(({ pods, minAvailable }) => pods.includes(failed) && minAvailable < pods.length))
      throw new Error(`a budget counts ${failed} after its failure: ${JSON.stringify(since)}`);
    return since;
  });
}

/** Counts the budgets that were written since `time`. A healthy cluster's closes if an overloaded machine delays its poll. */
export async function countChangedBudgets(clusters: readonly number[], time: number): Promise<number> {
  return (await api.budgets(clusters)).filter((versions) => versions.some(({ at }) => at >= time)).length;
}

function isOpenOn(budget: BudgetVersion | undefined, pods: number): boolean {
  return budget?.pods.length === pods && budget.minAvailable === quorum;
}

/** Nearest-rank percentiles, named like `closedP99`. */
function percentiles(name: string, values: readonly number[]): Figures {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (share: number): number => sorted[Math.ceil(sorted.length * share) - 1] ?? Number.NaN;
  return { [`${name}P50`]: at(0.5), [`${name}P99`]: at(0.99), [`${name}Max`]: at(1) };
}

/** Waits until `problem` returns undefined. Throws the last problem after the timeout. */
async function untilNone(problem: () => Promise<string | undefined>): Promise<void> {
  const latest = now() + timeout;
  for (let found = await problem(); found !== undefined; found = await problem()) {
    if (now() > latest) throw new Error(`after ${timeout / 1000} s, ${found}`);
    await sleep(pause);
  }
}
