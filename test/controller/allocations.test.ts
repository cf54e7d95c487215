import { GCProfiler } from 'node:v8';

import { expect, test } from '@jest/globals';

import { ClusterState } from '../../bench/scale/store/state.ts';
import { view } from '../../bench/scale/store/arc-view.ts';
import { createArcDriver } from '../../src/stores/arc/driver.ts';
import { World } from './fakes/world.ts';

const arc = createArcDriver();

/** The responses of five Arc nodes, by pod origin. */
function responses(): ReadonlyMap<string, Buffer> {
  const state = new ClusterState(0);
  return new Map(
    state.voters.map((ordinal) => [
      `http://10.0.0.${ordinal + 1}:8000`,
      Buffer.from(JSON.stringify(view(state, ordinal)).replaceAll('arc-0-', 'arc-')),
    ]),
  );
}

/** Bytes that `work` allocates, as far as the garbage collector sees them. */
async function allocatedBy(work: () => Promise<void>): Promise<number> {
  const profiler = new GCProfiler();
  let last = process.memoryUsage().heapUsed;
  let bytes = 0;
  profiler.start();
  await work();
  for (const { beforeGC, afterGC } of profiler.stop()?.statistics ?? []) {
    bytes += beforeGC.heapStatistics.usedHeapSize - last;
    last = afterGC.heapStatistics.usedHeapSize;
  }
  return bytes + process.memoryUsage().heapUsed - last;
}

test('a poll of five healthy Arc voters allocates little, because garbage collection takes a fifth of the time at scale', async () => {
  const world = World.healthy();
  const bodies = responses();
  world.store.reading = async (_, node) => {
    const send = async () => ({ status: 200, headers: {}, body: bodies.get(node.origin) ?? Buffer.alloc(0) });
    return arc.read({ ...node, http: { ...node.http, send } });
  };
  const poll = async (times: number): Promise<void> => {
    for (let time = 0; time < times; time++) {
      await world.clock.advance(60_000);
      await world.reconcile();
    }
  };
  await poll(200);
  const each = (await allocatedBy(async () => poll(200))) / 200;
  expect(world.status()).toMatchObject({ liveVoters: 5 });
  expect(each / 1024).toBeLessThan(340);
});
