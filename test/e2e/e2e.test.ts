import { afterAll, beforeAll, expect, test } from '@jest/globals';

import { disruptionsOnArc } from './disruption/all.ts';
import { apiServerAway } from './errors/api-server-away.ts';
import { missingPermission } from './errors/missing-permission.ts';
import { noCrd } from './errors/no-crd.ts';
import { noSuchStatefulSet } from './errors/no-such-statefulset.ts';
import { notClustered } from './errors/not-clustered.ts';
import { noTokenSecret, tokenWithoutAdmin, wrongToken } from './errors/tokens.ts';
import { strictMesh } from './errors/strict-mesh.ts';
import { untrustedTls } from './errors/untrusted-tls.ts';
import { wrongPort } from './errors/wrong-port.ts';
import { expectSafe } from './harness/invariants/unsafe.ts';
import { runsAll } from './harness/run/selection.ts';
import { Scene } from './harness/scene.ts';
import type { Scenario } from './harness/scenario.ts';
import { storeScenarios } from './harness/run/store-scenarios.ts';
import { Suite } from './harness/suite.ts';
import { summarize } from './harness/run/summary.ts';
import { ConcurrencyLimiter } from './harness/run/concurrency-limiter.ts';
import { deniedToOperator, grantedToOperator, usedByOperator } from './permissions.ts';
import {
  backButNeverStarts,
  backInFlightRemoved,
  backInFlightTooEarly,
  backInFlightUndone,
  commitsByItself,
  decommission,
  deletedInFlight,
  disturbed,
  errorAfterSuccess,
  exLeaderShowsRemoval,
  followerLags,
  foreignVoter,
  frozen,
  fullDisk,
  gracefulLeave,
  hangs,
  hangsAfterSuccess,
  inRangePods,
  leaderGoes,
  leftover,
  neverCommitted,
  nonvoterGone,
  notClusteredPod,
  notUnderstood,
  observeAndSuspend,
  oddId,
  quorumLost,
  removedRunsOn,
  resetAfterSuccess,
  rollingRestart,
  setDeleted,
  setOrphaned,
  startRaised,
  stepByStep,
  survivorDown,
  survivorKeepsCrashing,
  thereAndBack,
  twoSets,
  ungracefulScaleDown,
  wrongClock,
} from './scenarios/shared.ts';
import { successButNotRemoved } from './scenarios/15-success-but-not-removed.ts';
import {
  leaderChangesBefore,
  leaderChangesDuring,
  leaderStepsDown,
  leaderStepsDownAfter,
} from './scenarios/18-leader-changes.ts';
import {
  killedBeforeFence,
  killedBeforeReport,
  killedBeforeSend,
  killedInFlight,
} from './scenarios/19-operator-killed.ts';
import { leaderKilled } from './scenarios/19-leader-killed.ts';
import { pausedBeforeSend, pausedDuringRecord } from './scenarios/20-two-operators.ts';
import { tokenNotEverywhere, tokenRotated } from './scenarios/21-token-rotated.ts';
import { onlySecondCluster, secondCluster } from './scenarios/23-second-cluster.ts';
import { twoRaftClusters } from './scenarios/39-two-raftclusters.ts';
import { idsWrongByOne } from './scenarios/40-ids-wrong-by-one.ts';
import { writersThroughKills } from './scenarios/47-killed.ts';
import { writersAlone } from './scenarios/47-leader-last.ts';
import { planned } from './scenarios/47-planned.ts';
import { elevenOrdinals } from './scenarios/eleven-ordinals.ts';
import { inGenerationB } from './scenarios/generation-b.ts';
import { hibernation } from './scenarios/guard-hibernation.ts';
import { withRollout } from './scenarios/guard-rollout.ts';
import { operatorDown, sameMoment } from './scenarios/guard-races.ts';
import { appliedAgain, flapping } from './scenarios/guard-retries.ts';
import { nineToThree, sevenToTwo } from './scenarios/guard-step-by-step.ts';
import { canary } from './scenarios/canary.ts';
import { byKubectl } from './scenarios/kubectl.ts';
import { slowStore } from './scenarios/slow-store.ts';
import { upgrade } from './scenarios/upgrade.ts';

/** Milliseconds. The first run on a machine builds the test bed's binaries. */
const startTimeout = 1_500_000;
/** Includes the time in the queue, because all tests start at once. Each wait in a scenario has its own timeout. */
const sceneTimeout = 3_000_000;

/** Each resembles a scenario below, and also runs in the simulation on every change. */
const variants = [
  survivorKeepsCrashing,
  elevenOrdinals,
  stepByStep,
  writersThroughKills,
  writersAlone,
  nineToThree,
  withRollout,
  flapping,
  appliedAgain,
  onlySecondCluster,
  tokenNotEverywhere,
  pausedBeforeSend,
  neverCommitted,
  oddId,
  leaderStepsDown,
  leaderChangesDuring,
  backInFlightUndone,
  backInFlightTooEarly,
  setOrphaned,
  followerLags,
  removedRunsOn,
  killedBeforeFence,
  killedInFlight,
  killedBeforeReport,
  resetAfterSuccess,
  leaderStepsDownAfter,
  hangsAfterSuccess,
];

/** These run concurrently, the longest first. */
const scenarios = [
  ...(runsAll ? variants : []),
  ungracefulScaleDown,
  sevenToTwo,
  operatorDown,
  sameMoment,
  hibernation,
  ...disruptionsOnArc,
  decommission,
  exLeaderShowsRemoval,
  tokenRotated,
  killedBeforeSend,
  commitsByItself,
  leftover,
  frozen,
  notUnderstood,
  backButNeverStarts,
  planned,
  deletedInFlight,
  successButNotRemoved,
  observeAndSuspend,
  twoRaftClusters,
  hangs,
  disturbed,
  wrongClock,
  nonvoterGone,
  fullDisk,
  slowStore,
  upgrade,
  canary,
  byKubectl,
  idsWrongByOne,
  startRaised,
  notClusteredPod,
  backInFlightRemoved,
  setDeleted,
  foreignVoter,
  pausedDuringRecord,
  leaderChangesBefore,
  secondCluster,
  ...inGenerationB(),
  ...storeScenarios(),
  leaderKilled,
  inRangePods,
  survivorDown,
  twoSets,
  quorumLost,
  rollingRestart,
  gracefulLeave,
  thereAndBack,
  tokenWithoutAdmin,
  untrustedTls,
  leaderGoes,
  errorAfterSuccess,
  noSuchStatefulSet,
  wrongPort,
  strictMesh,
  wrongToken,
  noTokenSecret,
  notClustered,
  missingPermission,
];

let suite: Suite;
let scenes = 0;
const limiter = new ConcurrencyLimiter();

const run = (scenario: Scenario) => limiter.take(() => Scene.run(suite, `scene-${++scenes}`, scenario));

beforeAll(async () => {
  suite = await Suite.start();
}, startTimeout);

afterAll(async () => {
  process.stdout.write(`\n${summarize(suite.results)}\n`);
  await suite.stop();
}, 600_000);

test(noCrd.title, () => run(noCrd), sceneTimeout);

for (const scenario of scenarios.filter(({ isExclusive }) => isExclusive !== true))
  test.concurrent(scenario.title, () => run(scenario), sceneTimeout);

for (const scenario of scenarios.filter(({ isExclusive }) => isExclusive === true))
  test(scenario.title, () => run(scenario), sceneTimeout);

test('the operator was denied nothing, and used every permission that config/rbac grants', () => {
  const log = suite.bed.auditLog();
  const used = usedByOperator(log);
  expectSafe(deniedToOperator(log)).toEqual([]);
  // The operator lists only if the API server cannot stream the initial state of a watch.
  const unused = grantedToOperator().filter((permission) => !used.has(permission.replace(/^list /, 'watch ')));
  expect(unused).toEqual([]);
});

// Runs last, because an API server that has just restarted briefly denies requests that RBAC allows.
test(apiServerAway.title, () => run(apiServerAway), sceneTimeout);
