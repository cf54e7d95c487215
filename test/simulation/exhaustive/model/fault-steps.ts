import { minus, ordinalsIn, plus } from './ordinals.ts';
import { underNewLeader } from './store-steps.ts';
import { idle } from './state.ts';
import type { State } from './state.ts';
import type { Step } from './step.ts';
import { withPod } from './kubernetes-steps.ts';

type Transition = Pick<Step, 'name' | 'next'>;

/** Recoveries, and the faults that the remaining budget allows. */
export function crashSteps(state: State): readonly Transition[] {
  const recovered = recoveries(state);
  if (state.faults === 0) return recovered;
  const spent = { ...state, faults: state.faults - 1 };
  return [...recovered, ...crashes(spent), ...lostNodes(spent), ...depositions(spent)];
}

/** A crashed container restarts, or the process on a lost node finally exits. */
function recoveries({ pods, alive, ...rest }: State): readonly Transition[] {
  const state = { ...rest, pods, alive };
  return Array.from(pods).flatMap((phase, ordinal) => {
    const isAlive = (alive & (1 << ordinal)) !== 0;
    if (phase === 'r' && !isAlive)
      return [{ name: `arc-${ordinal} restarts`, next: { ...state, alive: plus(alive, ordinal) } }];
    if (phase === 'a' && isAlive)
      return [{ name: `the process of arc-${ordinal} exits`, next: { ...state, alive: minus(alive, ordinal) } }];
    return [];
  });
}

function crashes(state: State): readonly Transition[] {
  return ordinalsIn(state.alive)
    .filter((ordinal) => state.pods[ordinal] !== 'a')
    .map((ordinal) => ({
      name: `arc-${ordinal} crashes`,
      next: { ...state, alive: minus(state.alive, ordinal) },
    }));
}

/** The pod's node is lost and the pod is force-deleted, while its process keeps running. */
function lostNodes(state: State): readonly Transition[] {
  return ordinalsIn(state.alive)
    .filter((ordinal) => state.pods[ordinal] !== 'a')
    .map((ordinal) => {
      const terminating = state.pods[ordinal] === 't' ? state : withPod(state, ordinal, 't');
      return {
        name: `arc-${ordinal} is force-deleted while its process keeps running`,
        next: withPod(terminating, ordinal, 'a'),
      };
    });
}

function depositions(state: State): readonly Transition[] {
  return state.leader === undefined ? [] : [{ name: 'the leader is deposed', next: underNewLeader(state, undefined) }];
}

/** The operator restarts, which costs one fault. Its caches are then current and its memory is empty. */
export function restartSteps(state: State): readonly Step[] {
  const { replicas, pods, removal, faults } = state;
  if (faults === 0) return [];
  const step: Step = {
    name: 'the operator restarts',
    at: state,
    next: {
      ...state,
      setEvents: '',
      knownReplicas: replicas,
      podEvents: '',
      knownPods: pods,
      absenceTimers: '-'.repeat(pods.length),
      flight: removal === undefined ? 'none' : 'unseen',
      isVerified: false,
      failures: '0'.repeat(pods.length),
      progress: idle,
      faults: faults - 1,
    },
  };
  return [step];
}
