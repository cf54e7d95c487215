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

test('an alarm, which makes every pod not Ready, does not hold a replacement', () => {
  const world = store().responds('arc-0', { alarms: [{ name: 'CORRUPT', members: [] }] });
  for (const pod of ['arc-0', 'arc-1', 'arc-2']) world.pod(pod, { ready: false });
  expect(verdictOn(world)).toBeDefined();
});
