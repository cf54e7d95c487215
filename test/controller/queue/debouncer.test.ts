import { expect, test } from '@jest/globals';

import { Debouncer } from '../../../src/controller/queue/debouncer.ts';
import { ManualClock } from '../../kube/manual-clock.ts';

/** `looks`: milliseconds from the beginning to each look at the key `mine`. */
function setUp() {
  const clock = new ManualClock();
  const start = clock.now().monotonic;
  const looks: number[] = [];
  const postpone: string[] = [];
  const debouncer = new Debouncer(clock, {
    add: (key) => void (key === 'mine' && looks.push(clock.now().monotonic - start)),
    postpone: (key) => void postpone.push(key),
  });
  const storm = (): void => {
    for (let other = 0; other < 31; other++) debouncer.add(`other-${other}`);
  };
  return { clock, debouncer, looks, postpone, storm };
}

test('however many events concern one RaftCluster: it is looked at once, a moment after the first', async () => {
  const { clock, debouncer, looks, postpone } = setUp();
  for (let event = 0; event < 100; event++) {
    debouncer.add('mine');
    await clock.advance(1);
  }
  await clock.advance(60_000);
  expect(looks).toEqual([150]);
  expect(postpone).toEqual([]);
});

test('a pass that begins meanwhile is that look; an event after its beginning has another', async () => {
  const { clock, debouncer, looks } = setUp();
  debouncer.add('mine');
  await clock.advance(100);
  debouncer.forget('mine');
  debouncer.add('mine');
  await clock.advance(60_000);
  expect(looks).toEqual([250]);
});

test('in a storm the look waits for its end, and takes the place of the poll; afterwards all is as before', async () => {
  const { clock, debouncer, looks, postpone, storm } = setUp();
  storm();
  debouncer.add('mine');
  await clock.advance(5000);
  debouncer.add('mine');
  await clock.advance(5000);
  expect(looks).toEqual([2000, 5150]);
  expect(postpone.filter((key) => key === 'mine')).toHaveLength(1);
});

test('a storm that never ends holds up no look for more than three seconds', async () => {
  const { clock, debouncer, looks, storm } = setUp();
  for (let step = 0; step < 20; step++) {
    storm();
    debouncer.add('mine');
    await clock.advance(500);
  }
  expect(looks).toEqual([3000, 6000, 9000]);
});
