import { isShrinking } from '../../assess/min-safe-replicas/scale-down.ts';
import { isSameBudget } from '../../model/budget.ts';
import type { PodFacts, SetFacts } from '../../model/observation.ts';
import { desiredPodsOf, evictionsAllowed, runningPod, votingSets } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';

/** The replacement of one outdated pod. */
export interface RolloutStep {
  readonly set: SetFacts;
  readonly pod: PodFacts;
}

interface Wait {
  /** Empty if the state of the budget, which the condition also reports, explains the wait. */
  readonly message: string;
  readonly until?: number;
}

type RolloutCheck = (step: RolloutStep, guarded: GuardContext) => Wait | undefined;

/** When the operator may evict the pod, in order. The API server then checks the budget again, atomically. */
export const rolloutChecks = [
  ['setSettled', setSettled],
  ['updatedPodsReady', updatedPodsReady],
  ['budgetCurrent', budgetCurrent],
  ['updatedPodsLive', updatedPodsLive],
  ['orderKept', orderKept],
  ['minReadyElapsed', minReadyElapsed],
  ['budgetAllows', budgetAllows],
  ['notRefused', notRefused],
] as const satisfies readonly (readonly [name: string, check: RolloutCheck])[];

/** The revision is known only once the controller has observed the spec, and the controller scales down before it updates. */
function setSettled({ set }: RolloutStep, { context: { facts } }: GuardContext): Wait | undefined {
  const isSettled = set.observedGeneration >= set.generation && !isShrinking(set, facts.pods);
  return isSettled ? undefined : { message: 'The StatefulSet is still being scaled or updated.' };
}

export function updatedPodsReady(_: RolloutStep, guarded: GuardContext): Wait | undefined {
  const pod = updatedPods(guarded).find((name) => runningPod(name, guarded.context.facts)?.ready !== true);
  return pod === undefined ? undefined : { message: `Pod ${pod} is not Ready yet.` };
}

/** The budget selects the verified live voters, and no change to them is in flight. */
function budgetCurrent(_: RolloutStep, { current, desired, context }: GuardContext): Wait | undefined {
  if (context.inFlight) return { message: 'A member is being removed.' };
  return isSameBudget(current, desired) ? undefined : { message: '' };
}

function updatedPodsLive(_: RolloutStep, guarded: GuardContext): Wait | undefined {
  const live = new Set(guarded.assessments.filter((member) => member.live).map(({ target }) => target.pod));
  const pod = updatedPods(guarded).find((name) => !live.has(name));
  return pod === undefined ? undefined : { message: `Pod ${pod} is not a live member yet.` };
}

/** With OrderedReady, the controller does not recreate a pod while an earlier one is not Ready. */
function orderKept({ set }: RolloutStep, { context: { facts } }: GuardContext): Wait | undefined {
  const pod = desiredPodsOf(set).find((name) => runningPod(name, facts)?.ready !== true);
  return set.isParallel === true || pod === undefined ? undefined : { message: `Pod ${pod} is not Ready.` };
}

function minReadyElapsed({ set }: RolloutStep, { context: { facts } }: GuardContext): Wait | undefined {
  const ready = desiredPodsOf(set).filter((name) => runningPod(name, facts)?.ready === true);
  const isElapsed = set.available === undefined || set.available >= ready.length;
  return isElapsed ? undefined : { message: 'A pod has not been Ready for minReadySeconds yet.' };
}

function budgetAllows(_: RolloutStep, { current, healthy = 0, context }: GuardContext): Wait | undefined {
  const isAllowed = current && evictionsAllowed(current, context.facts) > 0 && healthy > current.minAvailable;
  return isAllowed ? undefined : { message: '' };
}

function notRefused(_: RolloutStep, { context: { memory, now } }: GuardContext): Wait | undefined {
  const { refusedEviction } = memory;
  return refusedEviction && now.monotonic < refusedEviction.until ? refusedEviction : undefined;
}

/** The desired pods that were replaced or are being replaced, in any StatefulSet. An outdated pod may be what gets fixed. */
function updatedPods(guarded: GuardContext): readonly string[] {
  return votingSets(guarded).flatMap((set) =>
    desiredPodsOf(set).filter((name) => {
      const pod = runningPod(name, guarded.context.facts);
      return !pod || pod.revision === set.revision;
    }),
  );
}
