import type { RaftClusterStatus } from '../../../../api/raftcluster.ts';
import type { EvictPod, TransferLeadership } from '../../../model/action.ts';
import { firstFailure } from '../../../model/check.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { PodFacts, SetFacts } from '../../../model/observation.ts';
import type { Memory } from '../../../state/memory.ts';
import { bypassedPods } from '../budget/bypass.ts';
import { knownSets } from '../budget/guard-context.ts';
import type { GuardContext } from '../budget/guard-context.ts';
import { isOutdated, outdatedPods } from '../budget/outdated-pods.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import { dataRiskOf, handoverRisk } from './bypass-risk.ts';
import { wait } from './hold.ts';
import { actionFor, evictionChecks, nextRolloutStep } from './next-step.ts';
import type { NextRolloutStep } from './next-step.ts';
import { leaderLast, recreatableFirst } from './order.ts';
import { isBroken, withHealth } from './pod-health.ts';
import type { RolloutContext } from './pod-health.ts';
import { stopRule } from './stop-rule.ts';

type RolloutStatus = NonNullable<NonNullable<RaftClusterStatus['disruptionGuard']>['rollouts']>[number];

interface Replacement {
  /** Absent if no pod is outdated, or during a bypass. */
  readonly next?: NextRolloutStep;
  readonly action?: EvictPod | TransferLeadership;
  /** A broken pod that is evicted outside the budget, which must therefore not select it. */
  readonly exemptPod?: PodFacts;
  /** The stopped pods that the StatefulSet controller may replace. */
  readonly releasedPods?: readonly PodFacts[];
}

export interface RolloutPlan extends Replacement {
  readonly rolling: RolloutContext;
  readonly outdated: readonly RolloutStep[];
  readonly rollouts: RolloutStatus[];
  /** An unguarded rollout may lose data. */
  readonly risksData: boolean;
  readonly wait?: Memory['rolloutWait'];
  /** The rollout has waited for long enough to offer an override. */
  readonly isStalled?: boolean;
  /** When time alone may change the plan, in monotonic milliseconds. */
  readonly until?: number;
}

/** Longer than an election, and than a Ready pod takes to rejoin. Milliseconds. */
const stalledAfter = 15_000;
/** An exempt pod's eviction that is still in admission is cancelled if its evidence ends. Milliseconds. */
const recheckAfter = 500;

/** Plans the rolling updates of an active guard. */
export function planRollout(guarded: GuardContext): RolloutPlan {
  const { facts, memory, now } = guarded.context;
  const rolling = withHealth(guarded, { isPending: isOutdated });
  const outdated = heldSets(guarded)
    .filter(({ strategy }) => strategy !== 'OnDelete')
    .flatMap((set) => outdatedPods(set, facts));
  const rollouts = [...new Set(outdated.map(({ set }) => set))].map((set) => ({
    statefulSet: set.name,
    revision: String(set.revision),
    ...handoverRisk(set, rolling),
  }));
  const risksData = dataRiskOf(outdated, rolling) !== undefined;
  const plan = { rolling, outdated, rollouts, risksData, ...planReplacement(outdated, rolling) };
  if (!plan.next) return plan;
  const what = outdated.map(({ set, pod }) => `${pod.uid} ${set.revision}`).join();
  const since = memory.rolloutWait?.what === what ? memory.rolloutWait.since : now.monotonic;
  const isStalled = now.monotonic >= since + stalledAfter;
  const isInAdmission = plan.exemptPod !== undefined && memory.refusedEviction?.until === Infinity;
  const until = Math.min(
    plan.next.hold?.until ?? Infinity,
    isStalled ? Infinity : since + stalledAfter,
    isInAdmission ? now.monotonic + recheckAfter : Infinity,
  );
  return { ...plan, wait: { what, since }, isStalled, until };
}

/** The StatefulSets whose rollouts are the guard's concern. */
export function heldSets({ held, context }: GuardContext): readonly SetFacts[] {
  return knownSets(context).filter((set) => !set.deleting && desiredPodsOf(set).some((pod) => held.includes(pod)));
}

function planReplacement(outdated: readonly RolloutStep[], rolling: RolloutContext): Replacement {
  // The controller's deletions are charged to no budget, so an eviction in any StatefulSet could be one too many.
  if (bypassedPods(rolling.context).length > 0) return {};
  const steps = inOrder(outdated, rolling);
  const next = nextRolloutStep(steps, rolling);
  if (!next) return {};
  if (next.hold) return { next };
  const { step } = next;
  if (!rolling.verifiedCluster) {
    // The guard takes no initiative. It only withdraws its veto, and the controller decides.
    const releasedPods = steps.filter((each) => !firstFailure(stopRule, each, rolling)).map(({ pod }) => pod);
    const hold = wait('No quorum is verified, so the operator neither evicts nor holds that pod.');
    return { next: { step, hold }, releasedPods };
  }
  const hold = firstFailure(evictionChecks, step, rolling);
  return {
    next: { step, hold },
    ...(!hold && { action: actionFor(step, rolling) }),
    ...(isBroken(step.pod, rolling) && { exemptPod: step.pod }),
  };
}

function inOrder(outdated: readonly RolloutStep[], rolling: RolloutContext): readonly RolloutStep[] {
  // Without a `rollingUpdate` block, the controller recreates any pod but the highest outdated one from the old template.
  const steps = outdated.filter(
    (step) => step.set.isUnpartitioned !== true || outdated.find(({ set }) => set === step.set) === step,
  );
  // A leader that can transfer its leadership needs no special turn. Any other would cost a second election.
  return recreatableFirst(rolling.context.traits.transfersLeadership === true ? steps : leaderLast(steps, rolling));
}
