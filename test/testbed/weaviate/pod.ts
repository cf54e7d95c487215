/**
 * The container command of a Weaviate pod on the test bed: `node pod.ts WEAVIATE_FLAGS`. All pods share one network, so
 * it runs the real server on free ports, and a front on the port that the server would bind on every address.
 */
import { spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import type { EventEmitter } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { killedWithParent } from '../killed-with-parent.ts';
import { Front } from '../front/front.ts';
import { Server } from './server.ts';

/** Below the ephemeral port range. */
const ports = { first: 20_000, last: 32_000 } as const;

const { env } = process;
const address = env['POD_ADDRESS'] ?? '';
const dataPort = await claimPort();
const own = {
  CLUSTER_BIND_ADDR: address,
  CLUSTER_JOIN: addressesOf((env['CLUSTER_JOIN'] ?? '').replace(/\.$/, '')).join(','),
  CLUSTER_DATA_BIND_PORT: String(dataPort),
  GRPC_PORT: String(await claimPort()),
  // Keeps the leader from stepping down on a busy machine.
  RAFT_LEADER_LEASE_TIMEOUT: '1',
  RAFT_TIMEOUTS_MULTIPLIER: String(electionTimeoutOf(env['CLUSTER_HOSTNAME'] ?? '')),
};
const weaviate = spawn(...killedWithParent('weaviate', process.argv.slice(2)), {
  env: { ...env, ...own },
  stdio: 'inherit',
});
weaviate.once('exit', (code) => process.exit(code ?? 1));
process.on('SIGTERM', () => weaviate.kill('SIGTERM'));
const pair = `${env['CLUSTER_BASIC_AUTH_USERNAME'] ?? ''}:${env['CLUSTER_BASIC_AUTH_PASSWORD'] ?? ''}`;
const front = new Front(new Server(`http://${address}:${dataPort}`, pair), env['POD_REQUEST_LOG'] ?? '');
await front.listen(Number(env['CLUSTER_DATA_BIND_PORT']), address);

/**
 * A member's election timeout multiplier, usually 5. Weaviate has no leadership transfer, so this determines the
 * leader. After a full start, the member with the shortest timeout wins: the first. When two members lose their leader,
 * the one with the longest wins, because it grants no vote before its own timeout: the last of three.
 */
function electionTimeoutOf(pod: string): number {
  return [2, 4, 6][Number(pod.split('-').at(-1))] ?? 5;
}

/** The addresses of the pods behind this headless Service. Weaviate itself would query a real DNS server. */
function addressesOf(service: string): readonly string[] {
  const lines = readFileSync(env['POD_HOSTS'] ?? '', 'utf8').split('\n');
  const pods = lines.map((line) => line.split(/\s+/));
  return pods.flatMap(([ip = '', ...names]) => (names.some((name) => name.endsWith(`.${service}`)) ? [ip] : []));
}

/**
 * A TCP port that is free on every address. Weaviate binds it seconds later, so this process holds the same UDP port to
 * keep other pods from choosing it.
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
