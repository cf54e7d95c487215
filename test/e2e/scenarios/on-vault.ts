import { refusedThenAllowed } from '../disruption/evictions.ts';
import { leaderLast, onDelete } from '../disruption/rollouts.ts';
import type { Scenario } from '../harness/scenario.ts';
import { vaultVersion } from '../harness/vault-version.ts';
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
import { planned } from './47-planned.ts';
import { guardedWhileSealed } from './vault-guard.ts';
import { loginGuide, loginLifetime, loginWithoutQuorum } from './vault-login.ts';
import { oldData, oldDataUnderNewLeader } from './vault-old-data.ts';
import { pollCost } from './vault-poll-cost.ts';
import { recoverVault, recoverVaultFromTwo } from './vault-recovery.ts';
import { sealedPods, tlsReload } from './vault-settings.ts';

const scenarios = [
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
  planned,
  sealedPods,
  tlsReload,
  oldData,
  oldDataUnderNewLeader,
  pollCost,
  recoverVault,
  recoverVaultFromTwo,
  guardedWhileSealed,
  refusedThenAllowed,
  onDelete,
  leaderLast,
  loginGuide,
  loginLifetime,
  loginWithoutQuorum,
];

/** The shared scenarios on real Vault servers, and Vault's own: `make e2e-vault`. */
export function onVault(): readonly Scenario[] {
  if (vaultVersion === undefined) return [];
  return scenarios.map((scenario) => ({
    ...scenario,
    title: `vault ${vaultVersion}, ${scenario.title}`,
    isVault: true,
    isSeenElsewhere: true,
  }));
}
