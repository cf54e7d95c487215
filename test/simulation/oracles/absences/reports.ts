import type { Exchange } from '../../engine/exchange.ts';
import { quorumOf } from '../../store/raft/configuration.ts';
import type { World } from '../../world/world.ts';

/** What was true when the leader of the real cluster responded to an operator. */
export interface Report {
  readonly at: number;
  readonly sentAt: number;
  readonly deliveredAt: number;
  /** The leader's member ID. */
  readonly leader: string;
  /** The leader's process and term. */
  readonly reign: string;
  readonly members: readonly string[];
  /** The members of which the response proves a sign of life. */
  readonly signs: ReadonlyMap<string, Sign>;
}

export interface Sign {
  /** The last contact. */
  readonly heardAt: number;
  /** The earliest time at which it can have been, as far as the responses show. */
  readonly notBefore: number;
}

interface Response extends Omit<Report, 'signs' | 'deliveredAt'> {
  /** The leader's process, whose records outlast a term. */
  readonly listener: string;
  /** Undefined unless the response truthfully shows the leader's records of contact. */
  readonly contacts: ReadonlyMap<string, number | undefined> | undefined;
}

/** A store that dates contacts may report with this delay. Milliseconds. */
const reportAge = 2_500;

/** An operator dates a record by the first of the requests with which it reads a node. Milliseconds. */
const readTime = 50;

/** The responses of a leader with a quorum that have reached each operator process: all that it can know of the store. */
export class Reports {
  readonly #world: World;
  readonly #inTransit = new WeakMap<Exchange, Response>();
  readonly #reports = new Map<string, Report[]>();
  /** The last response with records, by process. */
  readonly #baselines = new Map<string, Response>();
  /** The last one to any process. The status passes it on to a successor. */
  #latest: Response | undefined;
  readonly #watchers: ((process: string, report: Report) => void)[] = [];

  constructor(world: World) {
    this.#world = world;
    world.network.tap({
      responded: (exchange, status) => this.#responded(exchange, status),
      delivered: (exchange) => this.#delivered(exchange),
    });
  }

  /** The processes that have had a report. */
  get processes(): readonly string[] {
    return [...this.#reports.keys()];
  }

  /** Oldest first. */
  to(process: string): readonly Report[] {
    return this.#reports.get(process) ?? [];
  }

  onReport(watcher: (process: string, report: Report) => void): void {
    this.#watchers.push(watcher);
  }

  #responded(exchange: Exchange, status: number): void {
    const { store, now } = this.#world;
    if (status !== 200 || exchange.origin.startsWith('https:')) return;
    const showsContacts = store.records.areShownBy(exchange);
    if (!showsContacts && !store.isRead(exchange)) return;
    const { leader, committed } = store;
    if (!leader || store.nodeAtOrigin(exchange.origin) !== leader) return;
    if (store.liveVoters.length < quorumOf(committed)) return;
    const members = committed.map(({ id }) => id);
    const contacts =
      showsContacts && leader.faults.areViewsSound
        ? new Map(members.map((id) => [id, store.records.lastContact(leader.name, id)]))
        : undefined;
    const reign = `${leader.name} ${leader.raft.disk.term}`;
    this.#inTransit.set(exchange, {
      at: now,
      sentAt: exchange.sentAt,
      leader: leader.id,
      listener: leader.name,
      reign,
      members,
      contacts,
    });
  }

  #delivered(exchange: Exchange): void {
    const response = this.#inTransit.get(exchange);
    if (response === undefined) return;
    const { name } = exchange.process;
    const { at, sentAt, leader, reign, members, contacts } = response;
    const signs = this.#signsIn(response, this.#baselines.get(name) ?? this.#latest);
    const report = { at, sentAt, deliveredAt: this.#world.now, leader, reign, members, signs };
    if (contacts) {
      this.#baselines.set(name, response);
      this.#latest = response;
    }
    const reports = this.#reports.get(name) ?? [];
    this.#reports.set(name, reports);
    reports.splice(reports.findLastIndex((earlier) => earlier.at <= at) + 1, 0, report);
    for (const watcher of this.#watchers) watcher(name, report);
  }

  #signsIn({ contacts, listener }: Response, baseline: Response | undefined): Report['signs'] {
    const signs = new Map<string, Sign>();
    for (const [member, heardAt] of contacts ?? []) {
      if (heardAt === undefined) continue;
      if (this.#world.store.records.areDated) signs.set(member, { heardAt, notBefore: heardAt - reportAge });
      else if (baseline?.listener === listener && heardAt > baseline.at)
        signs.set(member, { heardAt, notBefore: baseline.sentAt - readTime });
    }
    return signs;
  }
}
