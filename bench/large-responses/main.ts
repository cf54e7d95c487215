/**
 * Runs the bundle with the heap of the default memory limit against mocks that send very large or malformed responses.
 * Fails unless each status names the cause, a healthy RaftCluster stays Ready, and memory stays within the limit.
 *
 * node bench/large-responses/main.ts [part of a case's name]
 *
 * MESSAGES=1 prints the status messages of a case that passes, too.
 */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { freePorts } from '../../test/testbed/network.ts';
import { nodeFlags } from '../../test/testbed/node-flags.ts';
import { smallMalloc } from '../small-malloc.ts';
import { printTable } from '../table.ts';
import { startApiServer } from './api-server.ts';
import { cases } from './cases.ts';
import type { Case } from './cases.ts';
import { startStore, weaviate } from './stores.ts';
import type { Store } from './stores.ts';

/** MiB. Node.js gives half of it to the heap. */
const memoryLimit = 512;
/** Milliseconds. The removal delay, which is also the poll interval, and a margin. */
const [minDuration, maxDuration] = [12_000, 45_000];

const folder = mkdtempSync(join(tmpdir(), 'large-responses-'));
const selected = new RegExp(process.argv[2] ?? '');
let hasFailed = false;
for (const each of cases.filter(({ name }) => selected.test(name))) if (!(await run(each))) hasFailed = true;
rmSync(folder, { recursive: true });
process.exit(hasFailed ? 1 : 0);

async function run(each: Case): Promise<boolean> {
  const { name, mock, raftClusters, expected, mayDelayOthers = false, cpuShare } = each;
  const shared = mock();
  const stores: Store[] = [];
  for (let index = 1; index <= raftClusters; index++) stores.push(await startStore(`large-${index}`, index, shared));
  const healthy = weaviate();
  let polls = 0;
  const respond: typeof healthy.respond = (path, ordinal, response) => {
    if (path === '/nodes/statistics' && ordinal === 0) polls++;
    return healthy.respond(path, ordinal, response);
  };
  stores.push(await startStore('healthy', 0, { ...healthy, respond }));

  const started = performance.now();
  const elapsed = (): number => performance.now() - started;
  const reportedAt = new Map<string, number>();
  const readiness: boolean[] = [];
  const messages = new Set<string>();
  const api = await startApiServer(stores, (store, status) => {
    if (store === 'healthy' && !isReady(status)) messages.add(`healthy: ${messagesIn(status)}`);
    if (store === 'healthy') return void readiness.push(isReady(status));
    messages.add(messagesIn(status));
    if (expected.test(status) && !reportedAt.has(store)) reportedAt.set(store, elapsed());
  });
  const [healthPort = 0] = await freePorts('127.0.0.1', 1);
  const operator = startOperator(api.origin, healthPort);
  const throttling = cpuShare === undefined ? undefined : throttle(operator, cpuShare);
  const exited = once(operator, 'exit');
  const isRunning = (): boolean => operator.exitCode === null && operator.signalCode === null;
  const isDone = (): boolean => reportedAt.size === raftClusters && readiness.at(-1) === true && polls > 1;
  let [peak, ticks, slowestProbe] = [0, 0, 0];
  while (isRunning() && elapsed() < (isDone() ? minDuration : maxDuration)) {
    const status = readFileSync(`/proc/${operator.pid}/status`, 'utf8');
    peak = Math.max(peak, Number(/^VmHWM:\s+(\d+)/m.exec(status)?.[1] ?? 0) / 1024);
    const [user, system] = readFileSync(`/proc/${operator.pid}/stat`, 'utf8').split(' ').slice(13);
    ticks = Number(user) + Number(system);
    slowestProbe = Math.max(slowestProbe, await probe(healthPort));
    await sleep(100);
  }
  const hasPassed = isRunning() && isDone() && peak < memoryLimit && (mayDelayOthers || !readiness.includes(false));
  printTable(`${name}, ${raftClusters} RaftClusters: ${hasPassed ? 'passed' : 'FAILED'}`, [
    ['operator', isRunning() ? 'running' : `exited (${operator.signalCode ?? operator.exitCode})`],
    ['peak memory', `${Math.round(peak)} MiB`],
    ['CPU', `${ticks / 100} s in ${Math.round(elapsed() / 1000)} s`],
    ['slowest liveness probe', `${Math.round(slowestProbe)} ms`],
    ['reported', `${reportedAt.size}, ${(Math.max(0, ...reportedAt.values()) / 1000).toFixed(1)} s after the start`],
    ['healthy RaftCluster', `Ready: ${readiness.join(', ')}. Polled ${polls} times`],
  ]);
  if (!hasPassed || process.env['MESSAGES']) console.log([...messages].join('\n'));
  clearInterval(throttling);
  operator.kill('SIGKILL');
  await exited;
  for (const server of [api.server, ...stores.flatMap(({ servers }) => servers)]) server.close();
  return hasPassed;
}

/** Lets the process run for `share` of every 100 ms, as a CPU limit does. */
function throttle(operator: ChildProcess, share: number): NodeJS.Timeout {
  return setInterval(() => {
    operator.kill('SIGCONT');
    setTimeout(() => operator.kill('SIGSTOP'), 100 * share);
  }, 100);
}

/** Milliseconds until the operator responds. It refuses connections while it starts. */
async function probe(port: number): Promise<number> {
  const startedAt = performance.now();
  await fetch(`http://127.0.0.1:${port}/healthz`).then(
    (response) => response.text(),
    () => '',
  );
  return performance.now() - startedAt;
}

function messagesIn(status: string): string {
  return [...new Set(status.match(/(?<="message":")(?!Pod is desired)[^"]*/g))].slice(0, 2).join(' | ');
}

function isReady(status: string): boolean {
  const { conditions = [] } = JSON.parse(status) as { conditions?: { type: string; status: string }[] };
  return conditions.some((condition) => condition.type === 'Ready' && condition.status === 'True');
}

function startOperator(server: string, healthPort: number) {
  const kubeconfig = join(folder, 'kubeconfig');
  const connection = {
    'current-context': 'bench',
    contexts: [{ name: 'bench', context: { cluster: 'bench', user: 'bench' } }],
    clusters: [{ name: 'bench', cluster: { server } }],
    users: [{ name: 'bench', user: { token: 'none' } }],
  };
  writeFileSync(kubeconfig, JSON.stringify(connection));
  const node = [...nodeFlags, `--max-old-space-size=${memoryLimit / 2}`, process.env['BUNDLE'] ?? 'dist/operator.js'];
  const ports = [`--health-address=127.0.0.1:${healthPort}`, '--metrics-address=0', '--log-level=error'];
  const flags = [`--kubeconfig=${kubeconfig}`, '--leader-elect=false', `--memory-limit=${memoryLimit}Mi`, ...ports];
  return spawn(process.execPath, [...node, ...flags], { env: smallMalloc, stdio: 'inherit' });
}
