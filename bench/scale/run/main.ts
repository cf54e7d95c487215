/**
 * Measures one operator with its own fake servers in its own network namespace. The last line of output is JSON.
 *
 * unshare --map-root-user --net node bench/scale/run/main.ts OPERATOR PROGRAM STORE CLUSTERS DATA FRAMES GUARDS
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { Lifetime } from '../../../test/testbed/lifetime.ts';
import { Processes } from '../../../test/testbed/processes.ts';
import type { Managed } from '../../../test/testbed/processes.ts';
import { now } from '../clock.ts';
import { send, ports } from '../control.ts';
import { defaultOpenSsl, isRestOnly, restSeconds } from '../settings.ts';
import { countChangedBudgets, podsLost, untilBudgetsOpen, untilGuardsActive, votersFailedSilently } from './guards.ts';
import { operatorNames, startOperator } from './operators.ts';
import { atRest, restored, scaledDown, scrape, untilAllReady, untilSettled, countLostEvents } from './phases.ts';
import type { Figures } from './phases.ts';

const [name, program = '', store = '', size = '', data = '', frames = '', guards = ''] = process.argv.slice(2);
const operatorName = operatorNames.find((operator) => operator === name);
if (operatorName === undefined) throw new Error(`OPERATOR must be one of ${operatorNames.join(', ')}`);
const clusters = Number(size);
const livezPath = operatorName === 'ours' ? '/livez' : '/healthz';

/** How many clusters are scaled down in sequence, and how many at once. */
const [single, mass] = [200, 1000];
/** The share of guarded clusters that lose a voter at once. */
const failingShare = 0.2;

const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-run-'));
const processes = new Processes();
const clear = (): void => {
  processes.killAll();
  rmSync(folder, { recursive: true, force: true });
};
const lifetime = new Lifetime(async () => clear(), clear);
try {
  console.log(JSON.stringify(await measure()));
} catch (error) {
  for (const running of processes.running) console.error(`${running.name}: ${running.logTail()}`);
  throw error;
} finally {
  await lifetime.end();
}

async function measure(): Promise<{ readonly figures: Figures; readonly late: readonly number[] }> {
  // The namespace has only 127.0.0.0/8.
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  await serve('store', 'store/main.ts', ports.storeControl, [store, data]);
  await serve('API server', 'api-server/main.ts', ports.api, [store, size, data, frames, guards]);
  const operator = startOperator(processes, operatorName ?? 'ours', program, folder);
  const startup = await untilAllReady(operator, clusters, now());
  if (guards === 'on') await untilBudgetsOpen(firstClusters(clusters));
  if (guards === 'on' && operatorName === 'ours') await untilGuardsActive(firstClusters(clusters));
  const liveness = await untilSettled(livezPath, guards === 'on' ? 4 : 2);
  const restingSince = now();
  const resting = await atRest(operator, restSeconds);
  // On an overloaded machine the later phases may never finish.
  console.error(`${operatorName} at rest: ${JSON.stringify({ ...startup, ...resting, load: loadavg()[0] })}`);
  const scraped = await scrape(livezPath);
  if (isRestOnly || guards === 'on') {
    const failures = isRestOnly ? {} : await failVoters(operator, restingSince);
    const load = loadavg()[1] ?? Number.NaN;
    return { figures: { ...startup, ...resting, ...liveness, ...scraped, ...failures, load }, late: [] };
  }
  const sequential = firstClusters(Math.min(single, clusters));
  const { late, figures } = await scaledDown(operator, { clusters: sequential, to: 4, every: 125 });
  await restored(sequential);
  const all = firstClusters(Math.min(mass, clusters));
  const atOnce = await scaledDown(operator, { clusters: all, to: 3, every: 1 });
  const events = operatorName === 'ours' ? await countLostEvents(late.length + atOnce.late.length) : {};
  const early = [...late, ...atOnce.late].filter((milliseconds) => milliseconds < 0).length;
  const wrong = (figures['wrong'] ?? 0) + (atOnce.figures['wrong'] ?? 0);
  return {
    figures: {
      ...atOnce.figures,
      ...startup,
      ...resting,
      ...liveness,
      ...scraped,
      ...events,
      early,
      wrong,
      load: loadavg()[1] ?? Number.NaN,
    },
    late,
  };
}

/** One group of clusters loses a pod, and then another loses a voter silently. */
async function failVoters(operator: Managed, restingSince: number): Promise<Figures> {
  const all = firstClusters(clusters);
  const count = Math.ceil(clusters * failingShare);
  const lost = await podsLost(operator, all.slice(0, count));
  const silent = await votersFailedSilently(all.slice(count, 2 * count));
  const flapped = await countChangedBudgets(all.slice(2 * count), restingSince);
  return { ...lost, ...silent, flapped };
}

function firstClusters(length: number): readonly number[] {
  return Array.from({ length }, (_, index) => index);
}

/** Starts one of the fake servers; resolves when it listens. */
async function serve(what: string, file: string, port: number, args: readonly string[]): Promise<void> {
  const server = processes.start({
    name: what,
    file: process.execPath,
    args: ['--max-old-space-size=8000', join(import.meta.dirname, '..', file), ...args],
    env: { ...process.env, ...defaultOpenSsl },
    log: join(folder, `${what}.log`),
  });
  while ((await send(port, '/control/figures')).status !== 200) {
    if (server.over) throw new Error(`the fake ${what} exited: ${server.logTail()}`);
    await sleep(50);
  }
}
