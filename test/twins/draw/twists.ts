import type { Seeded } from '../../simulation/engine/seeded.ts';
import type { Setup, Step } from '../history.ts';
import { drawFailingRelease, drawOutage, drawRepair, drawSecondChange } from './actions.ts';
import { type Plot, timeRepair } from './plot.ts';
import { weighted } from './weighted.ts';

const TWISTS = { none: (_: Seeded, plot: Plot) => plot, secondChange, suspension, lateAnnotation };

/** Adds what else a user does during a rollout. That matters during a hold, so a twist also makes a hold likely. */
export function withTwist(random: Seeded, plot: Plot): Plot {
  return TWISTS[weighted(random, { none: 52, secondChange: 25, suspension: 15, lateAnnotation: 8 })](random, plot);
}

function secondChange(random: Seeded, plot: Plot): Plot {
  // Of three voters, a failed template has already taken the only spare one.
  const setup = plot.setup.store.name === 'etcd' && random.chance(0.6) ? { ...plot.setup, replicas: 5 } : plot.setup;
  const change = random.chance(0.7) ? failingChange(random, plot) : plot.change;
  const second = { at: change.at + random.pick([5, 10, 15, 25]), ...drawSecondChange(random, setup) };
  const repair = drawRepair(random, second.do === 'release' ? second : change, setup);
  // The second change may have taken a spare voter, which shows only when one more pod goes down.
  const outage = { failure: drawOutage(random, setup), at: second.at + 5, lasts: random.pick([40, 40, 70]) };
  const incident = random.chance(0.5) ? outage : plot.incident;
  const repairAfter = incident === outage ? outage.at + 25 : second.at;
  return { setup, change, repair: timeRepair(random, repair, repairAfter), incident, further: [second] };
}

function suspension(random: Seeded, plot: Plot): Plot {
  const setup = rolling(plot.setup);
  const change = random.chance(0.8) ? failingChange(random, plot) : plot.change;
  const at = change.at + random.integer(8, 25);
  const resumption: Step[] = random.chance(0.5) ? [{ at: at + random.pick([10, 20, 40]), do: 'resume' }] : [];
  const repair = timeRepair(random, drawRepair(random, change, setup), at);
  // A failure would often hide what the suspension does.
  const incident = random.chance(0.5) ? plot.incident : undefined;
  return { setup, change, repair, incident, further: [{ at, do: 'suspend' }, ...resumption] };
}

function lateAnnotation(random: Seeded, plot: Plot): Plot {
  const setup = rolling(plot.setup);
  const { at } = plot.change;
  const further = [{ at: at + random.integer(60, 100), do: 'annotate' }] as const;
  if (random.chance(0.4)) {
    const change = plot.change.do === 'release' ? plot.change : failingChange(random, plot);
    return { ...plot, setup, change, repair: undefined, further };
  }
  // The annotation's purpose: new credentials in one step, with a template that restarts the pods.
  const store = setup.store.name === 'etcd' ? { ...setup.store, tls: true } : setup.store;
  const failure = { kind: 'credentials', secret: weighted(random, { same: 1, new: 1 }) } as const;
  const change = { at, do: 'release', release: 1, template: 'good' } as const;
  return { setup: { ...setup, store }, change, repair: undefined, incident: { failure, at, lasts: Infinity }, further };
}

function failingChange(random: Seeded, { change }: Plot): Step {
  return { at: change.at, ...drawFailingRelease(random) };
}

/** With OnDelete, there is no rollout to hold. */
function rolling(setup: Setup): Setup {
  return setup.strategy === 'OnDelete' ? { ...setup, strategy: 'RollingUpdate' } : setup;
}
