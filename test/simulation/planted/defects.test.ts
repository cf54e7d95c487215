import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { describe, expect, test } from '@jest/globals';

import { absenceScenarios } from '../scenarios/absences/all.ts';
import { scenarios } from '../scenarios/all.ts';
import { disruptionScenarios } from '../scenarios/disruptions/all.ts';
import { etcdScenarios } from '../scenarios/etcd/all.ts';
import { natsScenarios } from '../scenarios/nats/all.ts';
import { vaultScenarios } from '../scenarios/vault/all.ts';
import { root } from './damaged-copy.ts';
import { damage } from './defect.ts';
import { defects } from './defects/all.ts';

describe('a planted defect', () => {
  test.each(defects)('can still be planted: $name', ({ edits }) => {
    for (const edit of edits) {
      const text = readFileSync(join(root, edit.file), 'utf8');
      expect(damage(text, edit)).not.toBe(text);
    }
  });

  test('has a unique name', () => {
    expect(new Set(defects.map(({ name }) => name)).size).toBe(defects.length);
  });

  test('names a scenario that exists', () => {
    const all = [
      ...scenarios,
      ...etcdScenarios,
      ...vaultScenarios,
      ...disruptionScenarios,
      ...natsScenarios,
      ...absenceScenarios,
    ];
    const numbers = new Set(all.map(({ number }) => number));
    expect(defects.flatMap(({ likely }) => likely ?? []).filter((likely) => !numbers.has(likely))).toEqual([]);
  });

  test('is stale if its text is missing or occurs twice', () => {
    const edit = { file: 'a.ts', find: 'one', replace: 'two' };
    expect(() => damage('none', { ...edit, find: 'nowhere' })).toThrow('stale: a.ts has 0 occurrences of: nowhere');
    expect(() => damage('one one', edit)).toThrow('stale: a.ts has 2 occurrences of: one');
    expect(damage('one', edit)).toBe('two');
  });
});
