/**
 * What the container of a Weaviate pod runs on the test bed, where all pods share one network: the real server, and a front
 * on the port that the server would take on every address. `node pod.ts FLAGS OF WEAVIATE`.
 */
import { spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import type { EventEmitter } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { dyingWithUs } from '../dying-with-us.ts';
import { Front } from '../front/front.ts';
import { Server } from './server.ts';

/** Below the ports that connections take. */
const ports = { first: 20_000, last: 32_000 } as const;

const { env } = process;
const address = env['POD_ADDRESS'] ?? '';
const dataPort = await claimPort();
const own = {
  CLUSTER_BIND_ADDR: address,
  CLUSTER_JOIN: addressesOf(env['CLUSTER_JOIN'] ?? '').join(','),
  CLUSTER_DATA_BIND_PORT: String(dataPort),
  GRPC_PORT: String(await claimPort()),
  // A leader on a busy machine keeps its office.
  RAFT_LEADER_LEASE_TIMEOUT: '1',
  RAFT_TIMEOUTS_MULTIPLIER: String(patienceOf(env['CLUSTER_HOSTNAME'] ?? '')),
};
const weaviate = spawn(...dyingWithUs('weaviate', process.argv.slice(2)), {
  env: { ...env, ...own },
  stdio: 'inherit',
});
weaviate.once('exit', (code) => process.exit(code ?? 1));
process.on('SIGTERM', () => weaviate.kill('SIGTERM'));
const pair = `${env['CLUSTER_BASIC_AUTH_USERNAME'] ?? ''}:${env['CLUSTER_BASIC_AUTH_PASSWORD'] ?? ''}`;
const front = new Front(new Server(`http://${address}:${dataPort}`, pair), env['POD_REQUEST_LOG'] ?? '');
await front.listen(Number(env['CLUSTER_DATA_BIND_PORT']), address);

/**
 * How long a member waits for a leader; usually 5. Weaviate names no successor, so this says who leads. After a start
 * of all it is who waits the shortest: the first. Of two that lost theirs it is who waits the longest, for the other
 * grants no vote before it has missed the leader itself: of three, the last.
 */
function patienceOf(pod: string): number {
  return [2, 4, 6][Number(pod.split('-').at(-1))] ?? 5;
}

/** Of every pod behind this headless Service, as the cluster's DNS has them: Weaviate would ask a real one. */
function addressesOf(service: string): readonly string[] {
  const lines = readFileSync(env['POD_HOSTS'] ?? '', 'utf8').split('\n');
  const pods = lines.map((line) => line.split(/\s+/));
  return pods.flatMap(([ip = '', ...names]) => (names.some((name) => name.endsWith(`.${service}`)) ? [ip] : []));
}

/**
 * One that nobody has on any address. Weaviate takes it seconds later: until this process ends, its twin of UDP keeps it from
 * other pods.
 */
async function claimPort(): Promise<number> {
  for (;;) {
    const port = ports.first + Math.floor(Math.random() * (ports.last - ports.first));
    const claim = createSocket('udp4').unref();
    const isClaimed = await succeeds(claim, (done) => claim.bind({ port, exclusive: true }, done));
    const probe = createServer();
    if (isClaimed && (await succeeds(probe, (done) => probe.listen(port, done)))) {
      await new Promise((resolve) => probe.close(resolve));
      return port;
    }
    if (isClaimed) claim.close();
  }
}

function succeeds(socket: EventEmitter, begin: (done: () => void) => void): Promise<boolean> {
  return new Promise((resolve) => {
    socket.once('error', () => resolve(false));
    begin(() => resolve(true));
  });
}
