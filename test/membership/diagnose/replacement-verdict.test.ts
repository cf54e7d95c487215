import { expect, test } from '@jest/globals';

import { assess } from '../../../src/membership/assess/assess.ts';
import { replacementVerdict } from '../../../src/membership/diagnose/pods/stop-verdict.ts';
import { knownSets, runningPod } from '../../../src/membership/plan/disruption/budget/guard-context.ts';
import { asRollout } from '../../../src/membership/plan/disruption/restart/restart.ts';
import type { Cluster } from '../cluster.ts';
import { stop } from '../plan/disruption/guarded.ts';
import { request, store } from '../plan/disruption/restarting.ts';

function verdictOn(world: Cluster, losses: readonly string[] = []) {
  const rolling = asRollout(assess(world.context()), request(world, { scope: ['arc-2'] }));
  const [[set], pod] = [knownSets(rolling.context), runningPod('arc-2', rolling.context.facts)];
  if (!set || !pod) throw new TypeError('arc-2 does not run');
  return replacementVerdict({ set, pod }, rolling, losses);
}

test('a voter that quorum can spare may be replaced, with the losses that were accepted', () => {
  expect(verdictOn(store())).toEqual({ loss: undefined });
  expect(verdictOn(store(), ['A stream.', 'A shard.'])).toEqual({ loss: 'A stream. A shard.' });
});

test('no voter is replaced while another is down', () => expect(verdictOn(stop(store(), 'arc-1'))).toBeUndefined());

const alarmed = (world: Cluster) => world.responds('arc-0', { alarms: [{ name: 'CORRUPT', members: [] }] });

test.each<[string, (world: Cluster) => Cluster, boolean]>([
  ['an alarm explains it', alarmed, true],
  ['there is no alarm', (world) => world, false],
  ['a lower pod is not live either', (world) => stop(alarmed(world).hangs('arc-1'), 'arc-2'), false],
])('decides on a replacement while no pod is Ready, and %s', (_, change, isAllowed) => {
  const world = store(5);
  for (const ordinal of [0, 1, 2, 3, 4]) world.pod(`arc-${ordinal}`, { ready: false });
  expect(verdictOn(change(world)) !== undefined).toBe(isAllowed);
});
