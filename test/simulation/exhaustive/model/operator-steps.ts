import type { Decided, Decisions } from './decided.ts';
import type { Responses, Inputs } from './observed.ts';
import { has, ordinalsIn, plus, put } from './ordinals.ts';
import { packProgress } from './packed.ts';
import { timerCodes } from './compact-memory.ts';
import type { CompactMemory } from './compact-memory.ts';
import { idle } from './state.ts';
import type { State, TruthOfTarget } from './state.ts';
import type { Step } from './step.ts';
import { deliveries, deliverPod, deliverSet, setDeliveries } from './watches.ts';
import type { Delivered } from './watches.ts';

/**
 * The operator's possible next steps. Watch events are delivered just before a step that reads the caches. Nothing else
 * can observe them, so all other orders are equivalent (README, "State space reductions").
 */
export function operatorSteps(state: State, decisions: Decisions): readonly Step[] {
  const { progress } = state;
  switch (progress.kind) {
    case 'idle': {
      const options = deliveries(state);
      return [
        ...afterDeliveries(options, (name, at) => cachedReconcile(name, at, decisions)),
        ...ordinalsIn(state.members)
          .filter((ordinal) => isPastDelay(ordinal, state))
          .flatMap((ordinal) => afterDeliveries(options, (name, at) => predictedReconcile(name, at, ordinal))),
      ];
    }
    case 'polled':
      return afterDeliveries(setDeliveries(state), readSet);
    case 'read':
      return afterDeliveries(deliveries(state), (name, at) => freshReconcile(name, at, decisions));
    case 'begun':
      return [send(state)];
  }
}

/**
 * Marks steps that add nothing to what a later delivery would reach: those that change nothing, and those that have the
 * same result with one event fewer delivered.
 */
function afterDeliveries(
  options: readonly Delivered[],
  stepAfter: (name: string, state: State) => Step,
): readonly Step[] {
  const steps = options.map(({ name, state }) => stepAfter(name, state));
  return steps.map((step, index) => {
    const { minusSetEvent = -1, minusPodEvent = -1 } = options[index] ?? {};
    const [withoutSetEvent, withoutPodEvent] = [steps[minusSetEvent], steps[minusPodEvent]];
    const isRedundant =
      isSame(step.next, step.at) ||
      (withoutSetEvent !== undefined && isSame(step.next, deliverSet(withoutSetEvent.next, 1))) ||
      (withoutPodEvent !== undefined && isSame(step.next, deliverPod(withoutPodEvent.next)));
    return isRedundant ? { ...step, isRedundant } : step;
  });
}

/** Compares two states that can differ only in the operator's memory and progress. */
function isSame(a: State, b: State): boolean {
  return (
    a.removal === b.removal &&
    a.absenceTimers === b.absenceTimers &&
    a.flight === b.flight &&
    a.isVerified === b.isVerified &&
    a.failures === b.failures &&
    (a.progress === b.progress || packProgress(a.progress) === packProgress(b.progress))
  );
}

/**
 * A reconcile from the caches and one poll of the store. If it leads to uncached reads, that poll is the first of them.
 */
function cachedReconcile(name: string, state: State, decisions: Decisions): Step {
  const responses = pollStore(state);
  const inputs: Inputs = {
    replicas: state.knownReplicas,
    // Assumed true, so that the operator reaches the uncached reads more often. Those reads decide.
    observed: true,
    pods: state.knownPods,
    responses,
    removal: state.removal,
  };
  const decided = decisions.decide(inputs, memoryIn(state), false);
  const { effect, memory, removal, ended } = decided;
  if (effect === undefined)
    return { name: `${name}a reconcile${endOf(decided)}`, at: state, next: { ...state, ...memory, removal }, ended };
  const poll = { ...responses, leader: responses.leader ?? 0, isSameLeader: true };
  return {
    name: `${name}a reconcile that intends to remove arc-${effect}, and polls the store again`,
    at: state,
    next: { ...state, ...memory, progress: { kind: 'polled', target: effect, truth: truthOf(effect, state), poll } },
  };
}

/**
 * An earlier reconcile predicted that `target` is next, so this one starts with the uncached reads. Any member whose
 * removal delay has passed may be predicted here, because safety must not depend on the prediction.
 */
function predictedReconcile(name: string, state: State, target: number): Step {
  const responses = pollStore(state);
  const { leader } = responses;
  const isAwaited = state.removal !== undefined && state.wire !== undefined;
  if (!isPastDelay(target, state) || leader === undefined || isAwaited)
    return { name: `${name}no removal is predicted`, at: state, next: state };
  const poll = { ...responses, leader, isSameLeader: true };
  return {
    name: `${name}a reconcile that predicted arc-${target}, and polls the store`,
    at: state,
    next: { ...state, progress: { kind: 'polled', target, truth: truthOf(target, state), poll } },
  };
}

/** Whether the absence timer started before this tick. A watch event can make this false, but never true. */
function isPastDelay(ordinal: number, { absenceTimers }: State): boolean {
  const seen = absenceTimers[ordinal] ?? '-';
  return seen !== '-' && seen !== 'y';
}

/** The response to a DELETE comes once the request arrives or times out, and cannot be relied on earlier. */
function memoryIn(state: State): CompactMemory {
  return { ...state, hasResponse: state.wire === undefined };
}

/** Polls every cached pod that has not been replaced and whose process is running. */
function pollStore({ knownPods, podEvents, alive, leader, members, pending }: State): Responses {
  let responding = 0;
  for (const ordinal of ordinalsIn(alive))
    if (knownPods[ordinal] !== 'a' && !isReplaced(ordinal, knownPods, podEvents))
      responding = plus(responding, ordinal);
  return { late: false, leader, members, pending, responding };
}

/** Whether the undelivered events of `ordinal` include the creation of a new pod with that name. */
function isReplaced(ordinal: number, knownPods: string, podEvents: string): boolean {
  if (podEvents.length < 2) return false;
  const events = podEvents.split(String(ordinal)).length - 1;
  return events >= (knownPods[ordinal] === 'r' ? 3 : 2);
}

function readSet(name: string, state: State): Step {
  const { progress, setEvents, replicas, observed, undesiredFrom } = state;
  if (progress.kind !== 'polled') throw new Error('the store was not polled');
  return setEvents !== ''
    ? { name: `${name}the StatefulSet is newer than the cache: starts over`, at: state, next: toIdle(state) }
    : {
        name: `${name}the StatefulSet is read: ${replicas} replicas${observed ? ', observed' : ''}`,
        at: state,
        next: {
          ...state,
          progress: { ...progress, kind: 'read', replicas, observed, undesired: progress.target >= undesiredFrom },
        },
      };
}

function truthOf(target: number, { pods, alive }: State): TruthOfTarget {
  if (pods[target] !== 'a') return 'present';
  return has(alive, target) ? 'alive' : 'gone';
}

/** Reads the target's pod, and decides again. */
function freshReconcile(name: string, state: State, decisions: Decisions): Step {
  const { progress, knownPods, pods } = state;
  if (progress.kind !== 'read') throw new Error('the StatefulSet was not read');
  const { target, poll, replicas, observed } = progress;
  const inputs: Inputs = {
    replicas,
    observed,
    pods: put(knownPods, target, pods[target] ?? 'a'),
    responses: poll,
    removal: state.removal,
  };
  const decided = decisions.decide(inputs, memoryIn(state), true);
  const { effect, memory, removal, ended } = decided;
  const known = { ...state, ...memory };
  if (effect !== target)
    return {
      name: `${name}uncached reads reject the removal${endOf(decided)}`,
      at: state,
      next: toIdle({ ...known, removal: effect === undefined ? removal : undefined }),
      ended,
    };
  const { leader } = poll;
  return {
    name: `${name}uncached reads confirm the removal${endOf(decided)}; the record of arc-${target} is written`,
    at: state,
    next: {
      ...toIdle(known),
      removal: target,
      flight: 'unseen',
      isVerified: false,
      progress: { kind: 'begun', target, leader, late: poll.late },
    },
    ended,
  };
}

/** Returns to idle, noting if the reports came from a former leader. */
function toIdle(state: State): State {
  const { progress } = state;
  const isSameLeader = (progress.kind === 'polled' || progress.kind === 'read') && progress.poll.isSameLeader;
  return { ...(isSameLeader ? state : forgetHeartbeats(state)), progress: idle };
}

export function forgetHeartbeats(state: State): State {
  const absenceTimers = state.absenceTimers
    .replaceAll(timerCodes.justSilent, timerCodes.unreported)
    .replaceAll(/[245]/g, timerCodes.reportedByFormerLeader);
  return { ...state, absenceTimers };
}

/** The fence is checked in the same event loop turn in which the request is sent. */
function send(state: State): Step {
  const { progress } = state;
  if (progress.kind !== 'begun') throw new Error('no removal has begun');
  const { target, leader, late } = progress;
  const next: State = late
    ? { ...state, progress: idle, removal: undefined }
    : { ...state, progress: idle, flight: 'sent', wire: { target, leader, ticks: 0 } };
  const name = late ? 'the fence has expired: withdraws the record' : `sends DELETE arc-${target} to arc-${leader}`;
  return { name, at: state, next };
}

function endOf({ ended }: Decided): string {
  return ended ? ` that reports arc-${ended.member} as ${ended.result}` : '';
}
