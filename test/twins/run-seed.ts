import { setTimeout as sleep } from 'node:timers/promises';

import type { Cluster } from './cluster.ts';
import { describeAction, endOf, type History } from './history.ts';
import { judge, type Judgement, type Outcome } from './judge.ts';
import { recordChanges, recordEnd } from './record.ts';
import { createStore } from './stores/create.ts';
import type { Site } from './stores/store.ts';
import type { Timeline } from './timeline.ts';
import { Twin } from './twin.ts';
import { PATIENCE, User } from './user.ts';

/** Seconds by which two runs of one history can differ: a command's start, elections and restart backoffs. */
const JITTER = 15;
/** Seconds without a change after which a healthy twin has settled, and one whose user has no command left. */
const SETTLED = { healthy: 8, stuck: 25 };
/** Seconds after the last step at which twins that keep changing are judged. */
const LIMIT = 240;

export interface SeedResult extends Judgement {
  readonly guarded: Outcome;
  readonly plain: Outcome;
  readonly commands: readonly string[];
}

/** Runs one history in both twins, in lockstep. */
export async function runSeed(
  cluster: Cluster,
  seed: number,
  history: History,
  timeline: Timeline,
): Promise<SeedResult> {
  const { setup } = history;
  const create = (site: Site) => createStore(site, setup.store);
  const twins = [
    new Twin(cluster, timeline, { seed, setup, create }, 'guarded'),
    new Twin(cluster, timeline, { seed, setup, create }, 'plain'),
  ] as const;
  const user = new User(cluster, twins[0], timeline);
  const end = endOf(history);
  try {
    await Promise.all(twins.map((twin) => twin.start()));
    while (timeline.now <= end || (timeline.now < end + LIMIT && !haveSettled(...twins, user))) {
      const actions = history.steps.filter(({ at }) => at === timeline.now);
      if (actions[0] === history.steps[0] && !twins.every(({ client }) => client.isServing))
        throw new Error('no write succeeded before the first step');
      for (const action of actions) timeline.note('BOTH', describeAction(action));
      await Promise.all([
        sleep(1000, undefined, { signal: cluster.signal }),
        ...twins.map((twin) => twin.tick(actions)),
      ]);
      for (const twin of twins) recordChanges(cluster, twin, timeline);
      user.tick();
      timeline.now++;
    }
    if (cluster.operator.over) throw new Error(`the operator exited: ${cluster.operator.logTail()}`);
    const [guarded, plain] = await Promise.all([twins[0].outcome(), twins[1].outcome()]);
    return { ...judge(guarded, plain, PATIENCE + JITTER), guarded, plain, commands: user.commands };
  } finally {
    user.interrupt();
    for (const twin of twins) await recordEnd(cluster, twin, timeline);
    await Promise.all(twins.map((twin) => twin.remove()));
  }
}

function haveSettled(guarded: Twin, plain: Twin, user: User): boolean {
  // A crash loop can change readiness for ever.
  const isSteady = (twin: Twin) =>
    twin.quietFor >= (twin.isHealthy ? SETTLED.healthy : SETTLED.stuck) || twin.stalledFor >= 2 * PATIENCE;
  const hasGivenUp = guarded.stalledFor > PATIENCE + 5 && user.idleFor >= SETTLED.stuck;
  return isSteady(plain) && isSteady(guarded) && (guarded.isHealthy ? user.idleFor > 0 : hasGivenUp);
}
