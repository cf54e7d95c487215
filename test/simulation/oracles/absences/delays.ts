import { parseDuration } from '../../../../src/api/duration.ts';
import type { Exchange } from '../../engine/exchange.ts';
import type { World } from '../../world/world.ts';
import { maxReadAge } from '../reads.ts';
import { observedIn, startOfLast } from './observed.ts';
import type { Report } from './reports.ts';
import { longestGap, second, type Sources } from './sources.ts';
import { type Span, Spans } from './spans.ts';
import { StoreHistory } from './store-history.ts';

/** The removal delay after a planned step, in milliseconds. */
const delayAfterStep = 5_000;

/** The silence that the sender must have observed itself since the last break, in milliseconds. */
const freshSilence = 15_000;

/** A removal request, and the shortest period before it in which operators observed the store for a whole delay. */
interface Wait extends Span {
  readonly member: string;
  readonly process: string;
}

/**
 * S21: a member is removed only if operators have observed its silence for the whole delay, under a leader with a
 * quorum. A break pauses the delay, and fresh silence must follow it. Nothing that restarts the delay lies in that time.
 */
export class Delays {
  readonly #world: World;
  readonly #sources: Sources;
  readonly #store: StoreHistory;
  readonly #report: (message: string) => void;
  /** When each entry was in `spec.decommission`. */
  readonly #entries = new Map<string, Spans>();
  /** The status writes that succeeded, from the request to the response, by process. */
  readonly #writes = new Map<string, Span[]>();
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
      responded: ({ method, path, process, sentAt }, status) => {
        if (method === 'GET' || status !== 200 || !/\/raftclusters\/[^/]+\/status/.test(path)) return;
        const writes = this.#writes.get(process.name) ?? [];
        this.#writes.set(process.name, writes);
        writes.push({ from: sentAt, to: world.now });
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
    const { store, status } = this.#world;
    const isReal = store.nodeAtOrigin(origin)?.raft.disk.lineage === store.ledger.real?.lineage;
    // S14 covers a member that leaves before its pod, and a leftover is not a member.
    if (status.removal?.planned === true || !isReal || !store.committed.some(({ id }) => id === member)) return;
    const [set, ordinal] = placeOf(store.podOf(member));
    const delay = this.#sources.history.takenByOperator(set, ordinal) ? delayAfterStep : this.#delay;
    const why = this.#tooEarly(member, process.name, delay);
    if (why !== undefined) this.#report(`${member} is removed, although ${why}`);
  }

  #tooEarly(member: string, process: string, delay: number): string | undefined {
    const { now, options, counts } = this.#world;
    const { reports } = this.#sources;
    const observedBy = (each: string) => observedIn(reports.to(each), options.store);
    const fresh = { from: observedBy(process).at(-1)?.from ?? now, to: now };
    const counted = reports.processes.flatMap((each) => [...observedBy(each), ...this.#openings(member, each)]);
    const from = startOfLast(delay * second.shortest, [...counted, fresh]);
    const ofDelay = `the delay of ${delay / 1000} s`;
    if (from === undefined) return `operators have observed the store for less than ${ofDelay}`;
    const wait = { member, process, from, to: now - maxReadAge };
    const why = this.#desired(wait) ?? this.#joined(wait) ?? this.#heard(wait) ?? this.#hibernated(wait);
    if (why !== undefined) return `${why} within ${ofDelay}, which without its breaks began ${this.#ago(from)}`;
    if (this.#openings(member, process).some(({ to }) => fresh.from <= to)) return undefined;
    if (from < fresh.from) counts.add('delay continued after a break');
    if (now - fresh.from >= freshSilence * second.shortest) return undefined;
    return `a break in the reports to ${process} ended only ${this.#ago(fresh.from)}`;
  }

  /** The first 15 s of an absence count even with an election in them. A watch may show its start late. */
  #openings(member: string, process: string): readonly Span[] {
    const { store, status, now } = this.#world;
    const { history, watches, reports } = this.#sources;
    const pod = store.podOf(member);
    const opening = (from: number): Span => ({ from, to: Math.min(from + longestGap, now) });
    // A lost volume shows when the pod returns on another one.
    if (status.removal?.lostDisk === true) return history.creations(pod).map(opening);
    const listed = [store.shownId(member), pod].flatMap((entry) => this.#entries.get(entry)?.within(0, now) ?? []);
    const openings = listed.map(({ from }) => opening(from));
    const gone = history.goneSince(...placeOf(pod));
    if (gone === undefined) return openings;
    const shownAt = watches.goneSince(process, pod);
    const wasActive = shownAt <= now && reports.to(process).some(({ at }) => at < shownAt);
    return [...openings, opening(gone), ...(wasActive ? [opening(shownAt)] : [])];
  }

  #desired(wait: Wait): string | undefined {
    const { member, process, from, to } = wait;
    const { store, status, options, kubernetes, elsewhere } = this.#world;
    const { history, watches, reports } = this.#sources;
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
    const witnesses = reports.processes.filter((each) => this.#knownFrom(each, wait).length > 0);
    if ([process, ...witnesses].some((each) => watches.showed(each, pod, from))) return 'its pod existed';
    this.#world.counts.add('delay broken unobservably: a pod existed');
    return undefined;
  }

  /** A member that a user adds for a pod that is still to come gets a delay of its own. */
  #joined(wait: Wait): string | undefined {
    const isNew = this.#sources.reports.processes
      .flatMap((each) => this.#knownFrom(each, wait))
      .some(({ members }) => !members.includes(wait.member));
    return isNew ? 'it became a member only' : undefined;
  }

  #heard(wait: Wait): string | undefined {
    const { member, from, to } = wait;
    for (const process of this.#sources.reports.processes) {
      const sign = this.#knownFrom(process, wait)
        .flatMap(({ signs }) => signs.get(member) ?? [])
        .findLast(({ heardAt }) => heardAt > from);
      if (sign) return `${process} was shown that the leader heard it ${this.#ago(sign.heardAt)},`;
    }
    if (this.#store.heard(member, from, to).length > 0)
      this.#world.counts.add('delay broken unobservably: the member was heard');
    return undefined;
  }

  #hibernated({ from, to }: Wait): string | undefined {
    const rest = this.#store.hibernating.within(from, to).at(-1);
    return rest && `the store hibernated until ${this.#ago(rest.to)},`;
  }

  /** The reports to `witness` that bind the sender: its own, and those after which a predecessor still wrote a status. */
  #knownFrom(witness: string, { process, from, to }: Wait): readonly Report[] {
    const { reports } = this.#sources;
    const during = reports.to(witness).filter(({ at }) => at > from && at <= to);
    if (witness === process) return during;
    const takeover = reports.to(process)[0]?.sentAt ?? Infinity;
    const lastWrite = this.#writes.get(witness)?.findLast((write) => write.to <= takeover);
    return during.filter(({ deliveredAt }) => lastWrite !== undefined && deliveredAt <= lastWrite.from);
  }

  #ago(at: number): string {
    return `${((this.#world.now - at) / 1000).toFixed(1)} s ago`;
  }
}

function placeOf(pod: string): readonly [set: string, ordinal: number] {
  const [, set = '', ordinal] = /^(.*)-(\d+)$/.exec(pod) ?? [];
  return [set, Number(ordinal)];
}
