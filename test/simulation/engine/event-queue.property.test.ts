import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { EventQueue } from './event-queue.ts';
import type { Timer } from '../../../src/ports/clock.ts';

const step = fc.tuple(fc.constantFrom('add', 'add', 'add', 'cancel', 'take'), fc.nat(40));

test('the event queue behaves like a sorted list, even if a timer is cancelled twice or too late', async () => {
  const property = fc.property(fc.array(step, { maxLength: 150, size: 'max' }), (steps) => {
    const queue = new EventQueue();
    const timers: Timer[] = [];
    let list: { readonly due: number; readonly id: number }[] = [];
    const done: number[] = [];
    const expected: number[] = [];
    for (const [what, number] of [...steps, ...steps.map(() => ['take', 40] as const)]) {
      const id = timers.length;
      if (what === 'add') {
        timers.push(queue.add(number, () => void done.push(id)));
        list = [...list, { due: number, id }].toSorted((a, b) => a.due - b.due);
      } else if (what === 'cancel') {
        timers[number]?.cancel();
        list = list.filter((entry) => entry.id !== number);
      } else {
        queue.take(number)?.();
        if (list[0] && list[0].due <= number) expected.push(...list.splice(0, 1).map((entry) => entry.id));
      }
      done.push(queue.next);
      expected.push(list[0]?.due ?? Infinity);
    }
    expect(done).toEqual(expected);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});
