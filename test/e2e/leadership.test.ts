/** Leader election on a sick cluster. The scenarios share one Lease and affect the whole API server, so they run in turn. */
import { afterAll, beforeAll, test } from '@jest/globals';

import { Scene } from './harness/scene.ts';
import { Suite } from './harness/suite.ts';
import { apiServerRestarts, slowBudgets, webhookOnEverything } from './leadership/scenarios.ts';

/** Milliseconds. The first run on a machine builds the test bed's binaries, and every wait has its own deadline. */
const timeout = 1_500_000;

const scenarios = [webhookOnEverything(3), webhookOnEverything(4), slowBudgets, apiServerRestarts];

let suite: Suite;

beforeAll(async () => {
  suite = await Suite.start();
}, timeout);
afterAll(async () => suite.stop());

for (const [index, scenario] of scenarios.entries())
  test(scenario.title, async () => Scene.run(suite, `leadership-${index}`, scenario), timeout);
