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
import type { RunResult } from '../run-isolated.ts';
import { defaultOpenSsl, phases, restSeconds } from '../settings.ts';
import { countChangedBudgets, podsLost, untilBudgetsOpen, untilGuardsActive, votersFailedSilently } from './guards.ts';
import { operatorNames, startOperator } from './operators.ts';
import {
  atRest,
  restored,
  scaledDown,
  scrape,
  untilAllPolled,
  untilAllReady,
  untilSettled,
  countLostEvents,
} from './phases.ts';
import type { Figures } from './phases.ts';
import { megabytes } from './process-figures.ts';

const [name, program = '', store = '', size = '', data = '', frames = '', guards = ''] = process.argv.slice(2);
const operatorName = operatorNames.find((operator) => operator === name);
if (operatorName === undefined) throw new Error(`OPERATOR must be one of ${operatorNames.join(', ')}`);
const clusters = Number(size);
const livezPath = operatorName === 'ours' ? '/livez' : '/healthz';

/** How many clusters are scaled down in sequence, and how many at once. */
const [single, mass] = [200, 1000];
/** The share of guarded clusters that lose a voter at once. */
const failingShare = 0.2;
/** Milliseconds that an operator has to exit. */
const stopGrace = 10_000;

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

async function measure(): Promise<RunResult> {
  // The namespace has only 127.0.0.0/8.
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  await serve('store', 'store/main.ts', ports.storeControl, [store, data]);
  await serve('API server', 'api-server/main.ts', ports.api, [store, size, data, frames, guards]);
  const { operator, figures: startup } = await startUp();
  const settles = phases.has('settle') || phases.has('rest');
  const settled = settles ? await untilSettled(livezPath, guards === 'on' ? 4 : 2) : {};
  const restingSince = now();
  const resting = phases.has('rest') ? { ...(await atRest(operator, restSeconds)), ...(await scrape(livezPath)) } : {};
  const before = { ...startup, ...settled, ...resting };
  // On an overloaded machine the later phases may never finish.
  console.error(`${operatorName} so far: ${JSON.stringify({ ...before, load: loadavg()[0] })}`);
  const { figures, late } = guards === 'on' ? await failVoters(restingSince) : await removeVoters(operator);
  const last = { highest: megabytes(operator, 'VmHWM'), load: loadavg()[1] ?? Number.NaN };
  return { figures: { ...figures, ...before, ...last }, late };
}

async function startUp(): Promise<{ readonly operator: Managed; readonly figures: Figures }> {
  const launch = (): Managed => startOperator(processes, operatorName ?? 'ours', program, folder);
  const first = launch();
  const figures = await untilStarted(first);
  if (!phases.has('restart')) return { operator: first, figures };
  await first.stop(stopGrace);
  const operator = launch();
  return { operator, figures: { ...figures, ...(await untilAllPolled(operator)) } };
}

async function untilStarted(operator: Managed): Promise<Figures> {
  const startedAt = now();
  const ready = await untilAllReady(operator, clusters, startedAt);
  if (guards !== 'on') return ready;
  await untilBudgetsOpen(firstClusters(clusters));
  const guarded = (now() - startedAt) / 1000;
  if (operatorName === 'ours') await untilGuardsActive(firstClusters(clusters));
  return { ...ready, guarded };
}

/** Some clusters are scaled down one after another and restored, and then many at once. */
async function removeVoters(operator: Managed): Promise<RunResult> {
  const few = firstClusters(Math.min(single, clusters));
  const inTurn = phases.has('removals') ? await scaledDown(operator, { clusters: few, to: 4, every: 125 }) : undefined;
  if (inTurn) await restored(few);
  const many = { clusters: firstClusters(Math.min(mass, clusters)), to: 3, every: 1 };
  const atOnce = phases.has('mass-removal') ? await scaledDown(operator, many) : undefined;
  const results = [inTurn, atOnce].filter((result) => result !== undefined);
  if (results.length === 0) return { figures: {}, late: [] };
  const delays = results.flatMap(({ late }) => late);
  const events = operatorName === 'ours' ? await countLostEvents(delays.length) : {};
  const early = delays.filter((milliseconds) => milliseconds < 0).length;
  const wrong = results.reduce((sum, { figures }) => sum + (figures['wrong'] ?? 0), 0);
  return { figures: { ...atOnce?.figures, ...events, early, wrong }, late: inTurn?.late ?? [] };
}

/** One group of clusters loses a pod, and then another loses a voter silently. */
async function failVoters(restingSince: number): Promise<RunResult> {
  const all = firstClusters(clusters);
  const count = Math.ceil(clusters * failingShare);
  const lost = phases.has('lost-pods') ? await podsLost(all.slice(0, count)) : {};
  const silent = phases.has('silent-failures') ? await votersFailedSilently(all.slice(count, 2 * count)) : {};
  const flapped = await countChangedBudgets(all.slice(2 * count), restingSince);
  return { figures: { ...lost, ...silent, flapped }, late: [] };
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
