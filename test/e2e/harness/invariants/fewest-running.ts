import { repeated } from '../traffic/repeated.ts';
import type { Scene } from '../scene.ts';
import type { Store } from '../stores/store.ts';

/** Returns a function that gives the fewest pods that ran at once. */
export function fewestRunning(scene: Scene, store: Store): () => number {
  let fewest = Infinity;
  repeated(scene, async () => void (fewest = Math.min(fewest, store.running.length)));
  return () => fewest;
}
