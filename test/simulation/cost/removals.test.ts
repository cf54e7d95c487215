import { expect, test } from '@jest/globals';

import type { Exchange } from '../engine/exchange.ts';
import { Stage } from '../scenarios/stage.ts';

/** A request's server, method and resource, such as `store GET` or `api PUT raftclusters`. */
function kindOf({ origin, method, path }: Exchange): string {
  if (origin.startsWith('http:')) return `store ${method}`;
  return `api ${method} ${/\/(raftclusters|statefulsets|pods|events)\b/.exec(path)?.[1]}`;
}

/** Counts the requests from an ungraceful scale-down until all dead voters are removed and reported. */
async function costOf(replicas: number): Promise<Readonly<Record<string, number>>> {
  const spec = { removal: { delay: '30s' }, admin: { pollInterval: '60s' } };
  const stage = new Stage({ options: { spec } }, { seed: 1 });
  await stage.healthy();
  stage.world.network.route(() => ({ requestDelay: 0.5, responseDelay: 0.5, outcome: 'arrives' }));
  stage.store.ungraceful();
  const counts: Record<string, number> = {};
  stage.world.network.tap({
    sending: (exchange) => void (counts[kindOf(exchange)] = (counts[kindOf(exchange)] ?? 0) + 1),
  });
  stage.scale(replicas);
  await stage.pass(40_000);
  expect(stage.sent).toHaveLength(5 - replicas);
  return counts;
}

test('one removal needs few requests', async () => {
  const { 'store GET': reads, ...others } = await costOf(4);
  expect(others).toEqual({
    'store DELETE': 1,
    'api GET statefulsets': 1,
    'api GET pods': 1,
    // The pod is terminating, the pod is gone, 10 s and 20 s of silence, the removal starts, and the removal ends.
    'api PUT raftclusters': 6,
    // Settling, RemovingVoter, Removed.
    'api POST events': 3,
  });
  // This includes a poll every 10 s of the delay.
  expect(reads).toBeLessThanOrEqual(30);
});

test('the second of two removals needs fewer requests', async () => {
  const { 'store GET': reads, 'api PUT raftclusters': writes, 'store DELETE': removals } = await costOf(3);
  expect(removals).toBe(2);
  expect(writes).toBeLessThanOrEqual(9);
  expect(reads).toBeLessThanOrEqual(39);
});
