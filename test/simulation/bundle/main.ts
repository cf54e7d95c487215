/**
 * Runs the bundled operator as a process through the README's scale-down. It reaches the simulation's API server and Arc
 * nodes over real sockets, in real time, so the default removal delay makes this take over a minute.
 */
import assert from 'node:assert/strict';
import { parse } from 'yaml';

import { blocksOf } from '../../documents/pages.ts';
import { examplesOf } from '../../documents/transcript.ts';
import { HttpServer } from '../../ports/http-server.ts';
import { selfSigned } from '../../ports/self-signed.ts';
import { operatorBundle } from '../../testbed/build/operator-bundle.ts';
import { kubeconfig } from '../../testbed/kubeconfig.ts';
import { Lifetime } from '../../testbed/lifetime.ts';
import { nodeFlags } from '../../testbed/node-flags.ts';
import { Managed } from '../../testbed/processes.ts';
import { RunFolder } from '../../testbed/run-folder.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { adminToken } from '../arc/arc-cluster.ts';
import { Store } from '../scenarios/store.ts';
import { cluster, namespace, World } from '../world/world.ts';
import { serve } from './serve.ts';

const README = 'README.md';

const bundle = await operatorBundle();
const world = await fiveNodes();
const certificate = selfSigned();
const [apiServer, pods] = [await HttpServer.start(certificate), await HttpServer.start()];
serve(apiServer, () => world.kubernetes.server);
serve(pods, (authority) => world.network.hostAt(`http://${authority}`));
const realTimeOffset = world.now - performance.now();

const run = new RunFolder();
const operator = startOperator();
const lifetime = new Lifetime(async () => cleanUp(), cleanUp);
try {
  applyReadme();
  await until('five live voters', () => world.status.liveVoters === 5 && isTrue('Ready'));
  await scaleDown();
  assertAsShown();
  operator.signal('SIGTERM');
  await until('the operator to exit', () => operator.over);
  assert.deepEqual(await operator.exited, { code: 0, signal: null });
  assert.ok(!operator.logTail(Infinity).includes(adminToken), 'the log does not contain the token');
  console.log('the bundled operator does what the README shows');
} catch (error) {
  console.error(`${JSON.stringify(world.status)}\n${operator.logTail()}`);
  throw error;
} finally {
  await Promise.all([lifetime.end(), apiServer.stop(), pods.stop()]);
}

async function fiveNodes(): Promise<World> {
  const created = new World({ seed: 1, sets: [{ name: 'arc', replicas: 5 }] });
  // No request can leave this machine, even if one-address.ts misses it.
  created.kubernetes.kubelets.addresses.prefix = '127.244';
  await created.formed();
  assert.ok(created.kubernetes.objects.list('pods').every(({ status }) => status.podIP?.startsWith('127.')));
  const store = new Store(created);
  await store.leadBy('arc-0');
  store.ungraceful();
  return created;
}

function startOperator(): Managed {
  const access = { server: apiServer.origin, ca: certificate.cert, token: 'operator' };
  const flags = ['--health-address=127.0.0.1:0', '--metrics-address=127.0.0.1:0'];
  return new Managed({
    name: 'operator',
    file: process.execPath,
    args: [...nodeFlags, `--import=${import.meta.resolve('./one-address.ts')}`, bundle, ...flags],
    env: { KUBECONFIG: run.file('kubeconfig', kubeconfig(access)), PODS_PORT: new URL(pods.origin).port },
    log: run.file('operator.log'),
  });
}

function applyReadme(): void {
  const command = blocksOf(README).find(({ section }) => section === 'Run')?.text ?? '';
  const { spec } = parse(/<<END\n(.*)\nEND/s.exec(command)?.[1] ?? '') as { readonly spec: object };
  const { users } = world.kubernetes;
  users.setSecret({ namespace, name: 'arc-bootstrap-token' }, { 'bootstrap-token': adminToken });
  users.createCluster(cluster, spec);
}

async function scaleDown(): Promise<void> {
  world.kubernetes.users.scale(world.set('arc'), 3);
  await until('two dead voters', () => world.status.liveVoters === 3 && !isTrue('MembersInSync'));
  assert.partialDeepStrictEqual(world.status, { voters: 5, faultTolerance: 0 });
  await until('both removals', () => world.status.voters === 3 && isTrue('MembersInSync') && isTrue('ScaleDownSafe'));
  assert.deepEqual(world.store.committed.map(({ id }) => id).toSorted(), ['arc-0', 'arc-1', 'arc-2']);
}

/** The leader received the README's requests, and the status has its conditions. */
function assertAsShown(): void {
  const shown = blocksOf(README).find(({ language }) => language === 'http')?.text ?? '';
  const sent = pods.received.filter(({ method }) => method !== 'GET').map(({ method, url }) => `${method} ${url}`);
  assert.deepEqual(sent.toSorted(), shown.trim().split('\n').toSorted());
  assert.deepEqual(
    world.store.removals.map(({ node }) => node),
    ['arc-0', 'arc-0'],
  );
  const conditions = world.status.conditions?.map(({ type, status, message }) => `${type}=${status}: ${message}`);
  const example = examplesOf(README).find(({ command }) => command.includes('.status.conditions'));
  assert.deepEqual(conditions, example?.shown.trim().split('\n'));
  assert.deepEqual(world.kubernetes.objects.defects, []);
}

function isTrue(condition: string): boolean {
  return world.status.conditions?.find(({ type }) => type === condition)?.status === 'True';
}

/** Keeps virtual time level with real time until the condition holds. */
async function until(what: string, holds: () => boolean): Promise<void> {
  await waitUntil(what, { timeout: 120_000, interval: 20 }, async () => {
    await world.timeline.run(performance.now() + realTimeOffset);
    return holds() || operator.over;
  });
  assert.ok(holds(), `the operator exited before ${what}`);
}

function cleanUp(): void {
  operator.signal('SIGKILL');
  run.remove();
}
