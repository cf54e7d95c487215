import { getEventListeners } from 'node:events';

import { expect, test } from '@jest/globals';

import { AbortWatch } from '../../src/ports/abort-watch.ts';

test('runs the action on abort unless it has ended, and removes its listener', () => {
  const stop = new AbortController();
  const acted: string[] = [];
  const [ended, kept] = ['ended', 'kept'].map((name) => new AbortWatch(stop.signal, () => void acted.push(name)));
  ended?.end();
  stop.abort();
  kept?.end();
  expect(acted).toEqual(['kept']);
  expect(getEventListeners(stop.signal, 'abort')).toEqual([]);
});
