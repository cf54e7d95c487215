import { Seeded } from '../../simulation/engine/seeded.ts';
import type { History, Step } from '../history.ts';
import { drawPlot, stepsOf } from './plot.ts';
import { withTwist } from './twists.ts';

/** A restart reaches all seeds that are running, so few seeds draw one. */
const RESTART_CHANCE = 0.05;

/** Everything that a seed decides. The timing of the servers differs between runs. */
export function drawHistory(seed: number): History {
  const seeded = new Seeded(seed);
  const plot = withTwist(seeded.fork('twist'), drawPlot(seeded));
  const steps = [...stepsOf(plot), ...drawRestart(seeded.fork('restart'), plot.change)];
  return { setup: plot.setup, steps: steps.toSorted((a, b) => a.at - b.at) };
}

function drawRestart(random: Seeded, change: Step): readonly Step[] {
  return random.chance(RESTART_CHANCE) ? [{ at: change.at + random.integer(1, 30), do: 'restartOperator' }] : [];
}
