import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { alarmsIn } from '../../../src/stores/etcd/read.ts';

test.each([
  [['memberID:255 alarm:NOSPACE '], [{ name: 'NOSPACE', members: ['ff'] }]],
  [['memberID:255  alarm:NOSPACE', 'memberID:16 alarm:NOSPACE'], [{ name: 'NOSPACE', members: ['10', 'ff'] }]],
  [['etcdserver: no leader', 'alarm:CORRUPT '], [{ name: 'CORRUPT', members: [] }]],
  [
    ['memberID:1 alarm:NOSPACE', 'memberID:2 alarm:CORRUPT'],
    [
      { name: 'CORRUPT', members: ['2'] },
      { name: 'NOSPACE', members: ['1'] },
    ],
  ],
  [['memberID:1 alarm:FUTURE'], [{ name: 'FUTURE', members: ['1'] }]],
])('finds the alarms in %j', (errors, alarms) => expect(alarmsIn(errors)).toEqual({ alarms }));

test('other errors are not alarms, whatever their text', async () => {
  const text = fc.oneof(fc.constant('etcdserver: no leader'), fc.string()).filter((each) => !each.includes('alarm:'));
  await fc.assert(
    fc.property(fc.array(text), (errors) => expect(alarmsIn(errors)).toEqual({})),
    { numRuns: 200, seed: 1 },
  );
});
