import { describe, expect, test } from '@jest/globals';

import { removalChecks } from '../../../src/membership/checks/removal-checks.ts';
import { removed } from './row.ts';
import { rowsOf } from './rows.ts';

const proofs = ['compared', 'vouched'] as const;

describe.each(proofs.flatMap((proof) => removalChecks.map(([clause]) => ({ clause, proof }))))(
  'clause $clause, $proof',
  ({ clause, proof }) => {
    const own = rowsOf(clause, proof);

    test.each(own)('$name: $expected', ({ given, member, expected }) => {
      expect(given().verdictOn(member)).toBe(expected);
    });

    test.each(own.filter(({ expected }) => expected === removed))(
      '$name: on fresh reads it is ordered',
      ({ given, member }) => {
        const world = given();
        const id = world.id(member);
        expect(world.freshPass().removal).toMatchObject({
          kind: 'RemoveMember',
          id,
          record: { member: id, phase: 'Removing' },
        });
      },
    );

    test.each(own.filter(({ expected }) => expected !== removed))(
      '$name: on fresh reads it is not ordered',
      ({ given, member }) => {
        const world = given();
        expect(world.freshPass().removal?.id).not.toBe(world.id(member));
      },
    );
  },
);
