import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import type { Exchange } from '../engine/exchange.ts';
import { cluster, type World } from '../world/world.ts';

/** For a budget write to follow a status, and for Kubernetes' caches to follow both. Milliseconds. */
export const reaction = 5_000;
/** A failed budget request is retried within this time. Milliseconds. */
const longestRetry = 60_000;

interface Shown {
  readonly status: RaftClusterStatus;
  readonly at: number;
}

/**
 * What the operator has had time to act on: whatever its status has shown for `reaction`, while the RaftCluster was not
 * suspended and requests for the budget succeeded. It never reads what the guard itself reports.
 */
export class Noticed {
  readonly #world: World;
  readonly #shown: Shown[] = [];
  readonly #pending = new Set<Exchange>();
  /** When the operator last became able to write the budget. */
  #ableSince = 0;
  /** Statuses from before this time have been acted on. */
  #through = 0;
  #isSuspended = false;

  constructor(world: World) {
    this.#world = world;
    world.kubernetes.objects.watch('raftclusters', ({ shown, after }) => {
      if (shown.name !== cluster.name || after?.object.spec.disruptionGuard === undefined) return;
      this.#advance();
      this.#isSuspended = after.object.spec.suspend;
      this.#shown.push({ status: world.store.readable(after.object.status ?? {}), at: world.now });
    });
    world.network.tap({
      sending: (exchange) => {
        if (exchange.isStream || !exchange.path.includes('/poddisruptionbudgets')) return;
        this.#advance();
        this.#pending.add(exchange);
      },
      delivered: (exchange, status) => this.#ended(exchange, status < 300 || status === 404),
      failed: (exchange) => this.#ended(exchange, false),
    });
  }

  /** The members that the operator may still count on as live voters. */
  get assumedLive(): readonly string[] {
    const ids = this.#recent().flatMap(({ status }) =>
      (status.members ?? []).flatMap(({ id }) => (isLive(status, id) ? id : [])),
    );
    return [...new Set(ids)];
  }

  /** Whether the operator has known this member as a live voter since some time after `since`. */
  isLive(id: string, since: number): boolean {
    const recent = this.#recent();
    return since < this.#through && recent.every(({ status }) => isLive(status, id) && status.removal === undefined);
  }

  /** Whether a status with a leader has shown this member as anything but a live voter since that time. */
  wasDoubted(id: string, since: number): boolean {
    return this.#from(since).some(({ status }) => status.leader !== undefined && !isLive(status, id));
  }

  /** The fewest voters that the operator may still assume. */
  get voters(): number {
    return Math.min(...this.#recent().map(({ status }) => status.voters ?? Infinity));
  }

  #recent(): readonly Shown[] {
    this.#advance();
    return this.#from(this.#through);
  }

  /** The status that was current at that time, and all later ones. */
  #from(time: number): readonly Shown[] {
    const first = this.#shown.findLastIndex(({ at }) => at <= time);
    return this.#shown.slice(Math.max(first, 0));
  }

  #advance(): void {
    const { now } = this.#world;
    for (const exchange of this.#pending) if (!exchange.process.isAlive) this.#ended(exchange, false);
    const isWaiting = [...this.#pending].some(({ sentAt }) => now - sentAt > reaction / 5);
    if (this.#isSuspended || isWaiting) this.#ableSince = Math.max(this.#ableSince, now);
    if (now - reaction >= this.#ableSince) this.#through = now - reaction;
  }

  #ended(exchange: Exchange, isSuccess: boolean): void {
    if (!this.#pending.has(exchange)) return;
    const { now } = this.#world;
    this.#pending.delete(exchange);
    if (!isSuccess) this.#ableSince = now + longestRetry;
    else if (exchange.method !== 'GET') this.#ableSince = Math.min(this.#ableSince, now);
  }
}

function isLive({ leader, members = [] }: RaftClusterStatus, id: string): boolean {
  return leader !== undefined && members.some((row) => row.id === id && row.live && row.suffrage === 'Voter');
}
