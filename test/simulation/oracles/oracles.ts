import type { World } from '../world/world.ts';
import { Delays } from './absences/delays.ts';
import { MembersInSync } from './absences/members-in-sync.ts';
import { Outliving } from './absences/outliving.ts';
import { Reports } from './absences/reports.ts';
import { Watches } from './absences/watches.ts';
import { Admissions } from './admissions.ts';
import type { BudgetHistory } from './budget-history.ts';
import { Disruptions } from './disruptions.ts';
import { Advice } from './evictions/advice.ts';
import { OwnEvictions } from './evictions/own-evictions.ts';
import { KubeHistory } from './kube-history.ts';
import { Reads } from './reads.ts';
import { Requests } from './requests.ts';
import { Sends } from './sends.ts';
import { Steps } from './steps.ts';
import { Departures } from './streams/departures.ts';
import { Evacuations } from './streams/evacuations.ts';
import { Losses } from './streams/losses.ts';
import { TakenBack } from './taken-back.ts';
import type { Violation } from './violation.ts';
import { Writes } from './writes.ts';

/** Checks the invariants from the start of a run. Any violation fails the run. */
export class Oracles {
  readonly history: KubeHistory;
  readonly sends: Sends;
  readonly outliving: Outliving;
  readonly budgets: BudgetHistory;
  readonly ownEvictions: OwnEvictions;
  /** Only with NATS. */
  readonly evacuations: Evacuations | undefined;
  readonly #world: World;
  readonly #violations: Violation[] = [];

  constructor(world: World) {
    this.#world = world;
    const report = (rule: string, message: string): void => this.fail(rule, message);
    this.history = new KubeHistory(world.kubernetes.objects);
    const reads = new Reads(world);
    this.sends = new Sends(world, this.history, reads, report);
    const sources = { history: this.history, reports: new Reports(world), watches: new Watches(world) };
    void new Delays(world, sources, report);
    this.outliving = new Outliving(world, sources, report);
    void new MembersInSync(world, sources, report);
    void new Steps(world, reads, report);
    void new Admissions(world, reads, report);
    void new TakenBack(world, report);
    this.budgets = new Disruptions(world, report).budgets;
    this.ownEvictions = new OwnEvictions(world, report);
    void new Advice(world, report);
    void new Writes(world, report);
    void new Requests(world, this.history, report);
    if (world.options.store !== 'Nats') return;
    void new Departures(world, new Losses(world, report), report);
    this.evacuations = new Evacuations(world, reads, report);
  }

  get isBroken(): boolean {
    const { defects, kubernetes } = this.#world;
    return this.#violations.length + defects.length + kubernetes.objects.defects.length > 0;
  }

  /** In the order in which they were found. */
  get violations(): readonly Violation[] {
    const { defects, now, kubernetes } = this.#world;
    const ownDefects = [...defects, ...kubernetes.objects.defects].map((message) => ({ rule: 'S0', at: now, message }));
    return [...this.#violations, ...ownDefects];
  }

  fail(rule: string, message: string): void {
    this.#violations.push({ rule, at: this.#world.now, message });
    this.#world.trace.log('oracle', `${rule}: ${message}`);
  }
}
