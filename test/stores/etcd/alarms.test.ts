import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { describeAlarms } from '../../../src/stores/etcd/read.ts';

test.each([
  [['memberID:255 alarm:NOSPACE '], /^etcd raised the NOSPACE alarm on member ff and rejects writes\. .*disarm`\.$/],
  [['memberID:255  alarm:NOSPACE', 'memberID:16 alarm:NOSPACE'], /NOSPACE alarm on member 10, ff and/],
  [['etcdserver: no leader', 'alarm:CORRUPT '], /^etcd raised the CORRUPT alarm and rejects reads and writes\./],
  [['memberID:1 alarm:NOSPACE', 'memberID:2 alarm:CORRUPT'], /CORRUPT alarm on member 2 .* NOSPACE alarm on member 1 /],
  [['memberID:1 alarm:FUTURE'], /^etcd raised the FUTURE alarm on member 1\. /],
])('names the alarms in %j', (errors, message) => expect(describeAlarms(errors).alarm).toMatch(message));

test('other errors are not alarms, whatever their text', async () => {
  const text = fc.oneof(fc.constant('etcdserver: no leader'), fc.string()).filter((each) => !each.includes('alarm:'));
  await fc.assert(
    fc.property(fc.array(text), (errors) => expect(describeAlarms(errors)).toEqual({})),
    { numRuns: 200, seed: 1 },
  );
});

test('only a CORRUPT alarm marks its member as damaged', () =>
  expect(describeAlarms(['memberID:1 alarm:NOSPACE', 'memberID:255 alarm:CORRUPT']).damaged).toEqual(['ff']));
