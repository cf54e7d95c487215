import { setTimeout as sleep } from 'node:timers/promises';

import type { Managed } from '../../../test/testbed/processes.ts';
import { now } from '../clock.ts';
import { api, ask, ports, store } from '../control.ts';
import type { Counts, Scaling } from '../control.ts';
import { podsEach, settlingDelay } from '../objects/numbering.ts';
import { watchLivez } from './livez.ts';
import { megabytes, processorSeconds } from './process-figures.ts';

/** Figures of one phase, by the names under which main.ts prints them. */
export type Figures = Readonly<Record<string, number>>;

/** Milliseconds. */
const patience = { start: 600_000, settling: 300_000, removals: 180_000, report: 90_000, events: 45_000 } as const;
const pause = 100;

/** From the start until every RaftCluster says that it is ready. */
export async function untilAllLookedAt(operator: Managed, clusters: number, startedAt: number): Promise<Figures> {
  const latest = now() + patience.start;
  while ((await api.figures()).ready < clusters) {
    if (operator.over) throw new Error(`the operator ended: ${operator.logTail()}`);
    if (now() > latest) throw new Error(`not all RaftClusters are ready after ${patience.start / 1000} s`);
    await sleep(pause);
  }
  return { start: (now() - startedAt) / 1000 };
}

/** Nothing happens but the polls. */
export async function atRest(operator: Managed, seconds: number): Promise<Figures> {
  const before = { at: now(), processor: processorSeconds(operator), store: await store.figures() };
  const memory: number[] = [];
  while (now() < before.at + seconds * 1000) {
    await sleep(Math.min(5000, seconds * 1000));
    memory.push(megabytes(operator, 'VmRSS'));
  }
  const minutes = (now() - before.at) / 60_000;
  const after = await store.figures();
  return {
    processor: (processorSeconds(operator) - before.processor) / minutes,
    requests: (sum(after.requests) - sum(before.store.requests)) / minutes,
    connections: (after.connections - before.store.connections) / minutes,
    pause: (await store.longestPause()) / 1000,
    memory: memory.toSorted((a, b) => a - b)[memory.length >> 1] ?? Number.NaN,
    peak: megabytes(operator, 'VmHWM'),
  };
}

/**
 * Waits until every member has been polled twice, so that all connections are open and all statuses are final. Probes
 * /livez meanwhile, because at rest the probes would cost more CPU than the polls.
 */
export async function untilSettled(livezPath: string): Promise<Figures> {
  const slowest = watchLivez(livezPath);
  const latest = now() + patience.settling;
  while ((await store.fewestPolls()) < 2 && now() < latest) await sleep(500);
  const livez = await slowest();
  if (now() >= latest) throw new Error(`some members were not polled twice in ${patience.settling / 1000} s`);
  // Otherwise the next poll of those members could fall on either side of the end of the measurement.
  await sleep(2000);
  return { livez };
}

export async function scrape(livezPath: string): Promise<Figures> {
  const slowest = watchLivez(livezPath);
  const start = now();
  const { status } = await ask(ports.metrics, '/metrics');
  const figures = { scrape: now() - start, livezScraped: await slowest() };
  if (status !== 200) throw new Error(`/metrics answered ${status}`);
  return figures;
}

/**
 * Scales these clusters of five down, one `every` so many milliseconds, and waits for the last proof. Milliseconds that
 * each removal was late, after its settling delay.
 */
export async function scaledDown(
  operator: Managed,
  scaling: Scaling,
): Promise<{ readonly late: readonly number[]; readonly figures: Figures }> {
  const { clusters, to, every } = scaling;
  const wanted = clusters.length * (podsEach - to);
  const before = { processor: processorSeconds(operator), api: await api.figures(), store: await store.figures() };
  await store.removals();
  await api.scaleDown(scaling);
  const latest = now() + patience.removals + clusters.length * every;
  while ((await store.figures()).removed < before.store.removed + wanted && now() < latest) await sleep(pause);
  const removals = await store.removals();
  const gone = await api.gone();
  const provenAt = await untilProven(scaling);
  const after = { processor: processorSeconds(operator), api: await api.figures(), store: await store.figures() };
  const dueAt = (cluster: number): number => (gone[cluster] ?? Number.NaN) + settlingDelay * 1000;
  const end = Math.max(...removals.map(({ doneAt }) => doneAt));
  const each = (amount: number): number => amount / Math.max(removals.length, 1);
  return {
    late: removals.map(({ cluster, queriedAt }) => queriedAt - dueAt(cluster)),
    figures: {
      missing: wanted - removals.length,
      wrong: removals.filter(({ wasDead }) => !wasDead).length,
      overlaps: after.store.overlaps - before.store.overlaps,
      seconds: (end - Math.max(...clusters.map(dueAt))) / 1000,
      proven: (provenAt - Math.max(...clusters.map(dueAt))) / 1000,
      removals: removals.length,
      processorEach: each((after.processor - before.processor) * 1000),
      requestsEach: each(sum(after.store.requests) - sum(before.store.requests)),
      writes: after.api.written - before.api.written,
      writesEach: each(after.api.written - before.api.written),
      highest: megabytes(operator, 'VmHWM'),
    },
  };
}

/** Each removal has an event for its beginning and one for its end: how many of them never come. */
export async function untilTold(removals: number): Promise<Figures> {
  const missing = async (): Promise<number> => 2 * removals - (await api.figures()).removalEvents;
  const latest = now() + patience.events;
  while ((await missing()) > 0 && now() < latest) await sleep(pause);
  return { untold: await missing() };
}

/** Gives these clusters five voters again, and waits until their statuses say so. */
export async function restored(clusters: readonly number[]): Promise<void> {
  const scaling = { clusters, to: podsEach, every: 10 };
  await api.restore(scaling);
  await untilProven(scaling);
}

async function untilProven(scaling: Scaling): Promise<number> {
  for (const latest = now() + patience.report; now() < latest; await sleep(pause)) {
    const { at } = await api.proven(scaling);
    if (at !== null) return at;
  }
  throw new Error(`not all statuses tell of ${scaling.to} voters after ${patience.report / 1000} s`);
}

function sum(requests: Counts): number {
  return Object.values(requests).reduce((total, count) => total + count, 0);
}
