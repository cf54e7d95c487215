import { perStore } from '../../../src/api/stores.ts';
import { AdminAccessCache } from '../../../src/controller/admin/admin-access-cache.ts';
import type { AddressedPod, AdminAccess } from '../../../src/controller/admin/admin-access.ts';
import { TlsClients } from '../../../src/controller/admin/tls-clients.ts';
import { isReadable, projectCluster, projectPod } from '../../../src/controller/cache/projections.ts';
import { createHttpClient } from '../../../src/http/client.ts';
import { ConnectionPool } from '../../../src/http/connection-pool.ts';
import type { ReadResult } from '../../../src/membership/model/evidence.ts';
import type { Moment } from '../../../src/ports/clock.ts';
import type { HttpClient } from '../../../src/ports/http.ts';
import { classifyReadError } from '../../../src/stores/common/errors.ts';
import { requestTo } from '../../../src/stores/common/request.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { testLog } from '../../kube/test-log.ts';
import { HttpServer } from '../../ports/http-server.ts';
import { advised } from '../../stores/advised.ts';
import { FakeKube } from '../fakes/fake-kube.ts';
import { FakeStore } from '../fakes/fake-store.ts';
import { pod, raftCluster, secret } from '../fakes/objects.ts';

interface Pair {
  readonly key: string;
  readonly cert: string;
}

/** Whole seconds, as in a certificate. */
export const start = Math.floor(Date.now() / 1000) * 1000;

/** Starts at the real time, by which TLS itself judges a certificate. */
class PresentClock extends ManualClock {
  override now(): Moment {
    const { monotonic } = super.now();
    return { monotonic, wall: start + monotonic - new ManualClock().now().monotonic };
  }
}

const key = 'store/arc';
const { signal } = new AbortController();

/** Three TLS servers on loopback, polled through the operator's own credential cache and HTTP client. */
export class TlsStore {
  readonly clock = new PresentClock();
  readonly kube = new FakeKube();
  readonly servers: readonly HttpServer[];
  /** The value of the annotation that requests a reconcile. */
  requestedAt = '';
  readonly #pods: readonly AddressedPod[];
  readonly #admin: object;
  readonly #clients: TlsClients;
  readonly #accesses: AdminAccessCache;

  private constructor(servers: readonly HttpServer[], ca: string, client: Pair | undefined) {
    this.servers = servers;
    this.#pods = servers.map((_, ordinal) => ({ ...projectPod(pod(`arc-${ordinal}`)), ip: '127.0.0.1' }));
    const ref = { name: 'tls' };
    this.#admin = {
      scheme: 'HTTPS',
      caSecretRef: ref,
      ...(client && { clientCertificateSecretRef: ref }),
      requestTimeout: '10s',
    };
    this.setSecret(ca, client);
    const pool = new ConnectionPool(undefined, this.clock);
    this.#clients = new TlsClients((options) =>
      this.#routed(createHttpClient({ ...options, connectTimeout: 20_000 }, pool)),
    );
    const drivers = perStore(() => new FakeStore());
    this.#accesses = new AdminAccessCache(this.kube, this.clock, this.#clients, drivers, testLog());
  }

  static async start(served: Pair, ca: string, client?: Pair): Promise<TlsStore> {
    const servers = await Promise.all([0, 1, 2].map(() => HttpServer.start({ key: served.key, cert: served.cert })));
    return new TlsStore(servers, ca, client);
  }

  setSecret(ca: string, client?: Pair): void {
    this.kube.put(secret('tls', { 'ca.crt': ca, ...(client && { 'tls.crt': client.cert, 'tls.key': client.key }) }));
  }

  reload({ key: privateKey, cert }: Pair): void {
    for (const server of this.servers) server.reload({ key: privateKey, cert });
  }

  /** The full handshakes of each server. */
  get handshakes(): readonly number[] {
    return this.servers.map(({ fullHandshakes }) => fullHandshakes);
  }

  /** Milliseconds until the operator would reconcile for the sake of a Secret or certificate. */
  get nextReconcile(): number {
    return this.#accesses.retryAt(key) - this.clock.now().monotonic;
  }

  /** Polls after `delay`. Returns `ok` or the failure for each pod, and `status.certificates`. */
  async poll(delay = 0) {
    await this.clock.advance(delay);
    const annotations = { 'raftcluster.dev/requestedAt': this.requestedAt };
    const cluster = projectCluster(raftCluster({ spec: { admin: this.#admin }, metadata: { annotations } }));
    if (!isReadable(cluster)) throw new Error('not readable');
    const access = await this.#accesses.of(key, cluster, signal);
    await access.checkCertificates(this.#pods, signal);
    const readings = await Promise.all(
      this.#pods.map(async (each) => {
        const result = access.certificates.vet(each, await read(access, each));
        return { pod: each.name, podUid: each.uid, queriedAt: 0, respondedAt: 0, result };
      }),
    );
    this.#accesses.recordReadings(key, readings);
    const results = readings.map(({ result }) => (result.kind === 'view' ? 'ok' : advised(result).message));
    return { access, results, certificates: access.certificates.status ?? [] };
  }

  async stop(): Promise<void> {
    await this.#clients.close();
    await Promise.all(this.servers.map((server) => server.stop()));
  }

  /** The pods share an address, so each has a port of its own. */
  #routed(client: HttpClient): HttpClient {
    const origins = this.servers.map(({ origin }) => origin);
    const originOf = (uid = '') => origins[this.#pods.findIndex((each) => each.uid === uid)] ?? '';
    return {
      send: (request) => client.send({ ...request, origin: originOf(request.peer) }),
      sendNow: () => Promise.reject(new Error('not used')),
      stream: () => Promise.reject(new Error('not used')),
      close: () => client.close(),
    };
  }
}

async function read(access: AdminAccess, from: AddressedPod): Promise<ReadResult> {
  const node = access.readNode(from, signal);
  try {
    await node.http.send(requestTo(node, { method: 'GET', path: '/' }));
    return { kind: 'view', view: new FakeStore().view(from.name) };
  } catch (error) {
    return classifyReadError(error);
  }
}
