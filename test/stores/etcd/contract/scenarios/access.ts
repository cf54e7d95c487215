import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { TLSSocket } from 'node:tls';
import { Sessions } from '../../../../../src/controller/admin/sessions.ts';
import { createHttpClient } from '../../../../../src/http/client.ts';
import { createClock } from '../../../../../src/ports/clock.ts';
import type { TlsOptions } from '../../../../../src/ports/http.ts';
import type { LoginSession } from '../../../../../src/stores/common/driver.ts';
import { type Certificate, type CertificateOptions, certificate, selfSigned } from '../../../../ports/self-signed.ts';
import { waitUntil } from '../../../../testbed/wait-until.ts';
import { advised } from '../../../advised.ts';
import { Cluster } from '../cluster.ts';
import type { Environment } from '../environment.ts';
import { driver, waitOptions, type Server } from '../server.ts';
import type { Scenarios } from '../scenario.ts';

const password = 'canary-password';
const rootCa = selfSigned({ commonName: 'authority' });
const both = ['serverAuth', 'clientAuth'] as const;

function sessionsOf(username = 'root', given = password): (server: Server) => { readonly session: LoginSession } {
  const sessions = new Sessions(createClock(), { username, password: given });
  return ({ name }) => ({ session: sessions.of({ name, uid: name }) });
}

/** Enables authentication, with the users `root` and `reader`, which has no role. */
async function enableAuth(server: Server): Promise<void> {
  const steps: readonly [string, object][] = [
    ['user/add', { name: 'root', password }],
    ['user/add', { name: 'reader', password }],
    ['role/add', { name: 'root' }],
    ['user/grant', { user: 'root', role: 'root' }],
    ['enable', {}],
  ];
  for (const [path, body] of steps) assert.equal((await server.call(`/v3/auth/${path}`, body)).status, 200, path);
}

/** One member that requires client certificates. `options` configures its own certificate. */
async function secured(
  environment: Environment,
  options: CertificateOptions,
  client?: CertificateOptions,
): Promise<Server> {
  const files = (name: string, address: string): Certificate => {
    const own = certificate({ commonName: name, address, issuer: rootCa, ...options });
    environment.run.file(`${address}.crt`, own.cert);
    environment.run.file(`${address}.key`, own.key);
    environment.run.file('ca.crt', rootCa.cert);
    return own;
  };
  const { cert, key } = certificate({ commonName: '', issuer: rootCa, usages: ['clientAuth'], ...client });
  const tls: TlsOptions = { ca: rootCa.cert, cert, key };
  const cluster = await Cluster.start(environment, 1, {
    access: { scheme: 'https', port: 2379, tls },
    flags: ({ name, address }) => {
      files(name, address);
      const at = (file: string): string => environment.run.file(file);
      return [
        `--cert-file=${at(`${address}.crt`)}`,
        `--key-file=${at(`${address}.key`)}`,
        `--trusted-ca-file=${at('ca.crt')}`,
        '--client-cert-auth',
      ];
    },
  });
  return cluster.at(0);
}

async function failureOf(server: Server, more = {}): Promise<{ readonly failure: string; readonly message: string }> {
  return waitUntil('a response', waitOptions, async () => {
    const result = await server.read(more);
    return result.kind === 'failed' && result.failure !== 'unreachable' && advised(result);
  });
}

/** Authentication and TLS, and the messages for misconfigured clients. */
export const access: Scenarios = {
  'users: root reads and removes, and errors for other users name the missing permission': async (environment) => {
    const cluster = await Cluster.healthy(environment, 3);
    const leader = cluster.at(0);
    const id = await cluster.idOf(cluster.at(2));
    await enableAuth(leader);
    const root = sessionsOf();
    for (const server of cluster.servers) assert.equal((await server.view(root(server))).confirmed, true);
    assert.deepEqual(await driver.mayRemove(leader.node(root(leader))), { kind: 'allowed' });
    assert.deepEqual(await driver.mayRemove(leader.node(sessionsOf('reader')(leader))), { kind: 'forbidden' });
    assert.match((await failureOf(leader)).message, /Set spec\.admin\.passwordSecretRef/);
    const wrong = await failureOf(leader, sessionsOf('root', 'wrong')(leader));
    assert.deepEqual([wrong.failure, wrong.message.includes('wrong')], ['unauthorized', false]);
    await cluster.at(2).kill();
    assert.deepEqual(await cluster.remove(id, leader, root(leader)), { kind: 'removed' });
  },

  'users: reads continue after a restart invalidates the token, and without quorum': async (environment) => {
    const cluster = await Cluster.healthy(environment, 3);
    await enableAuth(cluster.at(0));
    const root = sessionsOf();
    for (const server of cluster.servers) await server.view(root(server));
    await cluster.at(1).kill();
    cluster.at(1).start();
    await waitUntil('a view after the restart', waitOptions, async () => {
      const result = await cluster.at(1).read(root(cluster.at(1)));
      return result.kind === 'view' && result.view.confirmed;
    });
    await Promise.all([cluster.at(1).kill(), cluster.at(2).kill()]);
    const alone = await cluster
      .at(0)
      .viewThat('knows no leader', ({ leaderId }) => leaderId === null, root(cluster.at(0)));
    assert.equal(alone.configuration.length, 3);
  },

  'users: JWTs, as in Bitnami’s chart, work and are replaced when they expire': async (environment) => {
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const key = environment.run.file('jwt.pem', privateKey.export({ type: 'pkcs1', format: 'pem' }).toString());
    const flags = () => [`--auth-token=jwt,priv-key=${key},sign-method=RS256,ttl=2s`];
    const cluster = await Cluster.healthy(environment, 3, { flags });
    const leader = cluster.at(0);
    const id = await cluster.idOf(cluster.at(2));
    await enableAuth(leader);
    const root = sessionsOf();
    const first = await Promise.all(
      cluster.servers.map(async (server) => {
        assert.equal((await server.view(root(server))).confirmed, true);
        return root(server).session.token ?? '';
      }),
    );
    // A JWT has three parts, and the first is JSON.
    for (const token of first) assert.match(token, /^eyJ[\w-]+\.[\w-]+\.[\w-]+$/);
    await waitUntil('the first token to expire', waitOptions, async () => {
      assert.equal((await leader.view(root(leader))).confirmed, true);
      return root(leader).session.token !== first[0];
    });
    await cluster.at(2).kill();
    assert.deepEqual(await cluster.remove(id, leader, root(leader)), { kind: 'removed' });
  },

  'certificates: reads and removals need a client certificate from the member’s CA': async (environment) => {
    const server = await secured(environment, { usages: both });
    const view = await server.viewThat('is confirmed', ({ confirmed }) => confirmed);
    assert.equal(view.name, 'etcd-0');
    assert.deepEqual(await driver.mayRemove(server.node()), { kind: 'allowed' });
    const result = await driver.read(server.node({}, { ca: rootCa.cert }));
    assert.deepEqual([result.kind, 'failure' in result && result.failure], ['failed', 'tls']);
  },

  'certificates: each wrong TLS setting is reported with the one field to set': async (environment) => {
    const server = await secured(environment, { usages: both });
    await server.viewThat('is confirmed', ({ confirmed }) => confirmed);
    const ca = rootCa.cert;
    const { cert, key } = selfSigned();
    const mistakes = [
      ['scheme', server.node({ origin: `http://${server.address}:2379` })],
      ['caSecretRef', server.node({}, {})],
      ['serverName', server.node({}, { ca, serverName: 'other.test' })],
      ['clientCertificateSecretRef', server.node({}, { ca })],
      ['clientCertificateSecretRef', server.node({}, { ca, cert, key })],
    ] as const;
    for (const [field, node] of mistakes) {
      const result = await driver.read(node);
      const message = result.kind === 'failed' ? advised(result).message : result.kind;
      assert.deepEqual(message.match(/spec\.admin\.\w+/g), [`spec.admin.${field}`], message);
    }
  },

  'certificates: polls share one connection, and the next one resumes its session': async (environment) => {
    const server = await secured(environment, { usages: both });
    await server.viewThat('is confirmed', ({ confirmed }) => confirmed);
    const { cert, key } = certificate({ commonName: '', issuer: rootCa, usages: ['clientAuth'] });
    const tls = { ca: rootCa.cert, cert, key };
    const http = createHttpClient({ connections: 1, connectTimeout: 10_000, forPolls: true, tls });
    const sockets: TLSSocket[] = [];
    const collect = (event: unknown): void => void sockets.push((event as { socket: TLSSocket }).socket);
    subscribe('undici:client:connected', collect);
    try {
      for (let poll = 0; poll < 3; poll++) await server.view({ http });
      const own = (): TLSSocket[] => sockets.filter(({ remoteAddress }) => remoteAddress === server.address);
      assert.deepEqual(
        own().map((socket) => socket.isSessionReused()),
        [false],
      );
      own()[0]?.destroy();
      sockets.length = 0;
      await server.view({ http });
      assert.deepEqual(
        own().map((socket) => socket.isSessionReused()),
        [true],
      );
    } finally {
      unsubscribe('undici:client:connected', collect);
      await http.close();
    }
  },

  'certificates: a server certificate without the clientAuth usage is reported': async (environment) => {
    const server = await secured(environment, { usages: ['serverAuth'] });
    const { failure, message } = await failureOf(server);
    assert.deepEqual([failure, /the clientAuth usage/.test(message)], ['tls', true], message);
  },

  'certificates: with users, a common name in the client certificate is reported': async (environment) => {
    const server = await secured(environment, { usages: both }, { commonName: 'operator' });
    await server.viewThat('is confirmed', ({ confirmed }) => confirmed);
    await enableAuth(server);
    const { failure, message } = await failureOf(server, sessionsOf()(server));
    assert.deepEqual([failure, /without a common name/.test(message)], ['unauthorized', true], message);
  },

  'all together: mutual TLS, and a user with a password': async (environment) => {
    const server = await secured(environment, { usages: both });
    await server.viewThat('is confirmed', ({ confirmed }) => confirmed);
    await enableAuth(server);
    const root = sessionsOf()(server);
    assert.equal((await server.view(root)).confirmed, true);
    assert.deepEqual(await driver.mayRemove(server.node(root)), { kind: 'allowed' });
  },

  'gateway: if it is disabled, the message names the flag': async (environment) => {
    const cluster = await Cluster.start(environment, 1, { flags: () => ['--enable-grpc-gateway=false'] });
    const { failure, message } = await failureOf(cluster.at(0));
    assert.deepEqual([failure, /--enable-grpc-gateway/.test(message)], ['unsupported', true], message);
  },

  'gateway: it works on a separate port, and the message for the wrong port names the flag': async (environment) => {
    const flags = ({ address }: { address: string }) => [`--listen-client-http-urls=http://${address}:2390`];
    const right = await Cluster.start(environment, 1, { flags, access: { scheme: 'http', port: 2390 } });
    await right.at(0).viewThat('is confirmed', ({ confirmed }) => confirmed);
    const wrong = await Cluster.start(environment, 1, { flags });
    const { failure, message } = await failureOf(wrong.at(0));
    assert.deepEqual([failure, /--listen-client-http-urls/.test(message)], ['invalid', true], message);
  },
};
