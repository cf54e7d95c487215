import { expect, test } from '@jest/globals';

import type { MemberRecord } from '../../../src/membership/model/evidence.ts';
import { cluster } from '../cluster.ts';

/** The steps for old-0. Neither it nor old-1 belongs to a StatefulSet, and the leader has this record of both. */
function stepsFor(record: MemberRecord | undefined, decommission: string[] = []) {
  const world = cluster().set('arc').voters(3).member('old-0').member('old-1').spec({ decommission });
  const records = new Map(record ? ['old-0', 'old-1'].map((id) => [id, record]) : []);
  const { findings = [] } = world.responds('arc-0', { records }).reconcile().status;
  return findings.find(({ subjects }) => subjects?.[0] === 'old-0')?.steps;
}

test.each<MemberRecord>([{ silentFor: 60_000, isPresumed: false }, { isConnected: false }])(
  'one command decommissions all that the leader reports as silent: %j',
  (record) => expect(stepsFor(record)).toMatchObject([{ kind: 'Decommission', values: ['old-0', 'old-1'] }]),
);

test('the command keeps the entries that exist', () =>
  expect(stepsFor({ isConnected: false }, ['old-1'])).toMatchObject([{ values: ['old-1', 'old-0'] }]));

test.each<MemberRecord | undefined>([
  { silentFor: 5, isPresumed: false },
  { isConnected: true },
  { lastHeard: '1' },
  undefined,
])('there is no command for a member that may run: %j', (record) =>
  expect(stepsFor(record)).toMatchObject([{ kind: 'EditMemberSets' }]),
);
