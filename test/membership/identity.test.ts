import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { raftClusterSpec } from '../../src/api/raftcluster.ts';
import {
  asNamed,
  candidateOrdinalsOf,
  memberNameFor,
  podOrdinalOf,
  podOrdinalsOf,
} from '../../src/membership/model/identity.ts';
import { settingsOf } from '../../src/membership/model/settings.ts';
import { membersOfInterest, podsOfInterest } from '../../src/membership/assess/absences.ts';
import { scaledDown } from './cluster.ts';

fc.configureGlobal({ seed: 1 });

function settingsFor(...members: readonly (readonly [statefulSet: string, memberId: string])[]) {
  const spec = {
    store: { type: 'Arc' },
    members: members.map(([statefulSet, memberId]) => ({ statefulSet, memberId })),
  };
  return settingsOf('db', raftClusterSpec.parse(spec));
}

test('the settings of one spec are computed once', () => {
  const spec = raftClusterSpec.parse({ store: { type: 'Arc' }, members: [{ statefulSet: 'arc' }] });
  expect(settingsOf('db', spec)).toBe(settingsOf('db', spec));
  expect(settingsOf('other', spec)).toMatchObject({ namespace: 'other' });
});

test('each ID is matched correctly, however many the store reports', () => {
  const settings = settingsFor(['arc', '{pod}']);
  for (let ordinal = 0; ordinal < 2500; ordinal++)
    expect(podOrdinalOf(`arc-${ordinal}`, settings)).toEqual({ set: 'arc', ordinal });
  expect(podOrdinalOf('arc-0', settings)).toEqual({ set: 'arc', ordinal: 0 });
});

test('each template is matched separately, however many there are', () => {
  for (let index = 0; index <= 10_001; index++)
    expect(podOrdinalOf(`x${index}-1`, settingsFor(['arc', `x${index}-{ordinal}`]))).toEqual({
      set: 'arc',
      ordinal: 1,
    });
});

describe('an ID maps back to its ordinal', () => {
  const templates = fc.constantFrom(
    '{pod}',
    '{ordinal}',
    '{pod}.{namespace}',
    '{statefulSet}-{ordinal}',
    '{pod}/{pod}'.replace('/', '@'),
    '{statefulSet}.{pod}.{ordinal}.{namespace}.{namespace}',
    'constructor-{ordinal}',
    'a.b-{ordinal}',
    '{ordinal}:{pod}',
    '{pod}0',
    '1{ordinal}1{ordinal}',
  );
  const sets = fc.constantFrom('arc', 'arc-1', 'a-b-c', 'x', '0');

  test('under any template that formed it', async () => {
    await fc.assert(
      fc.property(templates, sets, fc.nat(2 ** 31 - 1), (template, set, ordinal) => {
        const id = memberNameFor(template, { set, ordinal }, 'db');
        expect(podOrdinalOf(id, settingsFor([set, template]))).toEqual({ set, ordinal });
      }),
    );
  });

  test('for sets outside the spec too, where the template names the set', () => {
    const settings = settingsFor(['arc', '{pod}.{namespace}'], ['brc', '{statefulSet}.{pod}']);
    expect(candidateOrdinalsOf('old-3.db', settings)).toEqual([{ set: 'old', ordinal: 3 }]);
    expect(candidateOrdinalsOf('old.old-3', settings)).toEqual([{ set: 'old', ordinal: 3 }]);
    expect(candidateOrdinalsOf('old.new-3', settings)).toEqual([]);
    expect(candidateOrdinalsOf('arc-3.db', settings)).toEqual([{ set: 'arc', ordinal: 3 }]);
    const twice = settingsFor(['arc', '{pod}@{pod}.{namespace}']);
    expect(candidateOrdinalsOf('old-3@old-3.db', twice)).toEqual([{ set: 'old', ordinal: 3 }]);
    expect(candidateOrdinalsOf('old-3@old-4.db', twice)).toEqual([]);
    expect(candidateOrdinalsOf('old-2147483648@old-2147483648.db', twice)).toEqual([]);
    expect(candidateOrdinalsOf('7', settingsFor(['arc', 'x{ordinal}']))).toEqual([]);
    expect(candidateOrdinalsOf('x7', settingsFor(['arc', 'y{ordinal}'], ['brc', 'z{ordinal}']))).toEqual([]);
  });

  test('only by an exact match', () => {
    const settings = settingsFor(['arc', '{pod}']);
    for (const id of [
      'arc',
      'arc-',
      'arc-03',
      'arc--3',
      'arc-3x',
      'xarc-3',
      'ARC-3',
      'arc-2147483648',
      'arc-3\n',
      'arc.3',
    ]) {
      expect(podOrdinalsOf(id, settings)).toEqual([]);
    }
  });

  test('unless a foreign ID matches in two ways', () => {
    const settings = settingsFor(['arc', '{pod}'], ['brc', '{statefulSet}-a-{ordinal}']);
    expect(candidateOrdinalsOf('x-a-3', settings)).toHaveLength(2);
    expect(podOrdinalOf('x-a-3', settings)).toBeUndefined();
  });
});

test('the pods to read are those of members, and any that a decommissioned ID may match', () => {
  const world = scaledDown().spec({ decommission: ['old-3', 'foreign', 'No/Pod'] });
  const members = membersOfInterest(world.observe(), world.settings(), undefined);
  expect(podsOfInterest([...members, asNamed('arc-4'), asNamed('unmanaged')], world.settings())).toEqual(
    new Set(['old-3', 'foreign', 'arc-4']),
  );
});
