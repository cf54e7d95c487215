import { expect, test } from '@jest/globals';
import type { Dispatcher } from 'undici';

import { BodyBudget } from '../../src/http/body-buffer.ts';
import { Exchange } from '../../src/http/exchange.ts';

const MiB = 1_048_576;
const controller = { abort: () => {} } as unknown as Dispatcher.DispatchController;

/** An exchange that has received `size` bytes, in two chunks. */
function receiving(size: number, budget = new BodyBudget()): Exchange {
  const request = { method: 'GET', origin: 'http://pod', path: '/', timeout: 1000, maxBytes: 8 * MiB } as const;
  const exchange = new Exchange(request, budget);
  exchange.onRequestStart(controller);
  exchange.onResponseStart(controller, 200, {});
  for (const _ of [1, 2]) exchange.onResponseData(controller, new Uint8Array(size / 2));
  return exchange;
}

function received(size: number, budget?: BodyBudget): Exchange {
  const exchange = receiving(size, budget);
  exchange.onResponseEnd();
  return exchange;
}

test('a small response overtakes large ones, and the event loop turns between two large ones', async () => {
  const order: string[] = [];
  const decode = async (name: string, size: number): Promise<void> => {
    const { body } = await received(size).response;
    expect(body).toHaveLength(size);
    order.push(name);
    if (name === 'first') setImmediate(() => order.push('other work'));
  };
  await Promise.all([decode('first', MiB), decode('second', MiB), decode('small', 1024)]);
  expect(order).toEqual(['small', 'first', 'other work', 'second']);
});

test('the request timeout fails only a response that has not fully arrived', async () => {
  const [partial, waiting] = [receiving(MiB), received(MiB)];
  partial.expire();
  waiting.expire();
  await expect(partial.response).rejects.toMatchObject({ name: 'TimeoutError' });
  expect((await waiting.response).body).toHaveLength(MiB);
});

test('a response that waits counts against the budget, and its loss does not hold up the next', async () => {
  const budget = new BodyBudget(4 * MiB);
  const [largest, next] = [received(3 * MiB, budget), received(2 * MiB, budget)];
  await expect(largest.response).rejects.toMatchObject({ code: 'overBudget' });
  expect((await next.response).body).toHaveLength(2 * MiB);
  expect((await received(4 * MiB, budget).response).body).toHaveLength(4 * MiB);
});
