import { expect, test } from '@jest/globals';

import { watchConnections } from '../../src/telemetry/connection-watch.ts';
import { MetricRegistry } from '../../src/telemetry/metric-registry.ts';
import { ManualClock } from '../kube/manual-clock.ts';
import { testLog } from '../kube/test-log.ts';
import { exposed, seriesIn } from './exposed.ts';

test('connections over the budget are logged once, with the memory limit that would keep them', async () => {
  const [clock, log] = [new ManualClock(), testLog()];
  const demand = { overBudget: 0, neededLimit: 896 * 2 ** 20 };
  const samples = watchConnections(clock, log, () => demand);
  await clock.advance(600_000);
  expect(log.lines).toEqual([]);

  demand.overBudget = 2600;
  await clock.advance(600_000);
  expect(log.lines).toMatchObject([{ level: 'warn', message: expect.stringMatching(/^2600 .* limit to 896Mi\.$/) }]);
  expect(seriesIn(await exposed(new MetricRegistry(), samples))).toMatchObject({
    raftcluster_connections_over_budget: 2600,
    raftcluster_needed_memory_limit_bytes: demand.neededLimit,
  });
});
