/**
 * Provokes each failure on real servers, and checks the cause that the plugin finds in their logs. `--write` replaces the
 * recordings. Needs user namespaces. Installs `ip` and `iptables` if they are missing.
 *
 *   node test/stores/logs/recorder/main.ts [--only='etcd-3.7|vault'] [--write]
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { parseArgs } from 'node:util';

import { debianProgram } from '../../../cluster/build/debian.ts';
import { stores } from '../../../e2e/stores.ts';
import { killedWithParent } from '../../../testbed/killed-with-parent.ts';
import { expectedCause } from '../expected.ts';
import { causeOf, writeRecordings } from '../recordings.ts';
import type { Recording } from '../recordings.ts';
import { cases } from './cases.ts';
import type { Recorder } from './cases.ts';
import { Cluster } from './cluster.ts';
import type { Site } from './cluster.ts';
import { etcd } from './etcd.ts';
import { keep } from './keep.ts';
import { nats } from './nats.ts';
import { SECRET } from './server.ts';
import { vault } from './vault.ts';
import { weaviate } from './weaviate.ts';

const servers = { etcd, nats, vault, weaviate };
/** Each runs a dozen processes. With more of them on two cores, elections time out. */
const SERVERS_AT_ONCE = 3;
const { values: flags } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    write: { type: 'boolean', default: false },
    inside: { type: 'string' },
  },
});

interface Job {
  readonly folder: string;
  readonly builds: readonly { store: keyof typeof servers; version: string; binary: string }[];
}

process.exitCode = flags.inside === undefined ? await isolate() : await record(JSON.parse(flags.inside) as Job);

/** Builds the servers, and runs again in namespaces where mounts and packet filters affect nothing else. */
async function isolate(): Promise<number> {
  const tools = [
    await debianProgram('iproute2', 'ip', console.log),
    await debianProgram('iptables', 'iptables', console.log),
  ];
  // They are in /usr/sbin, which only root has on its PATH.
  const env = { ...process.env, PATH: [process.env['PATH'], ...tools.map(dirname)].join(delimiter) };
  const builds: Job['builds'][number][] = [];
  for (const store of ['weaviate', 'vault', 'nats', 'etcd'] as const) {
    const { server, versions } = stores[store];
    for (const version of versions.filter((each) => new RegExp(flags.only).test(`${store}-${each}`)))
      if (server !== 'emulated') builds.push({ store, version, binary: await server.executable(version, console.log) });
  }
  const folder = mkdtempSync(join(tmpdir(), 'logs-'));
  const again = [process.execPath, ...process.argv.slice(1), `--inside=${JSON.stringify({ folder, builds })}`];
  const command = killedWithParent('unshare', ['--map-root-user', '--mount', '--net', ...again]);
  // The child gets the signal too, and its folder is removed once it has exited.
  process.on('SIGINT', () => undefined);
  const { status } = spawnSync(...command, { stdio: 'inherit', env });
  rmSync(folder, { recursive: true, maxRetries: 5 });
  return status ?? 1;
}

async function record({ folder, builds }: Job): Promise<number> {
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  for (const [name, content] of Object.entries({ hosts: '', 'resolv.conf': '', 'nsswitch.conf': 'hosts: files\n' })) {
    writeFileSync(join(folder, name), content);
    execFileSync('mount', ['--bind', join(folder, name), join('/etc', name)]);
  }
  const waiting = builds.values();
  const outcomes: { readonly hasFailed: boolean }[] = [];
  const work = async () => {
    for (const { store, version, binary } of waiting) {
      const site = { folder, server: servers[store], binary };
      const own = await Promise.all(cases.map(async (run) => withRetry(run, site, `${store}-${version}`)));
      if (flags.write) writeRecordings(own.flatMap(({ recordings }) => recordings));
      outcomes.push(...own);
    }
  };
  await Promise.all(Array.from({ length: SERVERS_AT_ONCE }, work));
  const failed = outcomes.filter(({ hasFailed }) => hasFailed).length;
  console.log(`${outcomes.length - failed} passed, ${failed} failed`);
  return failed === 0 && outcomes.length > 0 ? 0 : 1;
}

type Case = (typeof cases)[number];

/** A real server can lose a race, so that the failure is not provoked. A wrong pattern fails twice. */
async function withRetry(run: Case, site: Site, title: string) {
  const first = await runCase(run, site, title);
  return first.hasFailed ? runCase(run, site, title) : first;
}

async function runCase(run: Case, site: Site, title: string) {
  const clusters: Cluster[] = [];
  const outcome = { recordings: [] as Recording[], hasFailed: false };
  const fail = (...details: readonly unknown[]) => {
    outcome.hasFailed = true;
    console.log(`✗ ${title}`, ...details);
  };
  const recorder: Recorder = {
    server: site.server,
    cluster: (original) => {
      const cluster = new Cluster(site, original);
      clusters.push(cluster);
      return cluster;
    },
    keep: async (name, ...rest) => {
      const recording = await keep(title, name, ...rest);
      const [found, expected] = [causeOf(recording), expectedCause(title, name)];
      outcome.recordings.push(recording);
      if (found?.cause !== expected || found?.quotation.includes(SECRET))
        fail(`${name}: expected ${expected}, but found`, found, `\n${recording.log.slice(-1500)}`);
    },
  };
  await run(recorder).catch((error: unknown) => fail(run.name, error));
  await Promise.all(clusters.map(async (cluster) => cluster.kill()));
  return outcome;
}
