import { parseDuration } from '../../api/duration.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { requestedAt } from '../../api/annotations.ts';
import { placeholderType, stores } from '../../api/stores.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import type { Reading } from '../../membership/model/evidence.ts';
import type { StoreTraits } from '../../membership/model/observation.ts';
import { longestLockout } from '../../membership/model/settings.ts';
import { certificateExpiry } from '../../ports/certificate-expiry.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { ConnectMessaging } from '../../ports/messaging.ts';
import type { Drivers } from '../../stores/drivers.ts';
import type { CachedCluster, ReadableCluster } from '../cache/projections.ts';
import { AdminAccess, isPerPodName } from './admin-access.ts';
import { readCredentials } from './credentials.ts';
import type { Credentials } from './credentials.ts';
import { KubernetesLogin } from './kubernetes-login.ts';
import { ServiceAccountTokens } from './service-account-tokens.ts';
import type { TokenClient } from './service-account-tokens.ts';
import type { TlsClients } from './tls-clients.ts';

interface Entry {
  readonly uid: string;
  readonly generation: number;
  readonly requested: string | undefined;
  readonly access: AdminAccess;
  readonly login: Login | undefined;
  /** Monotonic milliseconds. */
  readonly readAt: number;
  /** When suspect Secrets may be read again, in monotonic milliseconds. */
  readonly retryAt: number;
  /** When the Secrets are reread because a client certificate is about to expire, in monotonic milliseconds. */
  readonly renewAt: number;
  /** The store rejected the credentials, or a Secret is missing. */
  isSuspect: boolean;
  /** Consecutive reads that did not yield working credentials. */
  reads: number;
}

interface Login {
  /** The parts of the spec that say how the token is obtained and where it is sent. */
  readonly scope: string;
  readonly session: KubernetesLogin;
}

/** Milliseconds until suspect Secrets are read again. Doubles up to `longestLockout`. */
const shortestPause = 2000;
/** Milliseconds until the Secret of an expiring client certificate is read again. */
const shortestRenewal = 60_000;
/** Milliseconds until the Secret of a token that is about to expire is read again. */
const expiringTokenPause = 300_000;

/**
 * Caches the admin credentials of every RaftCluster, in memory only. Secrets are never watched. They are reread when
 * the spec changes, when a reconcile is requested, after a rejection, while they are missing, and before a client
 * certificate or token expires.
 */
export class AdminAccessCache {
  readonly #client: Pick<KubeClient, 'get'>;
  readonly #clock: Clock;
  readonly #clients: TlsClients;
  readonly #drivers: Drivers;
  readonly #log: Log;
  readonly #connectMessaging: ConnectMessaging | undefined;
  readonly #tokens: ServiceAccountTokens;
  readonly #entries = new Map<string, Entry>();

  constructor(
    client: Pick<KubeClient, 'get'> & TokenClient,
    clock: Clock,
    clients: TlsClients,
    drivers: Drivers,
    log: Log,
    connectMessaging?: ConnectMessaging,
  ) {
    this.#client = client;
    this.#clock = clock;
    this.#clients = clients;
    this.#drivers = drivers;
    this.#log = log;
    this.#connectMessaging = connectMessaging;
    this.#tokens = new ServiceAccountTokens(client);
  }

  /** Throws `KubeError` if the API server fails to return the Secrets. */
  async of(key: string, cluster: ReadableCluster, signal: AbortSignal): Promise<AdminAccess> {
    const { namespace, uid, metadata, spec } = cluster;
    const { generation } = metadata;
    const requested = requestedAt(metadata.annotations);
    const known = this.#entries.get(key);
    const isSame = known?.uid === uid && known.generation === generation && known.requested === requested;
    const same = isSame ? known : undefined;
    const now = this.#clock.now().monotonic;
    if (same && now < (same.isSuspect ? same.retryAt : dueAt(same))) return same.access;
    const credentials = await readCredentials(this.#client, namespace, spec.admin, signal);
    const reads = (same?.reads ?? 0) + 1;
    const longest = longestLockout({ pollInterval: parseDuration(spec.admin.pollInterval) });
    const pause = Math.min(shortestPause * 2 ** (reads - 1), longest);
    const before = known?.uid === uid ? known : undefined;
    const login = this.#loginOf(cluster, before?.login);
    if (!same) login?.session.resetBackoff();
    const access = this.#accessOf(key, spec, credentials, login?.session, before?.access);
    const isSuspect = credentials.kind === 'missing';
    this.#entries.set(key, {
      uid,
      generation,
      requested,
      access,
      login,
      isSuspect,
      readAt: now,
      retryAt: now + pause,
      renewAt: this.#renewalOf(credentials),
      reads,
    });
    return access;
  }

  /** The traits of the RaftCluster's store. An invalid spec gets a placeholder, which no decision uses. */
  traitsOf({ spec }: CachedCluster): StoreTraits {
    return this.#drivers['invalid' in spec ? placeholderType : spec.store.type].traits;
  }

  /** After a rejection the Secrets may have new contents. A successful read shows that the credentials work. */
  recordReadings(key: string, readings: readonly Reading[]): void {
    if (readings.some(({ result }) => result.kind === 'failed' && credentialFailures.has(result.failure)))
      this.markSuspect(key);
    else if (readings.some(({ result }) => result.kind === 'view')) this.#resetBackoff(key);
  }

  /** When suspect Secrets are due to be read again, in monotonic milliseconds. Infinity if they work. */
  retryAt(key: string): number {
    const entry = this.#entries.get(key);
    return entry?.isSuspect === true ? Math.max(entry.retryAt, this.#clock.now().monotonic + shortestPause) : Infinity;
  }

  markSuspect(key: string): void {
    const entry = this.#entries.get(key);
    if (entry) entry.isSuspect = true;
  }

  forget(key: string): void {
    this.#entries.delete(key);
    this.#clients.release(key);
  }

  #resetBackoff(key: string): void {
    const entry = this.#entries.get(key);
    if (entry && !entry.isSuspect) entry.reads = 0;
  }

  /**
   * Rereads after half of the client certificate's remaining lifetime, repeatedly, because it is renewed some time
   * before it expires (by cert-manager after two thirds of its lifetime).
   */
  #renewalOf(credentials: Credentials): number {
    const { monotonic, wall } = this.#clock.now();
    const end =
      credentials.kind === 'read' && credentials.client ? certificateExpiry(credentials.client.cert) : undefined;
    return end === undefined ? Infinity : monotonic + Math.max((end - wall) / 2, shortestRenewal);
  }

  /** The token survives unrelated spec changes, such as `replicas`, because replacing it needs quorum. */
  #loginOf({ namespace, name, spec }: ReadableCluster, before: Login | undefined): Login | undefined {
    const auth = spec.admin.kubernetesAuth;
    const api = this.#drivers[spec.store.type].login;
    if (!auth || !api) return undefined;
    const scope = JSON.stringify([spec.admin, spec.members.map(({ statefulSet }) => statefulSet)]);
    if (before?.scope === scope) return before;
    const options = {
      api,
      tokens: this.#tokens,
      clock: this.#clock,
      log: this.#log,
      namespace,
      raftCluster: name,
      auth,
    };
    return { scope, session: new KubernetesLogin(options) };
  }

  #accessOf(
    key: string,
    { admin, store }: RaftClusterSpec,
    credentials: Credentials,
    login: KubernetesLogin | undefined,
    before: AdminAccess | undefined,
  ): AdminAccess {
    const { scheme, serverName } = admin;
    const { ca, client } = credentials.kind === 'read' ? credentials : {};
    const tls = {
      ...(ca !== undefined && { ca }),
      ...client,
      ...(serverName !== undefined && !isPerPodName(serverName) && { serverName }),
    };
    const clients = this.#clients.use(key, scheme === 'HTTPS' ? tls : undefined);
    const driver = this.#drivers[store.type];
    return new AdminAccess({
      store: stores[store.type],
      driver,
      admin,
      credentials,
      clients,
      clock: this.#clock,
      connectMessaging: this.#connectMessaging,
      login,
      before,
    });
  }
}

/** When Secrets that work are read again, in monotonic milliseconds. */
function dueAt({ access, readAt, renewAt }: Entry): number {
  return access.tokenExpiresAt === undefined ? renewAt : Math.min(renewAt, readAt + expiringTokenPause);
}

/** Failures that an updated token or CA could fix. */
const credentialFailures: ReadonlySet<string> = new Set(['unauthorized', 'forbidden', 'tls']);
