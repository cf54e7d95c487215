import { render } from '../../api/advice/message.ts';
import type { KubernetesAuth } from '../../api/spec-admin.ts';
import { describeObserved } from '../../membership/diagnose/advice/driver-facts.ts';
import { adviceOnLogin } from '../../membership/diagnose/advice/login.ts';
import type { Reading } from '../../membership/model/evidence.ts';
import { longestLoginPause } from '../../membership/model/settings.ts';
import { AbortWatch } from '../../ports/abort-watch.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { AdminNode, Failure, LoginApi } from '../../stores/common/driver.ts';
import { failed } from '../../stores/common/errors.ts';
import { audienceOf } from './service-account-tokens.ts';
import type { ServiceAccountTokens, TokenSubject } from './service-account-tokens.ts';

/** Milliseconds between two logins: doubling, up to `longestLoginPause`. */
const shortestPause = 1000;
/** Milliseconds for a new token to reach the standbys that check tokens themselves. */
const replicationDelay = 250;

const noActiveNode = failed(
  'unreachable',
  'Cannot log in, because no pod is the active node. Check that a quorum of pods is running and unsealed',
);
const notReplicated = failed(
  'unreachable',
  'The pod does not accept the token that the active node issued. It may be cut off or removed, or have standby reads disabled',
);

interface KubernetesLoginOptions {
  readonly api: LoginApi;
  readonly tokens: ServiceAccountTokens;
  readonly clock: Clock;
  readonly log: Log;
  readonly namespace: string;
  readonly raftCluster: string;
  readonly auth: KubernetesAuth;
}

interface Readings {
  readonly readings: readonly Reading[];
}

/** The pods of the RaftCluster, without credentials. */
type Endpoints = (signal: AbortSignal) => readonly AdminNode[];

/** Keeps the one store token of a RaftCluster. Drivers renew it with every read; this replaces it when that is not enough. */
export class KubernetesLogin {
  readonly #options: KubernetesLoginOptions;
  #token: StoreToken | undefined;
  #isRejected = false;
  /** UIDs of the pods that rejected the token in the last poll, although the leader accepted it. */
  #stragglers: readonly string[] = [];
  /** Why the last login failed. */
  #failure: Failure | undefined;
  #lastAttemptAt = Number.NEGATIVE_INFINITY;
  #pause = 0;

  constructor(options: KubernetesLoginOptions) {
    this.#options = options;
  }

  get credentials(): Pick<AdminNode, 'token' | 'onRenewal'> {
    const token = this.#token;
    const { clock } = this.#options;
    return token ? { token: token.value, onRenewal: (ttl) => token.renewed(ttl, clock.now().monotonic) } : {};
  }

  /** Whether the next poll has to log in first. */
  get isDue(): boolean {
    return this.#isRejected || (this.#token?.isExpiring(this.#options.clock.now().monotonic) ?? true);
  }

  /** The token lacks a permission. Policies are attached at login, so a corrected role takes a new token. */
  reject(): void {
    this.#isRejected = true;
  }

  /** Called when a user changes the spec or requests a reconcile. */
  resetBackoff(): void {
    this.#pause = 0;
  }

  /**
   * Runs a poll, with a login before it if one is due, or after it if the token was rejected. The poll also runs
   * without a token, because it still reveals sealed pods and TLS errors.
   */
  async around<Round extends Readings>(
    run: () => Promise<Round>,
    endpoints: Endpoints,
    signal: AbortSignal,
  ): Promise<Round> {
    const before = this.#token;
    const { isDue } = this;
    if (isDue) await this.#logIn(endpoints, signal);
    let round = await this.#settled(run, signal);
    if (!isDue && isRejected(round.readings)) {
      this.reject();
      await this.#logIn(endpoints, signal);
      if (this.#token !== before) round = await this.#settled(run, signal);
    }
    this.#isRejected = isRejected(round.readings);
    return { ...round, readings: this.#explain(round.readings) };
  }

  /**
   * Repeats a poll in which the leader accepted the token and a pod newly rejected it. The token may be too new for
   * that pod, or may have expired between the two reads.
   */
  async #settled<Round extends Readings>(run: () => Promise<Round>, signal: AbortSignal): Promise<Round> {
    let round = await run();
    if (stragglersIn(round).some((uid) => !this.#stragglers.includes(uid))) {
      await this.#options.clock.sleep(replicationDelay, signal).catch(() => {});
      round = await run();
    }
    this.#stragglers = stragglersIn(round);
    return round;
  }

  /** Replaces refusals that are only a symptom with their cause. */
  #explain(readings: readonly Reading[]): readonly Reading[] {
    const [isSymptom, cause] = isAccepted(readings) ? [isUnauthorized, notReplicated] : [isRefused, this.#failure];
    return readings.map((reading) =>
      cause && isSymptom(reading) ? { ...reading, result: { ...reading.result, fact: undefined, ...cause } } : reading,
    );
  }

  /** Only a pod that claims to be active receives the JWT. A deposed one may still claim it, so each is tried in turn. */
  async #logIn(endpoints: Endpoints, signal: AbortSignal): Promise<void> {
    const { api, tokens, clock } = this.#options;
    const startedAt = clock.now().monotonic;
    if (startedAt < this.#lastAttemptAt + this.#pause) return;
    const done = new AbortController();
    const watch = new AbortWatch(signal, () => done.abort());
    const failures: Failure[] = [];
    let issued: Awaited<ReturnType<ServiceAccountTokens['request']>> | undefined;
    try {
      for await (const node of activeAmong(endpoints(done.signal), api)) {
        issued ??= await tokens.request(this.#subject, signal);
        const failure = issued.kind === 'failed' ? issued : await this.#exchange(node, issued.jwt);
        if (!failure) return this.#backOff(startedAt, this.#isRejected);
        failures.push(failure);
        if (failure === issued) break;
      }
    } finally {
      watch.end();
      done.abort();
    }
    const failure = failures.find((each) => each.failure === 'unauthorized') ?? failures[0] ?? noActiveNode;
    if (!signal.aborted) this.#warnAbout(failure);
    this.#failure = failure;
    // Finding the active node costs neither a TokenRequest nor a log entry.
    if (issued) this.#backOff(startedAt, true);
  }

  /** The status reports a failed login only once the old token is rejected, which may be minutes later. */
  #warnAbout(failure: Failure): void {
    const { message, login } = failure;
    if (!this.#token || this.#isRejected || message === this.#failure?.message) return;
    const { log, namespace, raftCluster } = this.#options;
    const cause = login ? `${message}. ${render(adviceOnLogin(login))}` : describeObserved(failure, namespace);
    log.warn({ raftCluster: `${namespace}/${raftCluster}` }, `Cannot replace the expiring store token: ${cause}`);
  }

  async #exchange(node: AdminNode, jwt: string): Promise<Failure | undefined> {
    const { api, clock, auth, namespace } = this.#options;
    const identity = `ServiceAccount ${namespace}/${auth.serviceAccountRef.name} and audience ${audienceOf(this.#subject)}`;
    const requestedAt = clock.now().monotonic;
    const result = await api.logIn(node, { mountPath: auth.mountPath, role: auth.role, jwt, identity });
    if (result.kind === 'failed') return result;
    const replaced = this.#token;
    this.#token = new StoreToken(result.token, result.ttl, requestedAt);
    this.#failure = undefined;
    if (replaced) await api.revoke({ ...node, token: replaced.value });
    return undefined;
  }

  /** A login that succeeds counts too if its predecessor was rejected: each one writes to the Raft log. */
  #backOff(startedAt: number, isRetry: boolean): void {
    const isStreak = isRetry && startedAt - this.#lastAttemptAt < 2 * longestLoginPause;
    this.#pause = Math.min(Math.max(isStreak ? 2 * this.#pause : 0, shortestPause), longestLoginPause);
    this.#lastAttemptAt = this.#options.clock.now().monotonic;
  }

  get #subject(): TokenSubject {
    const { namespace, raftCluster, auth } = this.#options;
    return { namespace, raftCluster, serviceAccount: auth.serviceAccountRef.name };
  }
}

/** Yields the active nodes in response order, so that a hung pod does not delay the others. */
async function* activeAmong(nodes: readonly AdminNode[], { isActive }: LoginApi): AsyncGenerator<AdminNode> {
  const pending = new Map(nodes.map((node) => [node, isActive(node).then((active) => ({ node, active }))]));
  while (pending.size > 0) {
    const { node, active } = await Promise.race(pending.values());
    pending.delete(node);
    if (active) yield node;
  }
}

/** A leader with a quorum has renewed the token. */
function isAccepted(readings: readonly Reading[]): boolean {
  return readings.some(({ result }) => result.kind === 'view' && result.view.confirmed);
}

function stragglersIn({ readings }: Readings): readonly string[] {
  return isAccepted(readings) ? readings.filter(isUnauthorized).map(({ podUid }) => podUid) : [];
}

function isRejected(readings: readonly Reading[]): boolean {
  return !isAccepted(readings) && readings.some(isRefused);
}

function isUnauthorized({ result }: Reading): boolean {
  return result.kind === 'failed' && result.failure === 'unauthorized';
}

function isRefused({ result }: Reading): boolean {
  return result.kind === 'failed' && (result.failure === 'unauthorized' || result.failure === 'forbidden');
}

/** A token that a store issued at a login, and its lease. Times are monotonic milliseconds. */
class StoreToken {
  readonly value: string;
  readonly #ttl: number;
  #expiresAt: number;

  constructor(value: string, ttl: number, requestedAt: number) {
    this.value = value;
    this.#ttl = ttl;
    this.#expiresAt = requestedAt + ttl;
  }

  /** Renewals shorten as the token nears its maximum TTL. The last third is the time to retry a login that fails. */
  isExpiring(now: number): boolean {
    return this.#expiresAt - now <= this.#ttl / 3;
  }

  renewed(ttl: number, now: number): void {
    this.#expiresAt = now + ttl;
  }
}
