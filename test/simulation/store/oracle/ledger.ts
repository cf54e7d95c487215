import type { Configuration } from '../raft/configuration.ts';
import type { Disk } from '../raft/disk.ts';
import type { Entry } from '../raft/entry.ts';

export interface Reign {
  readonly at: number;
  readonly id: string;
  /** Of the process. */
  readonly name: string;
  readonly term: number;
  readonly lineage: number;
}

/** The committed entries that descend from one bootstrap. */
export interface History {
  readonly lineage: number;
  readonly entries: readonly Entry[];
  /** The last committed one. */
  readonly configuration: Configuration;
}

interface Page {
  readonly lineage: number;
  readonly entries: Entry[];
  configuration: Configuration;
}

/** Every committed entry and every leader across all nodes: the ground truth, which no single view shows. */
export class Ledger {
  readonly reigns: Reign[] = [];
  /** Violations of Raft's safety properties. Only a lost disk may cause any. */
  readonly breaches: string[] = [];
  /** Committed entries that were replaced and are no longer part of any history. */
  readonly rewritten: Entry[] = [];
  /** Committed entries in whose place a later leader has committed others. */
  readonly overwritten: Entry[] = [];
  /** Lineages that empty pods bootstrapped beside the real cluster. They are never the real one, however long they grow. */
  readonly twins = new Set<number | undefined>();
  readonly #pages = new Map<number, Page>();
  readonly #disks: () => Iterable<Disk>;
  readonly #watchers: (() => void)[] = [];

  /** `disks` returns the disks that pods currently use. */
  constructor(disks: () => Iterable<Disk>) {
    this.#disks = disks;
  }

  /** The lineage once had a leader, but no pod has its data any more. A new bootstrap creates a different cluster. */
  isExtinct(lineage: number): boolean {
    return !this.#isKept((disk) => disk.lineage === lineage) && this.reigns.some((reign) => reign.lineage === lineage);
  }

  get histories(): readonly History[] {
    return [...this.#pages.values()];
  }

  /** After a split, the real cluster is the one with the longest committed history that some pod still has. */
  get real(): History | undefined {
    let longest: History | undefined;
    for (const page of this.#pages.values()) {
      if (this.twins.has(page.lineage) || (this.#pages.size > 1 && this.isExtinct(page.lineage))) continue;
      if (longest === undefined || page.entries.length > longest.entries.length) longest = page;
    }
    return longest;
  }

  /** `watcher` is called after a configuration, or the first entry of a term, has been committed. */
  onChange(watcher: () => void): void {
    this.#watchers.push(watcher);
  }

  led(reign: Reign): void {
    const rival = this.reigns.find(({ term, lineage, name }) => {
      return term === reign.term && lineage === reign.lineage && name !== reign.name;
    });
    if (rival !== undefined) this.breaches.push(`${rival.name} and ${reign.name} both led term ${reign.term}`);
    this.reigns.push(reign);
  }

  committed(name: string, entry: Entry): void {
    const page = this.#pageOf(entry.lineage);
    const known = page.entries[entry.index - 1];
    if (known === undefined) {
      page.entries[entry.index - 1] = entry;
      if (entry.payload.kind === 'configuration') page.configuration = entry.payload.configuration;
    } else if (known !== entry) {
      this.breaches.push(`${name} committed another entry ${entry.index}: term ${entry.term}, not ${known.term}`);
      this.overwritten.push(known);
      if (this.#isKept((disk) => disk.entry(known.index) === known)) this.rewritten.push(entry);
      else this.#rewrite(page, entry);
    }
    if (known !== entry && entry.payload.kind !== 'command') for (const watcher of this.#watchers) watcher();
  }

  /** The store has lost its committed entries from this index on, so the new entries become the history. */
  #rewrite(page: Page, entry: Entry): void {
    this.rewritten.push(...page.entries.splice(entry.index - 1));
    page.entries.push(entry);
    for (const { payload } of page.entries)
      if (payload.kind === 'configuration') page.configuration = payload.configuration;
  }

  #isKept(holds: (disk: Disk) => boolean): boolean {
    for (const disk of this.#disks()) if (holds(disk)) return true;
    return false;
  }

  #pageOf(lineage: number): Page {
    const known = this.#pages.get(lineage);
    if (known !== undefined) return known;
    const page: Page = { lineage, entries: [], configuration: [] };
    this.#pages.set(lineage, page);
    return page;
  }
}
