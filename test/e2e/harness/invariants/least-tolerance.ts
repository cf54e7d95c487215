import { repeated } from '../traffic/repeated.ts';
import type { Scene } from '../scene.ts';
import type { Store } from '../stores/store.ts';

/** Samples the fault tolerance from a node's voter list. The returned function stops and returns the minimum. */
export function leastTolerance(
  scene: Pick<Scene, 'onCleanup'>,
  store: Store,
  node: { readonly voters: () => Promise<readonly string[]> },
): () => Promise<number> {
  let lowest = Infinity;
  const stop = repeated(scene, async () => {
    const voters = await node.voters();
    // Count processes, because a live node may respond late on a busy machine.
    const live = voters.filter((name) => store.running.some(({ key }) => key === store.pod(name))).length;
    // Discard the sample if a member was removed meanwhile: its stopped pod would count as a missing voter.
    if ((await node.voters()).length !== voters.length) return;
    lowest = Math.min(lowest, live - Math.floor(voters.length / 2) - 1);
  });
  return async () => {
    await stop();
    return lowest;
  };
}
