import { afterAll, beforeAll, test } from '@jest/globals';

import { Scene } from '../e2e/harness/scene.ts';
import type { Scenario } from '../e2e/harness/scenario.ts';
import { summarize } from '../e2e/harness/run/summary.ts';
import {
  gracefulLeave,
  inRangePods,
  leaderGoes,
  observeAndSuspend,
  quorumLost,
  rollingRestart,
  survivorDown,
  thereAndBack,
  twoSets,
  ungracefulScaleDown,
} from '../e2e/scenarios/shared.ts';
import { buildHelm } from '../testbed/build/helm.ts';
import { startCluster } from './start.ts';
import { operatorImage } from './operator/image.ts';
import { installChart, uninstallOperator } from './operator/install.ts';
import { stuckTerminating } from './scenarios/11-lost-node.ts';
import { keepsRunning } from './scenarios/48-keeps-running.ts';
import { lostDisk } from './scenarios/48-lost-disk.ts';
import { restoredDisk } from './scenarios/48-restored-disk.ts';
import { drained } from './scenarios/19-drained.ts';
import { podKilled } from './scenarios/19-pod-killed.ts';
import { deletionGuard } from './scenarios/deletion-guard.ts';
import { disruptions } from './scenarios/disruptions.ts';
import { failovers } from './scenarios/failover.ts';
import { plugin } from './scenarios/plugin.ts';
import { damagedPod } from './scenarios/replace.ts';
import { rolled, upgradedAndBack } from './scenarios/rollout.ts';
import { ClusterSuite } from './scenarios/suite.ts';

/** Milliseconds. The first run on a machine builds everything. */
const startTimeout = 1_800_000;
const sceneTimeout = 300_000;

/** These run concurrently. */
const scenarios = [
  lostDisk,
  restoredDisk,
  observeAndSuspend,
  inRangePods,
  survivorDown,
  twoSets,
  quorumLost,
  thereAndBack,
  rollingRestart,
  gracefulLeave,
  ungracefulScaleDown,
  leaderGoes,
];

let suite: ClusterSuite;
let scenes = 0;

const run = (scenario: Scenario) => Scene.run(suite, `scene-${++scenes}`, scenario);

beforeAll(async () => {
  const image = operatorImage();
  suite = await ClusterSuite.on(
    await startCluster({ log: (line) => process.stderr.write(`${line}\n`), images: [image], withEtcd: true }),
  );
}, startTimeout);

afterAll(async () => {
  const times = suite.failovers.map(
    ({ title, milliseconds }) => `${title}: removals resumed after ${(milliseconds / 1_000).toFixed(1)} s`,
  );
  process.stdout.write(`\n${[...times, ...suite.disruptions, '', summarize(suite.results)].join('\n')}\n`);
  await suite.stop();
}, 60_000);

for (const scenario of scenarios) test.concurrent(scenario.title, () => run(scenario), sceneTimeout);

// These run one at a time, because they disrupt nodes or the shared operator.
const alone = [
  plugin,
  stuckTerminating,
  keepsRunning,
  podKilled,
  drained,
  ...failovers,
  rolled,
  upgradedAndBack,
  ...disruptions,
  deletionGuard,
  damagedPod,
];
for (const scenario of alone) test(scenario.title, () => run(scenario), sceneTimeout);

test(
  '1 by the Helm chart, installed after `kubectl delete -k config/default`',
  async () => {
    const helm = await buildHelm(() => undefined);
    await uninstallOperator(suite.cluster);
    await installChart(suite.cluster, helm);
    await run({
      ...ungracefulScaleDown,
      title: '1 by the Helm chart: 5→3 without a graceful leave',
      skipsSnapshots: true,
    });
  },
  // The first run builds Helm.
  startTimeout,
);
