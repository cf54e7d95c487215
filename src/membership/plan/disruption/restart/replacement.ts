import type { RolloutStep } from '../budget/outdated-pods.ts';
import { lowerPods } from '../rollout/controller-checks.ts';
import { severity, severityOf } from '../rollout/pod-health.ts';
import type { RolloutContext } from '../rollout/pod-health.ts';
import { stopRuleWithout } from '../rollout/stop-rule.ts';
import type { StopCheck } from '../rollout/stop-rule.ts';

/** The preview lists the losses of data itself, and a user who names a failing pod need not wait for it to recover. */
const notApplicable: readonly StopCheck[] = ['storageKnown', 'pvcStays', 'noOnlyCopy', 'failureLasts'];

/** Why the stop rule holds a pod whose volume is to be replaced. The failures of the `excused` pods do not count. */
export function replacementHold(step: RolloutStep, rolling: RolloutContext, excused: readonly string[]) {
  // An alarm makes every pod not Ready. The store's procedure refuses, or clears it before the pod is recreated.
  const isOnlyAlarmed =
    rolling.context.state.leader?.view.alarms !== undefined &&
    lowerPods(step).every((name) => severityOf(name, rolling) < severity.notLive);
  const checks = stopRuleWithout(isOnlyAlarmed ? [...notApplicable, 'lowerPodsReady'] : notApplicable);
  const holds = checks.flatMap(([, check]) => check(step, rolling) ?? []);
  return holds.find(({ failingPod }) => excused.every((name) => name !== failingPod));
}
