import { refusedThenAllowed } from '../disruption/evictions.ts';
import { playsWeaviate } from '../harness/plays-all.ts';
import type { Scenario } from '../harness/scenario.ts';
import { ungracefulScaleDown } from './01-ungraceful-scale-down.ts';
import { leaderGoes } from './03-leader-goes.ts';
import { inRangePods } from './04-in-range-pods.ts';
import { rollingRestart } from './05-rolling-restart.ts';
import { quorumLost } from './06-quorum-lost.ts';
import { thereAndBack } from './07-there-and-back.ts';
import { survivorDown } from './09-survivor-down.ts';
import { answeredButStays } from './15-answered-but-stays.ts';
import { errorAfterSuccess } from './16-error-after-success.ts';
import { hangs, hangsAfterSuccess, resetAfterSuccess } from './17-unknown-outcome.ts';
import { observeAndSuspend } from './27-observe-and-suspend.ts';
import { comesBack } from './weaviate-comes-back.ts';
import { acceptedLoss, dataSurvives, plannedWithData } from './weaviate-data.ts';
import { withoutVote } from './weaviate-without-vote.ts';

const stories = [
  dataSurvives,
  plannedWithData,
  acceptedLoss,
  comesBack,
  withoutVote,
  ungracefulScaleDown,
  leaderGoes,
  inRangePods,
  rollingRestart,
  quorumLost,
  thereAndBack,
  survivorDown,
  answeredButStays,
  errorAfterSuccess,
  hangs,
  hangsAfterSuccess,
  resetAfterSuccess,
  observeAndSuspend,
  refusedThenAllowed,
];

/** Arc's stories with real Weaviate servers, and what only Weaviate does: `make e2e-weaviate`. */
export function onWeaviate(): readonly Scenario[] {
  if (!playsWeaviate) return [];
  return stories.map((scenario) => ({
    ...scenario,
    title: `weaviate, ${scenario.title}`,
    isWeaviate: true,
    isSeenElsewhere: true,
  }));
}
