import { repeated } from './repeated.ts';
import type { Scene } from '../scene.ts';

/**
 * Starts a write every 50 ms without waiting for earlier ones, so that one stopped pod causes no pause. The returned
 * function stops that, and returns the longest time without an acknowledgement, in milliseconds.
 */
export function measurePause(scene: Pick<Scene, 'onCleanup'>, write: () => Promise<void>): () => Promise<number> {
  let [last, longest] = [performance.now(), 0];
  const acknowledged = (): void => {
    longest = Math.max(longest, performance.now() - last);
    last = performance.now();
  };
  const writes: Promise<void>[] = [];
  const stop = repeated(scene, () => {
    writes.push(write().then(acknowledged, () => undefined));
    return Promise.resolve();
  });
  return async () => {
    await stop();
    acknowledged();
    const result = longest;
    await Promise.all(writes);
    return result;
  };
}
