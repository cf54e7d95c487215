import { isDeepStrictEqual } from 'node:util';

import { parseDuration } from '../../api/duration.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { clientPortTls } from '../../api/spec-admin.ts';
import { placeholderType, stores } from '../../api/stores.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import type { KubeErrorCode } from '../../kube/kube-error.ts';
import type { Reading } from '../../membership/model/evidence.ts';
import type { Facts } from '../../membership/model/observation.ts';
import type { StoreTraits } from '../../membership/model/store-traits.ts';
import { longestLockout } from '../../membership/model/settings.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { ConnectMessaging } from '../../ports/messaging.ts';
import type { Drivers } from '../../stores/drivers.ts';
import { requestedAt } from '../cache/annotation-keys.ts';
import type { CachedCluster, ReadableCluster } from '../cache/projections.ts';
import { AdminAccess, isPerPodName } from './admin-access.ts';
import type { CertificateWatch } from './certificate-watch.ts';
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
  readonly admin: RaftClusterSpec['admin'];
  readonly credentials: Credentials;
  readonly access: AdminAccess;
  readonly login: Login | undefined;
  /** Monotonic milliseconds. */
  readonly readAt: number;
  /** When suspect Secrets may be read again, in monotonic milliseconds. */
  readonly retryAt: number;
  /** The store rejected the credentials, or a Secret is missing. */
  isSuspect: boolean;
  /** Consecutive reads that did not yield working credentials. */
  reads: number;
  /** Why routine reads have failed since the last one that succeeded. Each cause is logged once. */
  readonly failures: readonly KubeErrorCode[];
}

interface Login {
  /** The parts of the spec that say how the token is obtained and where it is sent. */
  readonly scope: string;
  readonly session: KubernetesLogin;
}

/** Milliseconds until suspect Secrets are read again. Doubles up to `longestLockout`. */
const shortestPause = 2000;
/** Milliseconds until the Secret of a token that is about to expire is read again. */
const expiringTokenPause = 300_000;
/** Milliseconds until a failed routine read is repeated. Every RaftCluster may be retrying against a struggling API server. */
const failedReadPause = 30_000;

/**
 * Caches the admin credentials of every RaftCluster, in memory only. Secrets are never watched. They are reread when
 * the spec changes, when a reconcile is requested, after a rejection, while they are missing, before a token or
 * certificate expires, and regularly with TLS.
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

  /** Throws `KubeError` if the API server fails to return the Secrets, unless the previous ones still work. */
  async of(key: string, cluster: ReadableCluster, signal: AbortSignal): Promise<AdminAccess> {
    const { uid, metadata, spec } = cluster;
    const { generation } = metadata;
    const requested = requestedAt(metadata.annotations);
    const known = this.#entries.get(key);
    const isSame = known?.uid === uid && known.generation === generation && known.requested === requested;
    const same = isSame ? known : undefined;
    const now = this.#clock.now().monotonic;
    if (same && now < Math.min(same.isSuspect ? same.retryAt : dueAt(same), this.#certificateDeadline(same)))
      return same.access;
    const working = same?.isSuspect === false ? same : undefined;
    let credentials: Credentials;
    try {
      credentials = await readCredentials(this.#client, cluster.namespace, spec.admin, signal);
    } catch (error) {
      // A routine read may fail, because the Secrets that it would have replaced still work.
      if (!working || !(error instanceof KubeError)) throw error;
      return this.#keep(key, { ...working, readAt: now, failures: this.#report(key, working, error) });
    }
    if (working && isDeepStrictEqual(credentials, working.credentials))
      return this.#keep(key, { ...working, readAt: now, failures: [] });
    const reads = (same?.reads ?? 0) + 1;
    const longest = longestLockout({ pollInterval: parseDuration(spec.admin.pollInterval) });
    const pause = Math.min(shortestPause * 2 ** (reads - 1), longest);
    const before = known?.uid === uid ? known : undefined;
    const login = this.#loginOf(cluster, before?.login);
    if (!same) login?.session.resetBackoff();
    const certificates = isDeepStrictEqual(before?.admin, spec.admin) ? before?.access.certificates : undefined;
    if (!same) certificates?.recheckAll();
    const access = this.#accessOf(key, spec, credentials, {
      login: login?.session,
      before: before?.access,
      certificates,
    });
    const isSuspect = credentials.kind === 'missing';
    this.#entries.set(key, {
      uid,
      generation,
      requested,
      admin: spec.admin,
      credentials,
      access,
      login,
      isSuspect,
      readAt: now,
      retryAt: now + pause,
      reads,
      failures: [],
    });
    return access;
  }

  /** The traits of the RaftCluster's store. An invalid spec gets a placeholder, which no decision uses. */
  traitsOf({ spec }: CachedCluster): StoreTraits {
    return this.#drivers['invalid' in spec ? placeholderType : spec.store.type].traits;
  }

  /** Learns from a poll whether the credentials work. */
  review(key: string, { readings, mayRemove, placement, replicaPlacement }: Facts): void {
    const list = replicaPlacement?.kind === 'known' ? replicaPlacement.hidden : replicaPlacement;
    // Before the readings, which need no credentials there and must not reset the backoff.
    if (list?.kind === 'unknown' && list.isUnauthorized === true) this.markSuspect(key);
    this.recordReadings(key, readings);
    const isKeyRejected = placement?.kind === 'unknown' && placement.isUnauthorized === true;
    if (mayRemove === 'forbidden' || isKeyRejected) this.markSuspect(key);
  }

  /** After a rejection the Secrets may have new contents. A successful read shows that the credentials work. */
  recordReadings(key: string, readings: readonly Reading[]): void {
    if (readings.some(({ result }) => result.kind === 'failed' && credentialFailures.has(result.failure)))
      this.markSuspect(key);
    else if (readings.some(({ result }) => result.kind === 'view')) this.#resetBackoff(key);
  }

  /** When suspect Secrets, a failed read or a certificate need the next reconcile, in monotonic milliseconds. Infinity if never. */
  retryAt(key: string): number {
    const entry = this.#entries.get(key);
    if (!entry) return Infinity;
    const afterFailure = entry.failures.length > 0 ? dueAt(entry) : Infinity;
    const at = Math.min(entry.isSuspect ? entry.retryAt : afterFailure, this.#certificateDeadline(entry));
    return Math.max(at, this.#clock.now().monotonic + shortestPause);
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

  /** A new AdminAccess would cause a full poll and another permission probe. */
  #keep(key: string, entry: Entry): AdminAccess {
    entry.access.certificates.review(entry.credentials);
    this.#entries.set(key, entry);
    return entry.access;
  }

  /** Logs a failed routine read if its cause is new, and returns the causes so far. */
  #report(key: string, { failures }: Entry, { code, message }: KubeError): readonly KubeErrorCode[] {
    if (failures.includes(code)) return failures;
    if (code !== 'aborted')
      this.#log.warn(
        { raftCluster: key, code, error: message },
        `Cannot reread the Secrets in spec.admin. Using their previous contents, and retrying every ${failedReadPause / 1000}s`,
      );
    return [...failures, code];
  }

  /** When a certificate becomes overdue or expires, in monotonic milliseconds. */
  #certificateDeadline({ access }: Entry): number {
    const { monotonic, wall } = this.#clock.now();
    return monotonic + (access.certificates.nextDeadline - wall);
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
    kept: {
      login: KubernetesLogin | undefined;
      before: AdminAccess | undefined;
      certificates: CertificateWatch | undefined;
    },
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
      ...kept,
    });
  }
}

/** When Secrets that work are read again, in monotonic milliseconds. */
function dueAt({ admin, access, readAt, failures }: Entry): number {
  if (failures.length > 0) return readAt + failedReadPause;
  const usesTls = admin.scheme === 'HTTPS' || clientPortTls(admin) !== 'Disabled';
  const forToken = access.tokenExpiresAt === undefined ? Infinity : expiringTokenPause;
  return Math.min(usesTls ? access.certificates.nextTurn : Infinity, readAt + forToken);
}

/** Failures that an updated token or CA could fix. */
const credentialFailures: ReadonlySet<string> = new Set(['unauthorized', 'forbidden', 'tls']);
