import type { World } from '../../world/world.ts';
import { Health } from './health.ts';
import {
  earlyMissingMember,
  earlyPage,
  missingPage,
  overdueBy,
  resetAge,
  showsMissingMember,
  showsOutage,
} from './pages.ts';
import { lateRemoval } from './removals.ts';
import { verdictLag, wrongVerdict } from './verdict.ts';
import { Backlog, delayOf, type OpenWork } from './work.ts';

/** Milliseconds between two samples of the world. */
const interval = 250;
/** The `for` of `RaftClusterStalled`. Milliseconds. */
const alertTime = 300_000;

/** L5 to L7, V1 and V2: while faults continue, dead members are removed, every wait ends or calls for the user, and the verdict is right. */
export class Progress {
  readonly #world: World;
  readonly #report: (rule: string, message: string) => void;
  readonly #health: Health;
  readonly #backlog: Backlog;
  #open: readonly OpenWork[] = [];
  /** The last time at which the status showed no outage. */
  #shownUpAt = 0;
  /** The last times at which the status showed no missing member, and at which its verdict fitted the world. */
  #shownCompleteAt = 0;
  #rightAt = 0;

  constructor(world: World, report: (rule: string, message: string) => void) {
    this.#world = world;
    this.#report = report;
    this.#health = new Health(world);
    this.#backlog = new Backlog(world);
    this.#sample();
  }

  /** Undefined while there is more to check. */
  get end(): string | undefined {
    if (this.#open.length === 0) return 'finished';
    const paged = this.#open.find((work) => overdueBy(work, this.#world) > alertTime);
    return paged && `calls for the user: ${paged.kind}`;
  }

  #sample(): void {
    const world = this.#world;
    this.#health.sample();
    const open = this.#backlog.sample();
    this.#open = open;
    for (const work of open.filter(({ kind }) => kind === 'removal'))
      this.#check('L5', lateRemoval(work, this.#health.since(work.since), delayOf(world)));
    this.#check('L6', missingPage(open, world) ?? resetAge(open, world));
    if (!showsOutage(world)) this.#shownUpAt = world.now;
    this.#check('L7', earlyPage(open, world.now - this.#shownUpAt, world));
    if (!showsMissingMember(world)) this.#shownCompleteAt = world.now;
    this.#check('L7', earlyMissingMember(open, world.now - this.#shownCompleteAt, world));
    const wrong = wrongVerdict(world);
    if (!wrong) this.#rightAt = world.now;
    else if (world.now - this.#rightAt > verdictLag) this.#report(wrong.rule, wrong.message);
    world.timeline.after(interval, () => this.#sample());
  }

  #check(rule: string, violation: string | undefined): void {
    if (violation !== undefined) this.#report(rule, violation);
  }
}
