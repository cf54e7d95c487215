import { Seeded } from '../engine/seeded.ts';
import { Oracles } from '../oracles/oracles.ts';
import { expectRightVerdict } from '../oracles/progress/verdict.ts';
import type { Violation } from '../oracles/violation.ts';
import { World } from '../world/world.ts';
import { diskFault } from './classes/disks.ts';
import { conditionsOf } from './classes/network.ts';
import { bypassFault, fixTemplates } from './classes/rollouts.ts';
import { scalingFault } from './classes/scaling.ts';
import { heal } from './classes/store.ts';
import { createStreams } from './classes/streams.ts';
import { desiredSize } from './classes/users.ts';
import { expectDesiredSize } from './desired-size.ts';
import { firstLastingSeed, runLasting } from './lasting/run-lasting.ts';
import { calm, expectRest } from './rest.ts';
import { mostSteps, type Run } from './run.ts';
import { shapeOf, withAbsence, withHazard } from './shape.ts';
import type { Shape } from './shape.ts';
import type { Stage, Fault } from './fault.ts';
import { drawUserAction, drawDisruption, drawStreamFault, drawFault } from './faults.ts';
import { expectUnblocked } from './unblocked.ts';
import { followRemedies } from './user/follow-remedies.ts';
import { endRecreationLoops } from './user/recreation-loop.ts';

/** The result of one seed. */
export interface Outcome extends Omit<Run, 'oracles'> {
  readonly seed: number;
  /** The trace hash, which is the same for equal runs on any machine. */
  readonly hash: string;
  readonly violations: readonly Violation[];
  readonly counts: readonly (readonly [string, number])[];
  /** The number of events, and the virtual duration in milliseconds. */
  readonly steps: number;
  readonly lasted: number;
}

export interface SeedOptions {
  /** Injects only the faults with these numbers, for shrinking. */
  readonly only?: ReadonlySet<number>;
  /** False: a seed gets no hazard, bypass or absence, and keeps all its other faults. */
  readonly hazards?: boolean;
}

/** Endings after which scaling is not expected to continue. */
const beyondRepair: ReadonlySet<string> = new Set([
  'the store lost what was committed',
  'quorum lost',
  'no leader',
  'split brain',
  'a set is missing',
  'hibernating',
]);

/** The first action happens within this many milliseconds. */
const soon = 3_000;
/** Milliseconds: the guard is usually active by then, and most of the run is still to come. */
const hazardStart = [5_000, 25_000] as const;

/** Runs one seed, and stops at the first violation. */
export async function runSeed(seed: number, options: SeedOptions = {}): Promise<Outcome> {
  const { oracles, ...run } = await (seed < firstLastingSeed
    ? runPassing(seed, options)
    : runLasting(seed, options.only));
  const { operators, trace, timeline, counts } = run.world;
  for (const operator of operators) operator.crash();
  const { steps, now: lasted } = timeline;
  return { ...run, seed, hash: trace.hash, violations: oracles.violations, counts: counts.all, steps, lasted };
}

/** Builds a cluster, injects faults at random times, ends them, and waits for it to settle. */
async function runPassing(seed: number, { only, hazards = true }: SeedOptions): Promise<Run> {
  const { world, shape, random } = shapedWorld(seed, hazards);
  const oracles = new Oracles(world);
  const { timeline, trace } = world;
  const stage = stageOf(world, shape.elects);
  const isBroken = (): boolean => oracles.isBroken;
  timeline.mostSteps = mostSteps;
  await world.formed();
  if (shape.streams > 0) createStreams(world, random.fork('streams'));
  world.apply();
  for (let started = 0; started < shape.operators; started++) stage.start();
  await world.pass(world.random.fork('begin').between(1_000, 20_000));
  const begin = world.now;
  const happened = new Set<number>();
  const count = shape.events + shape.sizes + shape.disks + shape.scalings + shape.disruptions + shape.streams;
  const extras = hazards ? extraFaults(shape, random) : [];
  for (let number = 0; number < count + extras.length; number++) {
    // Drawn even if it is skipped, so that skipping one fault does not change the others.
    const forked = random.fork(`trouble ${number}`);
    // A user action comes first, so that the operator has work to do during the faults.
    const isFirst = number === 0 && shape.hazard === undefined;
    const hazard = extras[number - count];
    const at =
      begin + (hazard ? forked.between(...hazardStart) : forked.between(0, isFirst ? soon : shape.faultDuration));
    const fault = hazard ?? faultOf(number, shape, forked);
    if (only !== undefined && !only.has(number)) continue;
    timeline.at(at, () => {
      const what = fault.happen({ ...stage, random: forked });
      world.counts.add(what === undefined ? `${fault.name}: could not` : fault.name);
      if (what === undefined) return;
      trace.log('fault', `#${number} ${what}`);
      happened.add(number);
    });
  }
  await timeline.run(begin + shape.faultDuration, isBroken);
  let end = 'violated';
  if (!isBroken()) {
    stage.undoAll();
    if (seed < 0) fixTemplates(world);
    heal({ world });
    conditionsOf(world).calm();
    calm(world, stage);
    if (seed < 0) endRecreationLoops(world, oracles);
    end = await expectRest(world, oracles, isBroken, seed % 200 === 0);
    if (!beyondRepair.has(end)) await expectDesiredSize(world, oracles);
    if (seed < 0) await expectUnblocked(world, oracles);
    if (seed < 0) await followRemedies(world, oracles);
    await expectRightVerdict(world, oracles);
    if (isBroken()) end = 'violated';
  }
  return { world, oracles, end, happened };
}

function extraFaults({ hazard, world }: Shape, random: Seeded): readonly Fault[] {
  const isBypassed = world.seed < 0 && random.fork('bypass').chance(0.2);
  return [hazard ?? [], isBypassed ? bypassFault : []].flat();
}

function faultOf(number: number, { events, sizes, disks, scalings, disruptions }: Shape, forked: Seeded): Fault {
  if (number >= events + sizes + disks + scalings + disruptions) return drawStreamFault(forked);
  if (number >= events + sizes + disks + scalings) return drawDisruption(forked);
  if (number >= events + sizes + disks) return scalingFault;
  if (number >= events + sizes) return diskFault;
  if (number >= events) return desiredSize;
  return number === 0 ? drawUserAction(forked) : drawFault(forked);
}

function shapedWorld(seed: number, hazards: boolean) {
  const random = new Seeded(seed).fork('search');
  const usual = shapeOf(seed, random.fork('shape'));
  const shape = hazards ? withAbsence(withHazard(usual, random.fork('hazard')), random.fork('absence')) : usual;
  const world = new World(shape.world);
  conditionsOf(world);
  if (seed < 0) world.kubernetes.rolloutPolicy.install();
  return { world, shape, random };
}

interface OpenStage extends Stage {
  readonly undoAll: () => void;
}

function stageOf(world: World, elects: boolean): OpenStage {
  const undone = new Set<() => void>();
  const random = world.random.fork('stage');
  return {
    world,
    random,
    get operators() {
      return world.operators;
    },
    start: () => {
      const rate = random.pick([1, 1, 1, 0.9, 1.1]);
      world.startOperator({ elects, clock: { rate, ahead: random.pick([0, 0, -90_000, 90_000]) } });
    },
    later: (delay, undo) => {
      const once = (): void => void (undone.delete(once) && undo());
      undone.add(once);
      world.timeline.after(delay, once);
    },
    undoAll: () => {
      for (const undo of undone) undo();
    },
  };
}
