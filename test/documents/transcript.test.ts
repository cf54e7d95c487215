import { expect, test } from '@jest/globals';

import { isShown } from './transcript.ts';

test.each([
  ['wrapped lines', 'Pod a is\na voter.\n', 'Pod a is a voter.\n'],
  ['another age', 'NAME   AGE\narc    2m10s\n', 'NAME   AGE\narc    9s\n'],
  ['omitted lines', 'Step 1.\n...\nDone.\n', 'Step 1.\nWaiting.\nDone.\n'],
  ['an omission of nothing', 'Step 1.\n...\nDone.\n', 'Step 1.\nDone.\n'],
  ['an omitted end', 'Refused (403). ...\n', 'Refused (403). To override it, run this.\n'],
])('a page may show %s', (_, shown, printed) => {
  expect(isShown(shown, printed)).toBe(true);
});

test.each([
  ['another number', 'arc   5   10s', 'arc   3   10s'],
  ['another duration in a sentence', 'Waiting 60s', 'Waiting 10s'],
  ['less, without saying so', 'Step 1.', 'Step 1.\nError.'],
  ['more', 'Step 1.\nDone.', 'Done.'],
  ['another order', 'Done.\n...\nStep 1.', 'Step 1.\nDone.'],
  ['a dot for another character', 'etcd.0', 'etcd-0'],
])('a page may not show %s', (_, shown, printed) => {
  expect(isShown(shown, printed)).toBe(false);
});

test('only the varying part may differ', () => {
  expect(isShown('arc-0 leads 3', 'arc-1 leads 3', /arc-\d/g)).toBe(true);
  expect(isShown('arc-0 leads 3', 'arc-1 leads 5', /arc-\d/g)).toBe(false);
});
