import { refusedThenAllowed } from '../disruption/evictions.ts';
import { playsEveryStore } from '../harness/plays-all.ts';
import { hasReleasedCommit } from '../installation/released-operator.ts';
import type { Scenario } from '../harness/scenario.ts';
import type { PlayedStoreName } from '../../testbed/played-cluster.ts';
import { ungracefulScaleDown } from './01-ungraceful-scale-down.ts';
import { gracefulLeave } from './02-graceful-leave.ts';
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
import { loginRolledBack, logsIn } from './openbao-login.ts';
import { withoutVote } from './openbao-without-vote.ts';
import { comesBack } from './rqlite-comes-back.ts';

/** What is special in each store. */
const own = {
  rqlite: [comesBack],
  openbao: [withoutVote, logsIn, ...(playsEveryStore && hasReleasedCommit ? [loginRolledBack] : [])],
} as const satisfies Readonly<Record<PlayedStoreName, readonly Scenario[]>>;

/** These take a few minutes: `make e2e-rqlite`, `make e2e-openbao`. */
const more = [
  ungracefulScaleDown,
  gracefulLeave,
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

/** Arc's stories on nodes that play another store, and what only that does. */
export function onPlayed(played: PlayedStoreName): readonly Scenario[] {
  return [...own[played], ...(playsEveryStore ? more : [])].map((scenario) => ({
    ...scenario,
    title: `${played}, ${scenario.title}`,
    played,
    isSeenElsewhere: true,
  }));
}
