import { parseDuration } from '../../api/duration.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { defaultRestPort } from '../../api/spec-admin.ts';
import type { Store } from '../../api/stores.ts';
import type { Reading } from '../../membership/model/evidence.ts';
import type { Facts } from '../../membership/model/observation.ts';
import { operatorShortOfCpu } from '../../membership/views/short-of-cpu.ts';
import type { Clock } from '../../ports/clock.ts';
import type { HttpClient, HttpRequest } from '../../ports/http.ts';
import type { ConnectMessaging } from '../../ports/messaging.ts';
import type { AdminNode, StoreDriver } from '../../stores/common/driver.ts';
import type { CachedPod } from '../cache/projections.ts';
import { explainedMessaging, explainingTimeouts } from './cpu-shortage.ts';
import type { ExplainTimeout } from './cpu-shortage.ts';
import type { Credentials } from './credentials.ts';
import type { KubernetesLogin } from './kubernetes-login.ts';
import { messagingEndpoint } from './messaging-endpoint.ts';
import { Sessions } from './sessions.ts';
import type { AdminClients } from './tls-clients.ts';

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
  #probeFailure: string | undefined;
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
    before,
    latencyFactor = 1,
    skipsProbe = false,
    shortOfCpu = operatorShortOfCpu,
  }: AdminAccessOptions) {
    this.driver = driver;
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
  get probeFailure(): string | undefined {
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

  recordPermission(podUid: string, kind: Facts['mayRemove'], failure?: string): void {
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
      ...(connect && { messaging: messagingEndpoint(connect, pod, this.#admin, this.#credentials, signal) }),
    };
  }

  #endpoint(pod: AddressedPod, port: number, { http, timeout, signal }: Transport): AdminNode {
    const { ip } = pod;
    const { scheme } = this.#admin;
    const host = nameOf(pod, this.#admin, port);
    return {
      http: podClient(http, pod.uid, host, this.#explain),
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

/**
 * `client` for the pod with this UID: a connection or TLS session is never reused for another pod at the same address.
 * `host` is sent as the Host header. With TLS, the server certificate must contain it.
 */
function podClient(client: HttpClient, uid: string, host: string | undefined, explain: ExplainTimeout): HttpClient {
  const addressed = (request: HttpRequest): HttpRequest => ({
    ...request,
    peer: uid,
    ...(host !== undefined && { headers: { ...request.headers, host } }),
  });
  return {
    ...client,
    send: (request) => explain(() => client.send(addressed(request))),
    sendNow: async (request, mayStillSend) => explain(() => client.sendNow(addressed(request), mayStillSend)),
    stream: async (request) => explain(() => client.stream(addressed(request))),
    close: async () => client.close(),
  };
}

/** Milliseconds by which two renewals may disagree on the same expiry: leases are whole seconds, and responses take time. */
const tolerance = 5000;

/** Notices that a static token has reached its maximum TTL: renewals no longer move its expiry. */
class TokenExpiry {
  readonly token: string;
  readonly #clock: Clock;
  /** The first renewal that gave the current expiry. `at` and `expiry` are monotonic. */
  #first: { readonly at: number; readonly expiry: number; readonly wallExpiry: number } | undefined;
  #isFinal = false;

  constructor(token: string, clock: Clock) {
    this.token = token;
    this.#clock = clock;
  }

  /** Wall time in milliseconds. Undefined while renewals extend the token. */
  get expiresAt(): number | undefined {
    return this.#isFinal ? this.#first?.wallExpiry : undefined;
  }

  readonly renewed = (ttl: number): void => {
    const { monotonic, wall } = this.#clock.now();
    if (!this.#first || Math.abs(monotonic + ttl - this.#first.expiry) > tolerance)
      this.#first = { at: monotonic, expiry: monotonic + ttl, wallExpiry: wall + ttl };
    this.#isFinal = monotonic - this.#first.at > 2 * tolerance;
  };
}
