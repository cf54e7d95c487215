import type { Cluster } from './cluster.ts';
import type { History } from './history.ts';
import { Lockstep, type SeedResult } from './lockstep.ts';
import { recordEnd } from './record.ts';
import { createStore } from './stores/create.ts';
import type { Site } from './stores/store.ts';
import type { Timeline } from './timeline.ts';
import { Twin } from './twin.ts';

/** Installs both twins, runs one history in them, and removes them. */
export async function runSeed(
  cluster: Cluster,
  seed: number,
  history: History,
  timeline: Timeline,
): Promise<SeedResult> {
  const { setup } = history;
  const blueprint = { seed, setup, create: (site: Site) => createStore(site, setup.store), isBehindService: true };
  const twins = [
    new Twin(cluster, timeline, blueprint, 'guarded'),
    new Twin(cluster, timeline, blueprint, 'plain'),
  ] as const;
  try {
    await Promise.all(twins.map((twin) => twin.start()));
    // Only now, because a pod may exit a few times while its cluster forms.
    if (setup.backoff === 'kubelet') for (const twin of twins) cluster.bed.agent.backOffAsKubelet(twin.namespace);
    return await new Lockstep(cluster, history, timeline, twins).run();
  } finally {
    for (const twin of twins) await recordEnd(cluster, twin, timeline);
    await Promise.all(twins.map((twin) => twin.remove()));
  }
}
