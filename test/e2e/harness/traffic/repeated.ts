import type { Scene } from '../scene.ts';

/** Milliseconds. */
const pause = 50;

/** Repeats `action`, ignoring its errors, until the returned function is called or the scenario ends. */
export function repeated(scene: Pick<Scene, 'onCleanup'>, action: () => Promise<void>): () => Promise<void> {
  let isOver = false;
  const run = async (): Promise<void> => {
    while (!isOver) {
      await action().catch(() => undefined);
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
  };
  const end = run();
  scene.onCleanup(() => (isOver = true));
  return async () => {
    isOver = true;
    await end;
  };
}
