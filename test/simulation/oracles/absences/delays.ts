import { parseDuration } from '../../../../src/api/duration.ts';
import type { Exchange } from '../../engine/exchange.ts';
import type { World } from '../../world/world.ts';
import { maxReadAge } from '../reads.ts';
import type { Report } from './reports.ts';
import { longestGap, second, type Sources } from './sources.ts';
import { type Span, Spans } from './spans.ts';
import { StoreHistory } from './store-history.ts';

/** The removal delay after a planned step, in milliseconds. */
const delayAfterStep = 5_000;

/** A removal request, and the period that its sender must have waited. */
interface Wait extends Span {
  readonly member: string;
  readonly process: string;
}

/**
 * S21: a member is removed only if it was undesired and silent for the whole delay, without a break, while the store
 * was awake. A break is excused only if no report that reached the sender could show it. Runs count those.
 */
export class Delays {
  readonly #world: World;
  readonly #sources: Sources;
  readonly #store: StoreHistory;
  readonly #report: (message: string) => void;
  /** When each entry was in `spec.decommission`. */
  readonly #entries = new Map<string, Spans>();
  /** `spec.removal.delay` at the write that recorded the latest removal. Milliseconds. */
  #delay = 0;

  constructor(world: World, sources: Sources, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#sources = sources;
    this.#store = new StoreHistory(world);
    this.#report = (message) => report('S21', message);
    world.kubernetes.objects.watch('raftclusters', () => this.#clusterChanged());
    world.network.tap({
      sending: (exchange) => {
        const member = exchange.origin.startsWith('https:') ? undefined : world.store.removalIn(exchange);
        if (member !== undefined) this.#sending(exchange, member);
      },
    });
  }

  #clusterChanged(): void {
    const { raftCluster, now } = this.#world;
    const { spec, status } = raftCluster ?? {};
    if (spec && status?.removal === undefined) this.#delay = parseDuration(spec.removal.delay);
    else if (spec) this.#delay = Math.min(this.#delay, parseDuration(spec.removal.delay));
    const listed = spec?.decommission ?? [];
    for (const entry of listed) if (!this.#entries.has(entry)) this.#entries.set(entry, new Spans());
    for (const [entry, spans] of this.#entries) spans.set(listed.includes(entry), now);
  }

  #sending({ process, origin }: Exchange, member: string): void {
    const { store, status, now } = this.#world;
    const isReal = store.nodeAtOrigin(origin)?.raft.disk.lineage === store.ledger.real?.lineage;
    // S14 covers a member that leaves before its pod, and a leftover is not a member.
    if (status.removal?.planned === true || !isReal || !store.committed.some(({ id }) => id === member)) return;
    const [set, ordinal] = placeOf(store.podOf(member));
    const delay = this.#sources.history.takenByOperator(set, ordinal) ? delayAfterStep : this.#delay;
    const wait = { member, process: process.name, from: now - delay * second.shortest, to: now - maxReadAge };
    const why = this.#desired(wait) ?? this.#joined(wait) ?? this.#heard(wait) ?? this.#asleep(wait);
    if (why !== undefined) this.#report(`${member} is removed, although ${why} within the delay of ${delay / 1000} s`);
  }

  #desired({ member, process, from, to }: Wait): string | undefined {
    const { store, status, options, kubernetes, elsewhere } = this.#world;
    const { history, watches } = this.#sources;
    if (status.removal?.lostDisk === true) {
      const disks = store.disksOf(member);
      const longest = Math.max(...disks.map(({ disk }) => disk.lastIndex));
      const held = disks.find(
        ({ volume, disk }) => disk.lastIndex === longest && kubernetes.volumes.heldSince(volume, from),
      );
      return held && `its volume ${held.volume} existed`;
    }
    const pod = store.podOf(member);
    const [set, ordinal] = placeOf(pod);
    const isListed = [store.shownId(member), pod].some((entry) =>
      this.#entries
        .get(entry)
        ?.within(from, to)
        .some((span) => span.from === from && span.to === to),
    );
    if (!options.sets.some(({ name }) => name === set)) return isListed ? undefined : 'it was not decommissioned';
    if (isListed && elsewhere.hasOwnAddress(member)) return undefined;
    if (history.desired(set, ordinal, from, to)) return 'its pod was desired';
    if (!history.existed(pod, from, to)) return undefined;
    if (watches.absentSince(process, pod) > from) return 'its pod existed';
    this.#world.counts.add('delay broken unobservably: a pod existed');
    return undefined;
  }

  /** A member that a user adds for a pod that is still to come gets a delay of its own. */
  #joined(wait: Wait): string | undefined {
    const isNew = this.#reportsIn(wait).some(({ members }) => !members.includes(wait.member));
    return isNew ? 'it became a member only' : undefined;
  }

  #heard(wait: Wait): string | undefined {
    const { member, process, from, to } = wait;
    const sign = this.#reportsIn(wait)
      .flatMap(({ signs }) => signs.get(member) ?? [])
      .findLast(({ heardAt }) => heardAt > from);
    if (sign) return `${process} was shown that the leader heard it ${this.#ago(sign.heardAt)},`;
    const contacts = this.#store.heard(member, from, to);
    const unwatched = contacts.findLast((contact) => this.#meetsLongGap(wait, contact));
    if (unwatched) return `the leader heard it ${this.#ago(unwatched.to)}, while ${process} had no reports,`;
    if (contacts.length > 0) this.#world.counts.add('delay broken unobservably: the member was heard');
    return undefined;
  }

  #asleep(wait: Wait): string | undefined {
    const { from, to } = wait;
    const { hibernating, leaderless } = this.#store;
    const [rest] = hibernating.within(from, to).slice(-1);
    if (rest) return `the store hibernated until ${this.#ago(rest.to)},`;
    const pauses = leaderless.within(from, to);
    const outage = pauses.findLast((pause) => this.#meetsLongGap(wait, pause));
    if (outage) return `the store had no leader with a quorum until ${this.#ago(outage.to)},`;
    if (pauses.length > 0) this.#world.counts.add('delay broken for no longer than an election may take');
    return undefined;
  }

  #reportsIn({ process, from, to }: Wait): readonly Report[] {
    return this.#sources.reports.to(process).filter(({ at }) => at > from && at <= to);
  }

  /**
   * Whether a part of the period lies before the first report, or in a long gap between the reports of two reigns. A
   * store is polled rarely until a pod is gone, so a gap begins no earlier.
   */
  #meetsLongGap({ process, member }: Wait, { from, to }: Span): boolean {
    const { reports, watches } = this.#sources;
    const goneSince = watches.goneSince(process, this.#world.store.podOf(member));
    return reports.to(process).some(({ at, reign }, index, all) => {
      const { at: before = -Infinity, reign: earlier } = all[index - 1] ?? {};
      const began = index > 0 && goneSince <= at ? Math.max(before, goneSince) : before;
      return at > from && before < to && at - began > longestGap && reign !== earlier;
    });
  }

  #ago(at: number): string {
    return `${((this.#world.now - at) / 1000).toFixed(1)} s ago`;
  }
}

function placeOf(pod: string): readonly [set: string, ordinal: number] {
  const [, set = '', ordinal] = /^(.*)-(\d+)$/.exec(pod) ?? [];
  return [set, Number(ordinal)];
}
