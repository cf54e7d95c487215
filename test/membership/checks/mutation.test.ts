import { afterEach, describe, expect, test } from '@jest/globals';

import { removalChecks } from '../../../src/membership/checks/removal-checks.ts';
import { removed } from './row.ts';
import { rowsOf } from './rows.ts';

/** A writable view of the table, so that a test can delete a check. */
const table = removalChecks as unknown as (typeof removalChecks)[number][];
const original = [...table];

afterEach(() => {
  table.splice(0, table.length, ...original);
});

/**
 * Without one of these checks, something else still prevents the removal: another check, a timer that does not
 * start or that restarts, or the planner, which needs a committed configuration.
 */
const doublyGuarded: ReadonlySet<string> = new Set([
  'outOfRange',
  'diskGone',
  'diskNew',
  'podGone',
  'notHibernating',
  'notHeard',
  'viewsAgree',
]);

const proofs = ['comparison', 'quorumRead'] as const;

describe.each(proofs.flatMap((proof) => removalChecks.map(([name]) => ({ name, proof }))))(
  'without check $name, $proof',
  ({ name, proof }) => {
    const rows = rowsOf(name, proof);

    const outcomes = () => {
      table.splice(0, table.length, ...original.filter(([each]) => each !== name));
      return rows.map(({ given, member }) => given().verdictOn(member));
    };

    test('at least one of its rows has another outcome', () => {
      expect(outcomes()).not.toEqual(rows.map(({ expected }) => expected));
    });

    test('a member that must stay is removed, unless another safeguard prevents it', () => {
      const wrong = outcomes().some((outcome, index) => outcome === removed && rows[index]?.expected !== removed);
      expect(wrong).toBe(!doublyGuarded.has(name));
    });
  },
);
