import { expect, test } from '@jest/globals';

import { render } from '../../../../../src/api/advice/message.ts';
import { assess } from '../../../../../src/membership/assess/assess.ts';
import { explain } from '../../../../../src/membership/diagnose/advice/explain.ts';
import { replacementHold } from '../../../../../src/membership/plan/disruption/restart/replacement.ts';
import { asRollout } from '../../../../../src/membership/plan/disruption/restart/restart.ts';
import type { Cluster } from '../../../cluster.ts';
import { parallel, stop } from '../guarded.ts';
import { request, store, withStorage } from '../restarting.ts';

function holdOf(name: string, world: Cluster, excused = [name]): string | undefined {
  const cluster = assess(world.context());
  const { sets, pods } = cluster.context.facts;
  const [set, pod] = [sets.get('arc'), pods.get(name)];
  if (typeof set !== 'object' || typeof pod !== 'object') throw new Error(`there is no pod ${name}`);
  const hold = replacementHold({ set, pod }, asRollout(cluster, request(world, { scope: [name] })), excused);
  return hold && render(explain(hold.message, cluster));
}

const alarmed = (world: Cluster) => world.responds('arc-0', { alarms: [{ name: 'CORRUPT', members: ['arc-2'] }] });

test('a pod that has only just failed may be replaced, and so may one whose storage is unknown', () => {
  expect(holdOf('arc-1', stop(store(), 'arc-1'))).toBeUndefined();
  expect(holdOf('arc-0', withStorage({ kind: 'unknown', cause: 'it is not shown' }))).toBeUndefined();
});

test('a live pod waits for a broken one', () => {
  expect(holdOf('arc-1', stop(store(5, parallel), 'arc-3'))).toContain('Pod arc-3 is not Ready');
});

test('a held pod counts against a new template, unless it is excused', () => {
  const world = () =>
    stop(stop(store(5, parallel), 'arc-1'), 'arc-3')
      .set('arc', { revision: 'new' })
      .terminating('arc-3');
  expect(holdOf('arc-1', world())).toContain('Pod arc-3 is not Ready');
  expect(holdOf('arc-1', world(), ['arc-1', 'arc-3'])).toBeUndefined();
});

test('with OrderedReady, only an alarm excuses a lower pod that is not Ready, and only if that pod is live', () => {
  const unready = () => stop(store(5), 'arc-2').pod('arc-1', { ready: false });
  expect(holdOf('arc-2', unready())).toContain('With OrderedReady');
  expect(holdOf('arc-2', alarmed(unready()))).toBeUndefined();
  expect(holdOf('arc-2', alarmed(unready().hangs('arc-1')))).toContain('With OrderedReady');
});
