import { describe, expect, test } from '@jest/globals';

import type { MemberRecord } from '../../../src/membership/model/evidence.ts';
import {
  contactIn,
  isCumulative,
  reportOn,
  showsContact,
  silenceIn,
} from '../../../src/membership/state/signs-of-life.ts';
import type { LeaderReport } from '../../../src/membership/state/signs-of-life.ts';
import { scaledDown } from '../cluster.ts';

/** A leader's record of a member whose pod has been absent since time 0. The response takes 5 ms. */
type Response = readonly [queriedAt: number, record: MemberRecord | undefined, term?: bigint];

const leaderView = scaledDown().view('arc-0');
const stamp = (lastHeard: string | null) => ({ lastHeard });
const open = (received: string) => ({ isConnected: true, received });
const closed = (received: string) => ({ isConnected: false, received });
const age = (silentFor: number, isPresumed = false) => ({ silentFor, isPresumed });

function report([queriedAt, record, term = 7n]: Response, last?: LeaderReport): LeaderReport {
  const view = { ...leaderView, term, records: new Map(record && [['arc-4', record]]) };
  return reportOn('arc-4', { pod: 'arc-0', podUid: 'uid', view, queriedAt, respondedAt: queriedAt + 5 }, [], last);
}

describe('contact', () => {
  const certain = { latest: 20_005, aliveAfter: 10_000 };
  const possible = { latest: 20_005, aliveAfter: undefined };

  test.each<[string, MemberRecord | undefined, MemberRecord | undefined, object | undefined]>([
    ['an unchanged timestamp', stamp('a'), stamp('a'), undefined],
    ['a timestamp that moved, in either direction', stamp('b'), stamp('a'), certain],
    ['a timestamp that was reset', stamp('a'), stamp(null), possible],
    ['a new record without a heartbeat', undefined, stamp(null), possible],
    ['a new record with one', undefined, stamp('a'), certain],
    ['a deleted record', stamp('a'), undefined, undefined],
    ['an open connection that is idle', open('1'), open('1'), undefined],
    ['an open connection with traffic', open('1'), open('2'), certain],
    ['a connection that opened and closed between two reports', closed('1'), closed('2'), certain],
    ['a first byte count', undefined, open('1'), undefined],
    ['a probe that succeeded', undefined, { isConnected: true }, { latest: 20_005, aliveAfter: 20_000 }],
    ['a probe that failed', undefined, { isConnected: false }, undefined],
    ['a recent contact', age(900), age(1000), { latest: 19_005, aliveAfter: 16_500 }],
    ['an age that is no longer updated', age(1000), age(1000), { latest: 19_005, aliveAfter: undefined }],
    ['a first age', undefined, age(1000), { latest: 19_005, aliveAfter: undefined }],
    ['an age that counts from the election', age(100), age(10_100), { latest: 9905, aliveAfter: undefined }],
    ['an age that is only presumed', age(0, true), age(1000, true), undefined],
    ['an old contact, by a clock that runs slower', age(8000), age(17_000), undefined],
    ['a contact that may predate the absence', age(8000), age(18_000), undefined],
  ])('%s', (_, older, newer, contact) => {
    const last = report([10_000, older]);
    expect(contactIn(report([20_000, newer], last), last, 0)).toEqual(contact);
  });

  test.each([
    [stamp('a'), stamp('b'), certain],
    [open('1'), open('2'), certain],
    [stamp('a'), stamp(null), undefined],
    [closed('1'), closed('0'), undefined],
  ])('one node reports %j, and %j in its next term', (older, newer, contact) => {
    const last = report([10_000, older, 6n]);
    expect(contactIn(report([20_000, newer], last), last, 0)).toEqual(contact);
  });

  test.each([
    [stamp('a'), stamp('b')],
    [open('1'), open('2')],
  ])('the records of two nodes are not compared', (older, newer) => {
    const last = {
      ...report([10_000, older]),
      podUid: 'another',
      stamps: new Map([['another', '1']]),
      leadership: 'another/6',
    };
    expect(contactIn(report([20_000, newer], last), last, 0)).toBeUndefined();
  });

  test('a new leader that has heard the member since it was a follower shows a contact', () => {
    const last = { ...report([10_000, stamp('1')]), podUid: 'another', leadership: 'another/6' };
    expect(contactIn(report([20_000, stamp('2')], last), last, 0)).toEqual(possible);
  });
});

describe('silence', () => {
  const verified = { kind: 'verified' };
  const until = (at: number) => ({ kind: 'notYetKnown', at });

  test.each<[string, Response, Response, object]>([
    ['a timestamp is unchanged for two intervals', [0, stamp('a')], [10_005, stamp('a')], verified],
    ['there never was a timestamp', [0, stamp(null)], [10_005, stamp(null)], verified],
    ['the record is gone', [0, stamp('a')], [10_005, undefined], verified],
    ['the reports are a millisecond too close', [0, stamp('a')], [10_004, stamp('a')], until(10_005)],
    ['the timestamp moved', [0, stamp('a')], [10_005, stamp('b')], until(20_010)],
    ['the older report is from another term', [0, stamp('a'), 6n], [10_005, stamp('a')], until(20_010)],
    ['the connection is closed', [0, open('1')], [100, closed('1')], verified],
    ['an open connection has been idle for 10 s', [0, open('1')], [10_005, open('1')], verified],
    ['an open connection has been idle for less', [0, open('1')], [10_004, open('1')], until(10_005)],
    ['a probe succeeds', [0, { isConnected: true }], [60_000, { isConnected: true }], until(70_005)],
    ['the last contact is over 10 s old', [0, undefined], [20_000, age(10_001)], verified],
    ['the last contact is younger', [0, undefined], [4995, age(6000)], until(9000)],
    ['the age may not have been updated yet', [0, undefined], [9995, age(9900)], until(11_250)],
  ])('%s', (_, older, newer, silence) => {
    expect(silenceIn(report(newer, report(older)), 5000)).toEqual(silence);
  });

  test('a store without records cannot show it', () => {
    expect(silenceIn(report([0, undefined]), null)).toEqual({ kind: 'unsupported' });
  });
});

test.each<[MemberRecord | undefined, boolean, boolean]>([
  [stamp('a'), false, true],
  [closed('1'), false, true],
  [age(1), false, true],
  [undefined, false, true],
  [{ isConnected: false }, false, false],
  [undefined, true, false],
])('whether %j (probed: %s) covers the time until the next report: %s', (record, probesMembers, covers) => {
  expect(isCumulative(report([0, record]), { probesMembers })).toBe(covers);
});

test.each<[MemberRecord | undefined, boolean]>([
  [undefined, false],
  [stamp('a'), false],
  [open('1'), true],
  [closed('1'), false],
  [age(10_000), true],
  [age(10_001), false],
  [age(0, true), false],
])('whether %j alone shows contact: %s', (record, shows) => {
  expect(showsContact(record)).toBe(shows);
});
