import type { Clock, Timer } from '../ports/clock.ts';
import type { Log } from '../ports/log.ts';
import type { Random } from '../ports/random.ts';
import { formatMicroTime } from '../ports/wall-time.ts';
import type { CallOptions, KubeClient } from './kube-client.ts';
import { KubeError } from './kube-error.ts';
import type * as k8s from './models.ts';
import { leases } from './resource.ts';

export interface LeaseElectorOptions {
  readonly client: Pick<KubeClient, 'get' | 'create' | 'update'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly namespace: string;
  readonly name: string;
  /** A name for this process, such as its pod name. The identity is this name plus a UUID. */
  readonly host: string;
  readonly times: LeaseTimes;
  /** Set on the Lease whenever this process acquires or renews it. */
  readonly annotationsOf: (identity: string) => Readonly<Record<string, string>>;
  readonly onStartedLeading: () => void;
  /** Called when leadership ends: the renew deadline passes, another process holds the Lease, or `run` ends. */
  readonly onStoppedLeading: () => void;
}

/** Milliseconds. Each is shorter than the one before, so that two processes never lead at once. */
export interface LeaseTimes {
  /** How long other candidates wait after the holder stops renewing. Must be whole seconds. */
  readonly leaseDuration: number;
  /** How long the holder keeps leading once a renewal is due. */
  readonly renewDeadline: number;
  /** The interval between attempts to renew or acquire. */
  readonly retryPeriod: number;
}

/** The defaults of client-go. */
export const defaultLeaseTimes: LeaseTimes = { leaseDuration: 15_000, renewDeadline: 10_000, retryPeriod: 2_000 };

/** The result of one attempt to acquire or renew the Lease. `sentAt` is when the successful write was sent. */
type Attempt = { readonly kind: 'held'; readonly sentAt: number } | { readonly kind: 'heldByOther' | 'failed' };

/** Milliseconds for each of the two requests that release the Lease, so that both fit into the shutdown. */
const releaseTimeout = 4000;

/**
 * Leader election with a Lease. It uses only the local monotonic clock: another process's Lease expires once it has
 * been observed unchanged for its duration. The timestamps in the Lease are only informational.
 *
 * The timing follows client-go's `tools/leaderelection`, except that leadership never outlasts the Lease.
 */
export class LeaseElector {
  /** Identifies this process, in the Lease and elsewhere. */
  readonly identity: string;
  readonly #options: LeaseElectorOptions;
  /** The last observed Lease, and when its spec was last observed to change. */
  #observed: { readonly lease: k8s.Lease; readonly since: number } | undefined;
  /** The monotonic time at which leadership ends. Set only while leading. */
  #leadsUntil: number | undefined;
  #expiry: Timer | undefined;

  constructor(options: LeaseElectorOptions) {
    this.#options = options;
    this.identity = `${options.host}_${options.random.uuid()}`;
  }

  /**
   * Whether this process may act now. Reads the clock on every call, so that a frozen process notices as soon as it
   * resumes.
   */
  isLeader(): boolean {
    return this.#leadsUntil !== undefined && this.#now() < this.#leadsUntil;
  }

  /** Runs the election until the signal aborts, then releases the Lease. Throws only if a listener throws. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const startedAt = this.#now();
      const attempt = await this.#round(signal);
      await this.#options.clock.sleep(this.#pauseAfter(attempt, startedAt), signal).catch(() => {});
    }
    this.#stop('the process is shutting down');
    await this.#release();
  }

  async #round(signal: AbortSignal): Promise<Attempt> {
    if (!this.isLeader()) this.#stop('the renew deadline has passed');
    const attempt = await this.#acquireOrRenew(signal);
    if (signal.aborted) return attempt;
    if (attempt.kind === 'held') this.#lead(this.#leadershipEnd(attempt.sentAt));
    if (attempt.kind === 'heldByOther') this.#stop('another process holds the Lease');
    return attempt;
  }

  /** The leader counts from the start of its attempt, so that a slow response does not postpone the next renewal. */
  #pauseAfter(attempt: Attempt, startedAt: number): number {
    const { times, random } = this.#options;
    if (!this.isLeader()) return times.retryPeriod * (1 + random.fraction() / 5);
    const interval = attempt.kind === 'held' ? times.retryPeriod : times.retryPeriod / 4;
    return Math.max(0, startedAt + interval - this.#now());
  }

  /**
   * As in client-go, the renew deadline starts one retry period after the response. But the server may have stored the
   * renewal as soon as it was sent, and other candidates count from then. The margin covers clock drift.
   */
  #leadershipEnd(sentAt: number): number {
    const { leaseDuration, renewDeadline, retryPeriod } = this.#options.times;
    const margin = (leaseDuration - renewDeadline) / 5;
    return Math.min(this.#now() + retryPeriod + renewDeadline, sentAt + leaseDuration - margin);
  }

  async #acquireOrRenew(signal: AbortSignal): Promise<Attempt> {
    const { log, name } = this.#options;
    try {
      // The holder skips the GET and updates its cached Lease. If that fails, it reads the Lease like any other
      // candidate.
      if (!this.isLeader()) await this.#getLease(this.#callOptions(signal));
      return await this.#tryAcquire(signal).catch(async (error: unknown) => {
        if (!(error instanceof KubeError) || (error.code !== 'conflict' && error.code !== 'notFound')) throw error;
        await this.#getLease(this.#callOptions(signal));
        return this.#tryAcquire(signal);
      });
    } catch (thrown) {
      const error = KubeError.from(thrown, `Lease ${name}`);
      const level = error.code === 'conflict' || error.code === 'alreadyExists' || signal.aborted ? 'debug' : 'warn';
      log[level]({ lease: name, code: error.code, error: error.message }, 'Failed to read or update the Lease');
      return { kind: 'failed' };
    }
  }

  async #getLease(options: CallOptions): Promise<void> {
    const { client, namespace, name } = this.#options;
    try {
      this.#observe(await client.get(leases, { namespace, name }, options));
    } catch (error) {
      if (!(error instanceof KubeError) || error.code !== 'notFound') throw error;
      this.#observed = undefined;
    }
  }

  /** Acquires or renews the Lease if it is free, expired or already held by this process. */
  async #tryAcquire(signal: AbortSignal): Promise<Attempt> {
    const { client, namespace, name } = this.#options;
    const sentAt = this.#now();
    const annotations = this.#options.annotationsOf(this.identity);
    if (this.#observed === undefined) {
      const created = {
        apiVersion,
        kind: 'Lease',
        metadata: { namespace, name, annotations },
        spec: this.#ownSpec({}),
      };
      this.#observe(await client.create(leases, created, this.#callOptions(signal)));
      return { kind: 'held', sentAt };
    }
    const { lease, since } = this.#observed;
    const spec = specOf(lease);
    const { holderIdentity = '', leaseDurationSeconds = this.#options.times.leaseDuration / 1000 } = spec;
    const isExpired = this.#now() - since >= leaseDurationSeconds * 1000;
    if (holderIdentity !== '' && holderIdentity !== this.identity && !isExpired) return { kind: 'heldByOther' };
    const claimed = {
      ...lease,
      apiVersion,
      kind: 'Lease',
      metadata: { ...lease.metadata, annotations: { ...lease.metadata.annotations, ...annotations } },
      spec: this.#ownSpec(spec),
    };
    this.#observe(await client.update(leases, claimed, this.#callOptions(signal)));
    return { kind: 'held', sentAt };
  }

  #ownSpec(before: k8s.LeaseSpec) {
    const now = formatMicroTime(this.#options.clock.now().wall);
    const held = before.holderIdentity === this.identity;
    const { leaseTransitions = -1, acquireTime = now } = before;
    return {
      ...before,
      holderIdentity: this.identity,
      leaseDurationSeconds: this.#options.times.leaseDuration / 1000,
      acquireTime: held ? acquireTime : now,
      renewTime: now,
      leaseTransitions: held ? leaseTransitions : leaseTransitions + 1,
    };
  }

  #observe(lease: k8s.Lease): void {
    const same = JSON.stringify(lease.spec) === JSON.stringify(this.#observed?.lease.spec);
    this.#observed = {
      lease,
      since: same && this.#observed !== undefined ? this.#observed.since : this.#now(),
    };
  }

  #lead(until: number): void {
    const leads = this.isLeader();
    if (this.#now() >= until) return;
    const { clock, log, name, onStartedLeading } = this.#options;
    this.#leadsUntil = until;
    this.#expiry?.cancel();
    this.#expiry = clock.after(until - this.#now(), () => this.#stop('the renew deadline has passed'));
    if (leads) return;
    log.info({ lease: name, identity: this.identity }, 'Leading');
    onStartedLeading();
  }

  #stop(why: string): void {
    if (this.#leadsUntil === undefined) return;
    const { log, name, onStoppedLeading } = this.#options;
    this.#leadsUntil = undefined;
    this.#expiry?.cancel();
    log.info({ lease: name, identity: this.identity, why }, 'Stopped leading');
    onStoppedLeading();
  }

  /** Lets the next process lead immediately instead of after the lease duration. */
  async #release(): Promise<void> {
    const { client, log, name } = this.#options;
    try {
      await this.#getLease({ timeout: releaseTimeout });
      const lease = this.#observed?.lease;
      if (lease === undefined || specOf(lease).holderIdentity !== this.identity) return;
      const { holderIdentity: _, ...rest } = specOf(lease);
      const released = { ...lease, apiVersion, kind: 'Lease', spec: { ...rest, leaseDurationSeconds: 1 } };
      await client.update(leases, released, { timeout: releaseTimeout });
    } catch (error) {
      log.warn(
        { lease: name, error: KubeError.from(error, name).message },
        'Failed to release the Lease, leaving it to expire',
      );
    }
  }

  /** The timeout of client-go's `resourcelock.NewFromKubeconfig`: a hung request leaves time for a retry. */
  #callOptions(signal: AbortSignal): CallOptions {
    return { timeout: Math.max(this.#options.times.renewDeadline / 2, 1000), signal };
  }

  #now(): number {
    return this.#options.clock.now().monotonic;
  }
}

const apiVersion = 'coordination.k8s.io/v1';

/** The fields that the election uses. */
function specOf({ spec }: k8s.Lease) {
  const text = (value: string | undefined) => (typeof value === 'string' ? value : undefined);
  const number = (value: number | undefined) => (typeof value === 'number' ? value : undefined);
  return {
    holderIdentity: text(spec?.holderIdentity),
    leaseDurationSeconds: number(spec?.leaseDurationSeconds),
    acquireTime: text(spec?.acquireTime),
    renewTime: text(spec?.renewTime),
    leaseTransitions: number(spec?.leaseTransitions),
  };
}
