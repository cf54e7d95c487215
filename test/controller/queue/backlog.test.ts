import { expect, test } from '@jest/globals';

import { WorkQueue } from '../../../src/controller/queue/work-queue.ts';
import { noMetrics } from '../../../src/ports/metrics.ts';
import { ManualClock } from '../../kube/manual-clock.ts';

async function orderOf(fill: (queue: WorkQueue) => void, isUrgent?: (key: string) => boolean) {
  const queue = new WorkQueue(new ManualClock(), { fraction: () => 0, uuid: () => '' }, noMetrics, isUrgent);
  fill(queue);
  const order: string[] = [];
  while (queue.depth > 0) {
    const key = String(await queue.take());
    order.push(key);
    queue.done(key, Infinity);
  }
  return order;
}

test('the backlog waits for keys that are due, but gets a turn after sixteen of them', async () => {
  const order = await orderOf((queue) => {
    for (const key of ['first', 'second']) queue.addToBacklog(key);
    for (let count = 0; count < 20; count++) queue.add(`due-${count}`);
  });
  expect([order.indexOf('first'), order.indexOf('second')]).toEqual([16, 21]);
});

test('the backlog is left by a key that has an event, and never entered by an urgent or a queued one', async () => {
  const fill = (queue: WorkQueue) => {
    queue.add('queued');
    for (const key of ['quiet', 'changed', 'queued', 'urgent']) queue.addToBacklog(key);
    queue.add('changed');
  };
  expect(await orderOf(fill, (key) => key === 'urgent')).toEqual(['urgent', 'queued', 'changed', 'quiet']);
});
