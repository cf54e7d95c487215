import { expect, test } from '@jest/globals';

import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const ready = (world: Cluster) => world.reconcile().status.conditions?.find(({ type }) => type === 'Ready');
const withVoters = (voters: number) => cluster().set('arc', { replicas: voters }).voters(voters);

test.each<[string, () => Cluster, string]>([
  ['one of three voters is missing', () => withVoters(3).pod('arc-1', 'absent'), 'VoterNotLive'],
  ['one of four voters is missing', () => withVoters(4).hangs('arc-1'), 'VoterNotLive'],
  ['two of five voters are missing', () => withVoters(5).hangs('arc-1', 'arc-2'), 'VoterNotLive'],
  ['one of five voters is missing', () => withVoters(5).hangs('arc-1'), 'VoterNotLive'],
  ['there are only two', () => withVoters(2), 'Healthy'],
  ['there is only one', () => withVoters(1), 'Healthy'],
  [
    'a non-voter is missing',
    () => withVoters(3).member('arc-3', 'Nonvoter').scale('arc', 4).hangs('arc-3'),
    'VoterNotLive',
  ],
  [
    'a voter of another StatefulSet cannot be queried',
    () =>
      withVoters(3)
        .foreignSet('other', { replicas: 1 })
        .member('other-0')
        .spec({ decommission: ['other-0'] }),
    'Unmanaged',
  ],
])('Ready has the right status and reason when %s', (_, given, reason) => {
  expect(ready(given())).toMatchObject({ status: 'True', reason });
});

test('a missing voter is reported with a start time that does not change', () => {
  const world = withVoters(3);
  world.reconcile();
  const message =
    '2 of 3 voters are live (quorum: 2). arc-0 is the leader. Not live: arc-1 has no pod (since 2027-01-31T12:05:00Z). ' +
    'Losing one more voter will break quorum.';
  expect(ready(world.after(300_000).pod('arc-1', 'absent'))?.message).toBe(message);
  expect(ready(world.after(47_000))?.message).toBe(message);
  expect(world.status.members?.[1]).toMatchObject({ live: false, since: '2027-01-31T12:05:00Z' });
});

test('a missing voter is named whatever else is in progress', () => {
  const missing = /The wait ends at .*Z\..* Not live: arc-1 does not respond \(since /;
  const world = cluster().set('arc', { replicas: 6 }).voters(7).hangs('arc-1');
  expect(ready(world)).toMatchObject({ status: 'True', reason: 'Settling', message: expect.stringMatching(missing) });
  const blocked = scaledDown()
    .hangs('arc-1')
    .pod('arc-1')
    .spec({ removal: { mode: 'Observe' } });
  expect(ready(blocked.set('arc', { replicas: 4 }).settled())?.message).toContain('Not live: arc-1 does not respond');
});
