import { expect, test } from '@jest/globals';

import { runSeed } from '../simulation/search/run-seed.ts';

test('a stray sole voter is not in sync while the real voters are scaled away', async () =>
  expect((await runSeed(-840_334)).violations).toEqual([]));
