import type { Seeded } from '../../simulation/engine/seeded.ts';
import type { Action, Failure, Setup, Step } from '../history.ts';
import { drawChange, drawFailure, drawRepair } from './actions.ts';
import { drawSetup } from './setup.ts';
import { weighted } from './weighted.ts';

/** Seconds in which the client writes before the first step. */
const LEAD = 5;

/** A history by the roles of its steps, so that a twist can replace or move one. */
export interface Plot {
  readonly setup: Setup;
  readonly change: Step;
  readonly repair: Step | undefined;
  readonly incident: Incident | undefined;
  /** What a twist has added. */
  readonly further: readonly Step[];
}

interface Incident {
  readonly failure: Failure;
  readonly at: number;
  /** Seconds until it passes. Infinity if it never does. */
  readonly lasts: number;
}

/** One change, at most one repair, and at most one failure. */
export function drawPlot(seeded: Seeded): Plot {
  const setup = drawSetup(seeded.fork('setup'));
  const failure = drawFailure(seeded.fork('failure'), setup);
  const action = drawChange(seeded.fork('change'), setup);
  const repair = drawRepair(seeded.fork('repair'), action, setup);

  const timing = seeded.fork('timing');
  const first = weighted(timing, { failure: 4, change: 3, both: 2 });
  const gap = timing.pick([2, 5, 8, 15, 35]);
  const change = { at: LEAD + (first === 'failure' && failure ? gap : 0), ...action };
  const passes = timing.chance(failure?.kind === 'credentials' ? 0.2 : 0.85);
  const lasts = failure && passes ? timing.pick([10, 20, 40, 40, 70, 120]) + timing.integer(0, 4) : Infinity;
  const incident = failure && { failure, at: LEAD + (first === 'change' ? gap : 0), lasts };
  return { setup, change, repair: timeRepair(timing, repair, change.at), incident, further: [] };
}

/** Schedules a repair some time after the second `after`. */
export function timeRepair(random: Seeded, repair: Action | undefined, after: number): Step | undefined {
  return repair && { at: after + random.pick([5, 10, 20, 40, 70]), ...repair };
}

/** In no particular order. */
export function stepsOf({ change, repair, incident, further }: Plot): readonly Step[] {
  return [change, ...(incident ? stepsOfIncident(incident) : []), ...(repair ? [repair] : []), ...further];
}

function stepsOfIncident({ failure, at, lasts }: Incident): readonly Step[] {
  const start = { at, do: 'fail', failure } as const;
  return lasts === Infinity ? [start] : [start, { at: at + lasts, do: 'recover', failure }];
}
