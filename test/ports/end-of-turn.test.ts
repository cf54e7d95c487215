import { expect, test } from '@jest/globals';

import { endOfTurn } from '../../src/ports/end-of-turn.ts';

test('those who wait in one turn go on in step; who waits again lets the event loop have another', async () => {
  const order: string[] = [];
  const work = async (name: string): Promise<void> => {
    await endOfTurn();
    order.push(`parse ${name}`);
    await Promise.resolve();
    order.push(`judge ${name}`);
  };
  await Promise.all([work('a'), work('b')]);
  setImmediate(() => order.push('loop'));
  await work('c');
  expect(order).toEqual(['parse a', 'parse b', 'judge a', 'judge b', 'loop', 'parse c', 'judge c']);
});
