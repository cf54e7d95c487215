import { expect } from '@jest/globals';
import { readFileSync } from 'node:fs';

import { waitUntil, within } from '../../../testbed/wait-until.ts';
import type { SceneOperator } from './operator-process.ts';
import type { Scene } from '../scene.ts';

/** Everything that an operator serves over HTTP: probes, metrics, the status page and the pages that it links to. */
export async function httpOutputs({ lines }: Pick<SceneOperator, 'lines'>): Promise<readonly string[]> {
  const started: Readonly<Record<string, unknown>> = lines.find(({ msg }) => msg === 'Started') ?? {};
  const { healthPort, metricsPort, uiPort } = started;
  const get = async (port: unknown, path: string) => {
    const response = await fetch(`http://127.0.0.1:${String(port)}${path}`, { signal: AbortSignal.timeout(5_000) });
    return `${JSON.stringify([...response.headers])}\n${await response.text()}`;
  };
  const index = await get(uiPort, '/');
  const links = [...index.matchAll(/href="(?<path>\/[^"]*)"/g)].flatMap(({ groups }) => groups?.['path'] ?? []);
  expect(links).not.toEqual([]);
  const pages = await Promise.all([...new Set(links)].map(async (path) => get(uiPort, path)));
  const others = await Promise.all([
    get(healthPort, '/livez'),
    get(healthPort, '/readyz'),
    get(metricsPort, '/metrics'),
  ]);
  return [index, ...pages, ...others];
}

/**
 * The output of three more operator runs: `--check`, a crash while running, and a kubeconfig with `secret` in its
 * server URL.
 */
export async function processOutputs({ suite, namespace }: Scene, secret: string): Promise<readonly string[]> {
  const { run, processes } = suite.bed;
  const start = (name: string, args: readonly string[], env: Readonly<Record<string, string>> = {}) =>
    processes.start({
      name,
      file: process.execPath,
      args: [suite.bundle, '--namespace', namespace, ...args],
      env: { PATH: process.env['PATH'] ?? '', ...env },
      log: run.file(`${namespace}-${name}.log`),
    });
  const own = ['--kubeconfig', suite.kubeconfig];
  const check = start('check', [...own, '--check']);
  const addresses = ['--health-address', '127.0.0.1:0', '--metrics-address', '0', '--leader-elect', 'false'];
  const plant = "--import=data:text/javascript,process.once('SIGUSR2',()=>{throw(new(Error)('planted'))})";
  const crashing = start('crashing', [...own, ...addresses, '--log-level', 'debug'], { NODE_OPTIONS: plant });
  const hasLogged = (text: string) => () => readFileSync(crashing.log, 'utf8').includes(text);
  await waitUntil('the caches of the operator that will crash', { timeout: 60_000 }, hasLogged('Caches are complete'));
  crashing.signal('SIGUSR2');
  const config = JSON.stringify({
    clusters: [{ name: 'c', cluster: { server: `https://admin:${encodeURIComponent(secret)}@127.0.0.1` } }],
    users: [],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'x',
  });
  const misconfigured = start('misled', ['--kubeconfig', run.file(`${namespace}-misled.kubeconfig`, config)]);
  const all = [check, crashing, misconfigured];
  await Promise.all(all.map(({ exited }) => within(60_000, 'the operator run', exited)));
  expect(readFileSync(crashing.log, 'utf8')).toContain('Error: planted');
  return all.map(({ log }) => readFileSync(log, 'utf8'));
}
