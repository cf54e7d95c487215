import { parseDuration } from '../../api/duration.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { defaultRestPort } from '../../api/spec-admin.ts';
import type { Store } from '../../api/stores.ts';
import type { Observed } from '../../membership/model/driver-fact.ts';
import type { Reading } from '../../membership/model/evidence.ts';
import type { Facts } from '../../membership/model/observation.ts';
import { operatorShortOfCpu } from '../../membership/views/short-of-cpu.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Handshake } from '../../ports/http.ts';
import type { ConnectMessaging } from '../../ports/messaging.ts';
import type { AdminNode, StoreDriver } from '../../stores/common/driver.ts';
import type { CachedPod } from '../cache/projections.ts';
import { CertificateWatch } from './certificate-watch.ts';
import { explainedMessaging, explainingTimeouts } from './cpu-shortage.ts';
import type { ExplainTimeout } from './cpu-shortage.ts';
import type { Credentials } from './credentials.ts';
import type { KubernetesLogin } from './kubernetes-login.ts';
import { messagingAddress, messagingEndpoint } from './messaging-endpoint.ts';
import { podClient, watching } from './pod-client.ts';
import { Sessions } from './sessions.ts';
import type { AdminClients } from './tls-clients.ts';
import { TokenExpiry } from './token-expiry.ts';

export type AddressedPod = CachedPod & { readonly ip: string };

export function isAddressed(pod: CachedPod): pod is AddressedPod {
  return pod.ip !== null;
}

/** Whether each pod's certificate has its own server name. */
export function isPerPodName(serverName: string): boolean {
  return serverName.includes('{pod}');
}

/** Milliseconds until an inconclusive permission probe is repeated. Otherwise every reconcile would wait for it. */
const pauseAfterUnknown = 60_000;

/** Milliseconds for a handshake on a messaging port. The poll waits for it. */
const handshakeTimeout = 1000;

interface AdminAccessOptions {
  readonly store: Store;
  readonly driver: StoreDriver;
  readonly admin: RaftClusterSpec['admin'];
  readonly credentials: Credentials;
  readonly clients: AdminClients;
  readonly clock: Clock;
  /** Without it, the pods' messaging ports cannot be used. */
  readonly connectMessaging?: ConnectMessaging | undefined;
  readonly login?: KubernetesLogin | undefined;
  /** What is known about the certificates so far. */
  readonly certificates?: CertificateWatch | undefined;
  /** The access that this one replaces. Its sessions are kept if the user and password are unchanged. */
  readonly before?: AdminAccess | undefined;
  /** For a route that is slower than the pod network. Multiplies the time limits of a poll, but not request timeouts. */
  readonly latencyFactor?: number;
  /** The removal permission is never probed. For some stores, that probe is a removal request. */
  readonly skipsProbe?: boolean;
  /** Completes "request timed out while", for a process other than the operator. */
  readonly shortOfCpu?: string;
}

interface Transport {
  readonly http: AdminNode['http'];
  readonly timeout: string;
  readonly signal: AbortSignal;
}

/** Builds the endpoints of one RaftCluster's pods, and tracks whether its credentials may remove members. */
export class AdminAccess {
  readonly driver: StoreDriver;
  readonly certificates: CertificateWatch;
  readonly latencyFactor: number;
  readonly #skipsProbe: boolean;
  readonly hasMessagingPort: boolean;
  readonly #admin: RaftClusterSpec['admin'] & { readonly port: number };
  readonly #credentials: Credentials;
  readonly #clients: AdminClients;
  readonly #sessions: Sessions | undefined;
  readonly #login: KubernetesLogin | undefined;
  readonly #expiry: TokenExpiry | undefined;
  readonly #clock: Clock;
  readonly #explain: ExplainTimeout;
  readonly #connectMessaging: ConnectMessaging | undefined;
  /** Describes the missing Secret or key that prevents all queries, if any. */
  readonly missing: string | undefined;
  #probeFailure: Observed | undefined;
  #permission: { readonly podUid: string; readonly kind: Facts['mayRemove']; readonly at: number } | undefined;

  constructor({
    store,
    driver,
    admin,
    credentials,
    clients,
    clock,
    connectMessaging,
    login,
    certificates = new CertificateWatch(clock),
    before,
    latencyFactor = 1,
    skipsProbe = false,
    shortOfCpu = operatorShortOfCpu,
  }: AdminAccessOptions) {
    this.driver = driver;
    this.certificates = certificates;
    certificates.review(credentials);
    this.latencyFactor = latencyFactor;
    this.#skipsProbe = skipsProbe;
    this.#admin = { ...admin, port: admin.port ?? store.port };
    this.#credentials = credentials;
    this.#clients = clients;
    this.#login = login;
    this.#clock = clock;
    this.#explain = explainingTimeouts(clock, shortOfCpu);
    this.hasMessagingPort = store.hasMessagingPort === true;
    this.#connectMessaging =
      this.hasMessagingPort && connectMessaging ? explainedMessaging(connectMessaging, this.#explain) : undefined;
    this.missing = credentials.kind === 'missing' ? credentials.message : undefined;
    const { username: named, password, token } = credentials.kind === 'read' ? credentials : {};
    const expiry = before === undefined ? undefined : before.#expiry;
    if (token !== undefined) this.#expiry = expiry?.token === token ? expiry : new TokenExpiry(token, clock);
    // In a Secret with several passwords, the username may not belong to the selected one.
    const isPair = admin.passwordSecretRef?.key === 'password' || admin.passwordSecretRef?.usernameKey !== undefined;
    const username = admin.username ?? (isPair ? named : undefined) ?? store.auth.username ?? named;
    // Other stores reject their reads without a user, and report it that way.
    if (store.auth.readsAnonymously === true && username === undefined && password !== undefined)
      this.missing = `Secret ${admin.passwordSecretRef?.name} has no key username. Add it, or set spec.admin.username.`;
    if (username === undefined || password === undefined) return;
    const user = { username, password };
    const known = before === undefined ? undefined : before.#sessions;
    this.#sessions = known?.isOf(user) === true ? known : new Sessions(clock, user);
  }

  /** When the static token expires, in wall milliseconds, once renewals no longer extend it. */
  get tokenExpiresAt(): number | undefined {
    return this.#expiry?.expiresAt;
  }

  /** Whether the credentials may remove members, according to the last leader that was probed. */
  get mayRemove(): Facts['mayRemove'] {
    return this.#permission?.kind ?? 'unknown';
  }

  /** Why the last probe was inconclusive. */
  get probeFailure(): Observed | undefined {
    return this.#probeFailure;
  }

  /** Has the next poll probe again, because a request failed. */
  forgetPermission(): void {
    this.#permission = undefined;
  }

  get needsLogin(): boolean {
    return this.#login?.isDue === true;
  }

  /** Whether this leader must be probed. `unsupported` is final, because a running pod keeps its version. */
  needsPermissionProbe(podUid: string): boolean {
    if (this.#skipsProbe) return false;
    const known = this.#permission;
    if (known?.podUid !== podUid) return true;
    if (known.kind === 'unknown') return this.#clock.now().monotonic >= known.at + pauseAfterUnknown;
    return known.kind === 'forbidden';
  }

  recordPermission(podUid: string, kind: Facts['mayRemove'], failure?: Observed): void {
    this.#probeFailure = failure;
    this.#permission = { podUid, kind, at: this.#clock.now().monotonic };
    if (kind === 'forbidden') this.#login?.reject();
  }

  /** Runs a poll of `pods`, and logs in if the spec and the state of the token require it. */
  withLogin<Round extends { readonly readings: readonly Reading[] }>(
    pods: readonly AddressedPod[],
    signal: AbortSignal,
    run: () => Promise<Round>,
  ): Promise<Round> {
    if (!this.#login || this.missing !== undefined) return run();
    const { port, requestTimeout: timeout } = this.#admin;
    const endpoints = (until: AbortSignal) =>
      pods.map((pod) => this.#endpoint(pod, port, { http: this.#clients.reads, timeout, signal: until }));
    return this.#login.around(run, endpoints, signal);
  }

  /**
   * Call before a poll of `pods`. Polls do not use a messaging port, so its certificate needs a handshake of its own when
   * one is due. Undefined if there is nothing to wait for.
   */
  checkCertificates(pods: readonly AddressedPod[], signal: AbortSignal): Promise<unknown> | undefined {
    const { certificates } = this;
    certificates.keepOnly(pods);
    const connect = this.#connectMessaging;
    if (!connect || this.missing !== undefined) return undefined;
    const handshakes = pods.flatMap((pod) => {
      const address = messagingAddress(pod, this.#admin, this.#credentials);
      // The port opens late, when the server has recovered its data.
      if (!address.tls || !pod.ready || !certificates.takeHandshake(pod, address.port)) return [];
      const onlyHandshake = (handshake: Handshake) => certificates.recordHandshake(pod, address.port, handshake);
      return connect({ ...address, onlyHandshake, user: undefined, timeout: handshakeTimeout, signal });
    });
    return handshakes.length === 0 ? undefined : Promise.allSettled(handshakes);
  }

  /** The endpoint of a pod for reads. */
  readNode(pod: AddressedPod, signal: AbortSignal): AdminNode {
    return this.#node(pod, { http: this.#clients.reads, timeout: this.#admin.requestTimeout, signal });
  }

  /** The endpoint of a pod for removals, on a connection of its own. */
  removeNode(pod: AddressedPod, signal: AbortSignal): AdminNode {
    return this.#node(pod, { http: this.#clients.removals, timeout: this.#admin.removeTimeout, signal });
  }

  /** The REST API that a pod serves to the store's clients. It gets the API key, and none of the admin credentials. */
  restApiNode(pod: AddressedPod, signal: AbortSignal): AdminNode {
    const { requestTimeout: timeout, restApi } = this.#admin;
    const token = this.#credentials.kind === 'read' ? this.#credentials.apiKey : undefined;
    const endpoint = this.#endpoint(pod, restApi?.port ?? defaultRestPort, {
      http: this.#clients.reads,
      timeout,
      signal,
    });
    return { ...endpoint, ...(token !== undefined && { token }) };
  }

  #node(pod: AddressedPod, transport: Transport): AdminNode {
    const connect = this.#connectMessaging;
    const { signal } = transport;
    return {
      ...this.#endpoint(pod, this.#admin.port, transport),
      ...(this.#expiry && { token: this.#expiry.token, onRenewal: this.#expiry.renewed }),
      ...this.#login?.credentials,
      ...(this.#sessions && { session: this.#sessions.of(pod) }),
      ...(this.hasMessagingPort && { onCertificates: (reported) => this.certificates.recordReported(pod, reported) }),
      ...(connect && { messaging: messagingEndpoint(connect, pod, this.#admin, this.#credentials, signal) }),
    };
  }

  #endpoint(pod: AddressedPod, port: number, { http, timeout, signal }: Transport): AdminNode {
    const { ip } = pod;
    const { scheme } = this.#admin;
    const host = nameOf(pod, this.#admin, port);
    // Actions never resume a session, and keep no connection for long.
    const isWatched = scheme === 'HTTPS' && http === this.#clients.reads;
    return {
      http: podClient(
        http,
        pod.uid,
        host,
        this.#explain,
        isWatched ? watching(this.certificates, pod, port) : undefined,
      ),
      origin: `${scheme.toLowerCase()}://${ip.includes(':') ? `[${ip}]` : ip}:${port}`,
      pod: pod.name,
      timeout: parseDuration(timeout),
      signal,
    };
  }
}

/**
 * The host name for requests to a pod, or undefined to use its IP. With TLS it is the name in the pod's certificate.
 * Without TLS it is the DNS name, which a service mesh sidecar of the operator needs to identify the destination.
 */
function nameOf(pod: AddressedPod, { scheme, serverName = '' }: RaftClusterSpec['admin'], port: number) {
  const { name, subdomain, namespace } = pod;
  if (scheme === 'HTTPS') return isPerPodName(serverName) ? serverName.replaceAll('{pod}', name) : undefined;
  return subdomain === null ? undefined : `${name}.${subdomain}.${namespace}.svc:${port}`;
}
