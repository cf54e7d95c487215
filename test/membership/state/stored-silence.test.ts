import { expect, test } from '@jest/globals';

import { restoredSilence } from '../../../src/membership/state/stored-silence.ts';
import { memberTargets } from '../../../src/membership/state/target.ts';
import { scaledDown } from '../cluster.ts';

test.each([
  ['an older contact', { silentFor: 50_000, isPresumed: false }, 30_000],
  ['a newer contact', { silentFor: 12_000, isPresumed: false }, 12_000],
  ['only the start of its leadership', { silentFor: 12_000, isPresumed: true }, 30_000],
])('30 s of stored silence, if the leader reports the age of %s', (_, record, expected) => {
  const context = scaledDown().polledFor(35_000).context();
  const restored = memberTargets(context).flatMap((target) => {
    const report = context.memory.silenceTimers.get(target.id)?.report;
    return report ? restoredSilence(target, { ...report, record }, context) : [];
  });
  expect(restored).toEqual([expected, expected]);
});
