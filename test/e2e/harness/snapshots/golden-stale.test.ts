import { expect, test } from '@jest/globals';
import { globSync } from 'node:fs';
import { basename, join } from 'node:path';

import { readSnapshots } from './golden-file.ts';
import { goldenFileOf } from './golden.ts';
import type { Scenario } from '../scenario.ts';

// Selects every scenario, so it must come before they are imported.
process.env['SCENARIOS'] = 'all';
const { inGenerationB } = await import('../../scenarios/generation-b.ts');

const tests = join(import.meta.dirname, '../../..');
const modules = await Promise.all(
  globSync(join(tests, '{e2e/scenarios,e2e/errors,cluster/scenarios}/*.ts')).map(
    async (file) => (await import(file)) as Record<string, Partial<Scenario> | undefined>,
  ),
);

/** The IDs of all scenarios that take snapshots. */
const ids = new Set(
  [...modules.flatMap((module) => Object.values(module).flat()), ...inGenerationB()].flatMap((value) =>
    value?.run && value.skipsSnapshots !== true ? [value.title?.split(':')[0]] : [],
  ),
);

test.each(globSync('{e2e,cluster}/golden/*', { cwd: tests }))(
  '%s holds only snapshots that a scenario reads',
  (file) => {
    const snapshots = readSnapshots(join(tests, file));
    expect(snapshots).not.toEqual([]);
    expect(snapshots.map(({ id }) => id).filter((id) => !ids.has(id) || goldenFileOf(id) !== basename(file))).toEqual(
      [],
    );
  },
);
