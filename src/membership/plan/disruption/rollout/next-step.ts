import { electionTime, successorsOf, transferRequestedAt, transferRetryAfter } from '../../../assess/successors.ts';
import type { EvictPod, TransferLeadership } from '../../../model/action.ts';
import { isSameBudget } from '../../../model/budget.ts';
import { firstFailure } from '../../../model/check.ts';
import { podName } from '../../../model/observation.ts';
import type { PodOrdinal } from '../../../model/observation.ts';
import { recipient } from '../../../views/leadership.ts';
import { evictionsAllowed, isStopped, runningPod } from '../budget/guard-context.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import type { Hold, PodChecks } from './hold.ts';
import { brokenAmong } from './order.ts';
import { isBroken } from './pod-health.ts';
import type { RolloutContext } from './pod-health.ts';
import { stopRule } from './stop-rule.ts';

export interface NextRolloutStep {
  readonly step: RolloutStep;
  /** Undefined if the pod may be stopped. */
  readonly hold: Hold | undefined;
}

/** One pod is replaced at a time: a broken one while there is any, and then the first of `steps`. */
export function nextRolloutStep(steps: readonly RolloutStep[], rolling: RolloutContext): NextRolloutStep | undefined {
  const broken = brokenAmong(steps, rolling);
  const candidates = broken.length > 0 ? broken : steps.slice(0, 1);
  const checked = candidates.map((step) => ({ step, hold: firstFailure(stopRule, step, rolling) }));
  return checked.find(({ hold }) => !hold) ?? checked.find(({ hold }) => hold?.kind === 'recentFailure') ?? checked[0];
}

/** These only delay what the stop rule allows. The API server then checks the budget again, atomically. */
export const evictionChecks: PodChecks = [
  ['budgetAllows', budgetAllows],
  ['notRefused', notRefused],
  ['electionOver', electionOver],
];

function budgetAllows({ pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const { storedBudget, desiredBudget, context } = rolling;
  const mustBeCharged = !isBroken(pod, rolling) && desiredBudget?.pods.has(pod.name) === true;
  const hold = { kind: 'budget', message: 'The budget does not allow its eviction yet.' } as const;
  if (storedBudget?.pods.has(pod.name) !== true) return mustBeCharged ? hold : undefined;
  if (!isSameBudget(storedBudget, desiredBudget)) return hold;
  const spare = (storedBudget.healthy ?? 0) - storedBudget.minAvailable;
  // Kubernetes lets a pod that is not Ready go while the others satisfy the budget.
  if (pod.ready !== true) return spare >= 0 ? undefined : hold;
  return spare > 0 && evictionsAllowed(storedBudget, context.facts) > 0 ? undefined : hold;
}

function notRefused(_: RolloutStep, { context: { memory, now } }: RolloutContext): Hold | undefined {
  const { refusedEviction } = memory;
  return refusedEviction && now.monotonic < refusedEviction.until ? { kind: 'wait', ...refusedEviction } : undefined;
}

function electionOver({ pod }: RolloutStep, { context: { state, memory, now } }: RolloutContext): Hold | undefined {
  if (state.leader?.pod !== pod.name) return undefined;
  const until = transferRequestedAt(state.leader.view.memberId, memory) + electionTime;
  return now.monotonic < until ? { kind: 'wait', message: 'Leadership is being transferred.', until } : undefined;
}

/** For a step that has passed the stop rule and the eviction checks. */
export function actionFor(step: RolloutStep, rolling: RolloutContext): EvictPod | TransferLeadership {
  return planTransfer(step, rolling) ?? planEviction(step, rolling);
}

function planEviction({ pod }: RolloutStep, rolling: RolloutContext): EvictPod {
  const eviction = { kind: 'EvictPod', pod: pod.name, podUid: pod.uid } as const;
  if (!isBroken(pod, rolling)) return eviction;
  return { ...eviction, exemption: isStopped(pod, rolling.context) ? 'stopped' : 'failing' };
}

/** A leader whose transfer failed is evicted anyway: that costs one election. */
function planTransfer(step: RolloutStep, rolling: RolloutContext): TransferLeadership | undefined {
  const { facts, state, traits, memory, now } = rolling.context;
  const { leader } = state;
  if (leader?.pod !== step.pod.name || traits.transfersLeadership !== true) return undefined;
  if (now.monotonic < transferRequestedAt(leader.view.memberId, memory) + transferRetryAfter) return undefined;
  // Prefer an updated pod, which will not have to transfer leadership again.
  const isUpdated = ({ set, ordinal }: PodOrdinal) =>
    runningPod(podName(set, ordinal), facts)?.revision === step.set.revision;
  const [transfer] = successorsOf(leader.view.memberId, rolling)
    .toSorted((a, b) => Number(isUpdated(b)) - Number(isUpdated(a)))
    .map(({ id }) => ({ kind: 'TransferLeadership', leader: recipient(leader), to: id }) as const);
  return transfer;
}
