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
  /** Not read again before, monotonic milliseconds. */
  readonly retryAt: number;
  /** Read again then in any case: a client certificate is about to end. Monotonic milliseconds. */
  readonly renewAt: number;
  /** What the Secrets hold was refused, or they are missing. */
  isSuspect: boolean;
  /** How often they were read in a row without a cure. */
  reads: number;
}

interface Login {
  /** The parts of the spec that say how the token is obtained and where it is sent. */
  readonly scope: string;
  readonly session: KubernetesLogin;
}

/** Milliseconds until Secrets that were no help are read again: doubling, up to `longestLockout`. */
const shortestPause = 2000;
/** Milliseconds until the Secret of a client certificate that is about to end is read again. */
const shortestRenewal = 60_000;
/** Milliseconds until the Secret of a token that is about to expire is read again. */
const expiringTokenPause = 300_000;

/**
 * The admin credentials of every RaftCluster, in memory only: read again when the spec changed, when somebody asks for a
 * look, after a refusal, while they are missing, and before a client certificate or a token ends. Secrets are never watched.
 */
export class AdminAccessCache {
  readonly #client: Pick<KubeClient, 'get'>;
  readonly #clock: Clock;
  readonly #clients: TlsClients;
  readonly #drivers: Drivers;
  readonly #log: Log;
  readonly #tokens: ServiceAccountTokens;
  readonly #entries = new Map<string, Entry>();

  constructor(
    client: Pick<KubeClient, 'get'> & TokenClient,
    clock: Clock,
    clients: TlsClients,
    drivers: Drivers,
    log: Log,
  ) {
    this.#client = client;
    this.#clock = clock;
    this.#clients = clients;
    this.#drivers = drivers;
    this.#log = log;
    this.#tokens = new ServiceAccountTokens(client);
  }

  /** Throws `KubeError` when the API server cannot say what the Secrets hold. */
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

  /** What the rule must know about the store of a RaftCluster; with an invalid spec any will do, as none is used. */
  traitsOf({ spec }: CachedCluster): StoreTraits {
    return this.#drivers['invalid' in spec ? placeholderType : spec.store.type].traits;
  }

  /** Takes note of a round: after a refusal the Secrets may hold something new, and a view shows that they serve. */
  recordReadings(key: string, readings: readonly Reading[]): void {
    if (readings.some(({ result }) => result.kind === 'failed' && credentialFailures.has(result.failure)))
      this.markSuspect(key);
    else if (readings.some(({ result }) => result.kind === 'view')) this.#resetBackoff(key);
  }

  /** When a pass would read Secrets again that were no help, monotonic milliseconds; Infinity: they serve. */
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
   * After half of what is left of a client certificate's life, again and again: it is renewed some time before it ends
   * (cert-manager: after two thirds of its life).
   */
  #renewalOf(credentials: Credentials): number {
    const { monotonic, wall } = this.#clock.now();
    const end =
      credentials.kind === 'read' && credentials.client ? certificateExpiry(credentials.client.cert) : undefined;
    return end === undefined ? Infinity : monotonic + Math.max((end - wall) / 2, shortestRenewal);
  }

  /** A token outlives other changes of the spec, such as `replicas`: without a quorum it could not be replaced. */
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
      login,
      before,
    });
  }
}

/** When Secrets that work are read again, in monotonic milliseconds. */
function dueAt({ access, readAt, renewAt }: Entry): number {
  return access.tokenExpiresAt === undefined ? renewAt : Math.min(renewAt, readAt + expiringTokenPause);
}

/** What other Secrets could cure: a token, a CA. */
const credentialFailures: ReadonlySet<string> = new Set(['unauthorized', 'forbidden', 'tls']);
