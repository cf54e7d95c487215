import { setTimeout as sleep } from 'node:timers/promises';

import type { Managed } from '../../../test/testbed/processes.ts';
import { now } from '../clock.ts';
import { api, send, ports, store } from '../control.ts';
import type { Counts, Scaling } from '../control.ts';
import { podsEach, removalDelay } from '../objects/numbering.ts';
import { watchLivez } from './livez.ts';
import { megabytes, cpuSeconds } from './process-figures.ts';

/** The measurements of one phase, by the names that report.ts uses. */
export type Figures = Readonly<Record<string, number>>;

/** Milliseconds. */
const timeouts = { start: 600_000, settling: 300_000, removals: 180_000, report: 90_000, events: 45_000 } as const;
const pause = 100;

/** Measures the time from the start until every RaftCluster is Ready. */
export async function untilAllReady(operator: Managed, clusters: number, startedAt: number): Promise<Figures> {
  const latest = now() + timeouts.start;
  while ((await api.figures()).ready < clusters) {
    if (operator.over) throw new Error(`the operator exited: ${operator.logTail()}`);
    if (now() > latest) throw new Error(`not all RaftClusters are ready after ${timeouts.start / 1000} s`);
    await sleep(pause);
  }
  return { start: (now() - startedAt) / 1000, startCpu: cpuSeconds(operator) };
}

/** Measures the time from a restart, with every status and budget in place, until every member has been polled again. */
export async function untilAllPolled(operator: Managed): Promise<Figures> {
  const startedAt = now();
  const since = Date.now();
  while ((await store.stalestPollAt()) < since) {
    if (operator.over) throw new Error(`the operator exited: ${operator.logTail()}`);
    if (now() > startedAt + timeouts.start)
      throw new Error(`not all members are polled after ${timeouts.start / 1000} s`);
    await sleep(pause);
  }
  return { restart: (now() - startedAt) / 1000, restartCpu: cpuSeconds(operator) };
}

/** Measures a period in which the operator only polls. */
export async function atRest(operator: Managed, seconds: number): Promise<Figures> {
  const before = { at: now(), cpu: cpuSeconds(operator), api: await api.figures(), store: await store.figures() };
  const memory: number[] = [];
  while (now() < before.at + seconds * 1000) {
    await sleep(Math.min(5000, seconds * 1000));
    memory.push(megabytes(operator, 'VmRSS'));
  }
  const minutes = (now() - before.at) / 60_000;
  const after = await store.figures();
  return {
    cpu: (cpuSeconds(operator) - before.cpu) / minutes,
    requests: (sum(after.requests) - sum(before.store.requests)) / minutes,
    apiRequests: (sum((await api.figures()).requests) - sum(before.api.requests)) / minutes,
    connections: (after.connections - before.store.connections) / minutes,
    pause: (await store.longestPause()) / 1000,
    memory: memory.toSorted((a, b) => a - b)[memory.length >> 1] ?? Number.NaN,
    peak: megabytes(operator, 'VmHWM'),
  };
}

/**
 * Waits until every member has had that many polls, so that all connections are open and all statuses are final. Probes
 * /livez meanwhile, because at rest the probes would cost more CPU than the polls.
 */
export async function untilSettled(livezPath: string, polls: number): Promise<Figures> {
  const slowest = watchLivez(livezPath);
  const latest = now() + timeouts.settling;
  while ((await store.fewestPolls()) < polls && now() < latest) await sleep(500);
  const livez = await slowest();
  if (now() >= latest) throw new Error(`some members were not polled ${polls} times in ${timeouts.settling / 1000} s`);
  // Otherwise the next poll of those members could fall on either side of the end of the measurement.
  await sleep(2000);
  return { livez, pause: (await store.longestPause()) / 1000 };
}

export async function scrape(livezPath: string): Promise<Figures> {
  const slowest = watchLivez(livezPath);
  const start = now();
  const { status } = await send(ports.metrics, '/metrics');
  const figures = { scrape: now() - start, livezScraped: await slowest() };
  if (status !== 200) throw new Error(`/metrics returned ${status}`);
  return figures;
}

/**
 * Scales these five-voter clusters down, `every` milliseconds apart, and waits until all removals are verified. `late`
 * has the milliseconds from the end of each removal delay to the request.
 */
export async function scaledDown(
  operator: Managed,
  scaling: Scaling,
): Promise<{ readonly late: readonly number[]; readonly figures: Figures }> {
  const { clusters, to, every } = scaling;
  const expected = clusters.length * (podsEach - to);
  const before = { cpu: cpuSeconds(operator), api: await api.figures(), store: await store.figures() };
  await store.removals();
  await api.scaleDown(scaling);
  const latest = now() + timeouts.removals + clusters.length * every;
  while ((await store.figures()).removed < before.store.removed + expected && now() < latest) await sleep(pause);
  const removals = await store.removals();
  const gone = await api.gone();
  const verifiedAt = await untilVerified(scaling);
  const after = { cpu: cpuSeconds(operator), api: await api.figures(), store: await store.figures() };
  const dueAt = (cluster: number): number => (gone[cluster] ?? Number.NaN) + removalDelay * 1000;
  const end = Math.max(...removals.map(({ doneAt }) => doneAt));
  const each = (amount: number): number => amount / Math.max(removals.length, 1);
  return {
    late: removals.map(({ cluster, queriedAt }) => queriedAt - dueAt(cluster)),
    figures: {
      missing: expected - removals.length,
      wrong: removals.filter(({ wasDead }) => !wasDead).length,
      overlaps: after.store.overlaps - before.store.overlaps,
      seconds: (end - Math.max(...clusters.map(dueAt))) / 1000,
      verified: (verifiedAt - Math.max(...clusters.map(dueAt))) / 1000,
      removals: removals.length,
      cpuEach: each((after.cpu - before.cpu) * 1000),
      requestsEach: each(sum(after.store.requests) - sum(before.store.requests)),
      writes: after.api.written - before.api.written,
      writesEach: each(after.api.written - before.api.written),
    },
  };
}

/** Counts the lost events. Each removal should produce two: one when it starts and one when it ends. */
export async function countLostEvents(removals: number): Promise<Figures> {
  const missing = async (): Promise<number> => 2 * removals - (await api.figures()).removalEvents;
  const latest = now() + timeouts.events;
  while ((await missing()) > 0 && now() < latest) await sleep(pause);
  return { lostEvents: await missing() };
}

/** Gives these clusters five voters again, and waits until their statuses say so. */
export async function restored(clusters: readonly number[]): Promise<void> {
  const scaling = { clusters, to: podsEach, every: 10 };
  await api.restore(scaling);
  await untilVerified(scaling);
}

async function untilVerified(scaling: Scaling): Promise<number> {
  for (const latest = now() + timeouts.report; now() < latest; await sleep(pause)) {
    const { at } = await api.verified(scaling);
    if (at !== null) return at;
  }
  const { example } = await api.verified(scaling);
  throw new Error(
    `not all statuses report ${scaling.to} voters after ${timeouts.report / 1000} s: ${JSON.stringify(example)}`,
  );
}

function sum(requests: Counts): number {
  return Object.values(requests).reduce((total, count) => total + count, 0);
}
