import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { parsePods } from '../../../src/cli/io/arguments.ts';
import { parseRecords } from '../../../src/cli/replace/record.ts';
import { inOrder } from '../../../src/cli/replace/request.ts';

fc.configureGlobal({ seed: 1 });

describe('--pod', () => {
  const podsOf = (flags: readonly string[]) =>
    inOrder(flags.reduce<readonly string[]>((all, each) => parsePods(each, all), []));

  test.each([
    [['db-1,db-3'], ['db-1', 'db-3']],
    [
      ['db-3', 'db-1'],
      ['db-1', 'db-3'],
    ],
    [['pod/db-3, pods/db-1'], ['db-1', 'db-3']],
    [['db-1,pod/db-1', 'db-1'], ['db-1']],
    [['db-10,db-2'], ['db-2', 'db-10']],
  ])('%j means %j', (flags, pods) => expect(podsOf(flags)).toEqual(pods));

  test.each(['', 'db-1,', 'db-1 db-3', 'pvc/data-db-1', 'db-*'])('"%s" is an error', (flag) =>
    expect(() => podsOf([flag])).toThrow(/pod/),
  );
});

describe('the records in a Lease', () => {
  const strings = fc.array(fc.string(), { maxLength: 3 });
  const required = {
    pod: fc.string(),
    podUid: fc.string(),
    pvcUids: strings,
    volumes: strings,
    role: fc.constantFrom('voter', 'nonVoter', 'nonMember'),
    wasLive: fc.boolean(),
    losses: strings,
    plan: fc.string(),
    updatedAt: fc.nat(),
  };
  const requiredKeys = Object.keys(required) as (keyof typeof required)[];
  const record = fc.record({ ...required, member: fc.string(), peerUrl: fc.string() }, { requiredKeys });
  const records = fc.array(record, { minLength: 1, maxLength: 3 });

  test('are read as they were written, without the fields of a later version', () =>
    fc.assert(
      fc.property(records, (all) => {
        expect(parseRecords(JSON.stringify(all.map((each) => ({ later: 1, ...each }))))).toEqual(all);
      }),
    ));

  test('count as none if they are cut off', () =>
    fc.assert(
      fc.property(records, fc.nat(), (all, length) => {
        const json = JSON.stringify(all);
        expect(parseRecords(json.slice(0, length % json.length))).toEqual([]);
      }),
    ));

  test('count as none if a field is missing or has another type', () =>
    fc.assert(
      fc.property(record, fc.constantFrom(...requiredKeys), fc.constantFrom(undefined, null, {}), (one, key, value) => {
        expect(parseRecords(JSON.stringify([one, { ...one, [key]: value }]))).toEqual([]);
      }),
    ));

  test('count as none if the annotation is absent or holds anything else', () =>
    fc.assert(
      fc.property(fc.oneof(fc.constant(undefined), fc.string(), fc.json({ maxDepth: 2 })), (text) => {
        expect(parseRecords(text)).toEqual([]);
      }),
    ));
});
