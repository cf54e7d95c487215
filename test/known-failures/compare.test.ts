import { expect, test } from '@jest/globals';

import { compareWith } from './compare.ts';

const entry = { seed: 1, failure: /^L3: /, reason: 'The rollout waits.' };

test.each([
  ['the listed failure is known', ['L3: held'], 'known'],
  ['a seed without failures passes', [], 'passes'],
  ['another failure is not excused', ['D4: data lost'], 'differs'],
  ['another failure is not excused beside the listed one', ['L3: held', 'D4: data lost'], 'differs'],
])('%s', (_, failures, expected) => expect(compareWith(entry, failures)).toBe(expected));
