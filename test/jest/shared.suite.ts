/**
 * Runs the unit tests of the group that `GROUP` names in one sandbox. With one for each file, most of the time goes to
 * loading the same modules.
 */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterAll, describe, jest } from '@jest/globals';

import { filesOf } from './groups.ts';

// `describe` cannot await an import. It keeps the hooks of each file to that file's tests.
const load = createRequire(import.meta.url);

// Each of these registers its cleanup when it is loaded. Inside a `describe`, that would serve only the first file.
for (const fake of ['cli/fakes/fake-cluster', 'cli/fakes/fake-nats', 'messaging/fake-server']) load(`../${fake}.ts`);

for (const file of filesOf(process.env['GROUP'])) {
  describe(file, () => {
    load(join(import.meta.dirname, '../..', file));
    afterAll(() => void jest.restoreAllMocks());
  });
}
