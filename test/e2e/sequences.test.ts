/** Accidents as the whole request sequences of their tools, on real etcd with every guard. SHOW=1 prints every command. */
import { afterAll, beforeAll, test } from '@jest/globals';

import { buildHelm } from '../testbed/build/helm.ts';
import { helmMajor } from './chart/helm-version.ts';
import { ConcurrencyLimiter } from './harness/run/concurrency-limiter.ts';
import { Scene } from './harness/scene.ts';
import { Suite } from './harness/suite.ts';
import { deletions } from './sequences/deletions.ts';
import { createToolAccounts } from './sequences/gitops.ts';
import { resizes } from './sequences/resizes.ts';

/** Milliseconds. The first run on a machine builds the test bed's binaries, and every wait has its own deadline. */
const timeout = 1_500_000;
const limiter = new ConcurrencyLimiter();

let suite: Suite;

beforeAll(async () => {
  await buildHelm(() => undefined, helmMajor);
  suite = await Suite.start();
  await suite.crds();
  await Promise.all([
    suite.guard(),
    suite.permit('deletion-guard'),
    suite.permit('rbac-disruption'),
    createToolAccounts(suite),
  ]);
}, timeout);
afterAll(async () => suite.stop());

for (const [index, scenario] of [...deletions, ...resizes].entries()) {
  const run = () => Scene.run(suite, `sequence-${index}`, { ...scenario, store: 'etcd', skipsSnapshots: true });
  test.concurrent(`accident: ${scenario.title}`, () => limiter.take(run), timeout);
}
