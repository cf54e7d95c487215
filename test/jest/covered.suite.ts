/**
 * The unit tests whose coverage is measured, in one sandbox. In one for each file, most of the time goes to loading the
 * same modules, and to copying and merging their counters.
 */
import { globSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { describe } from '@jest/globals';

import { coveredTests } from './covered-tests.ts';

const root = join(import.meta.dirname, '../..');
// `describe` cannot await an import. It keeps the hooks of each file to that file's tests.
const load = createRequire(import.meta.url);

for (const file of globSync(coveredTests, { cwd: root }).toSorted()) describe(file, () => void load(join(root, file)));
