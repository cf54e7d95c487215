import type { RaftClusterStatus } from '../../../../api/raftcluster.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { Facts, PodFacts, SetFacts } from '../../../model/observation.ts';
import { isReady, runningPod } from '../budget/guard-context.ts';
import { outdatedPods } from '../budget/outdated-pods.ts';

// What the StatefulSet controller of any supported Kubernetes version would do now (`updateStatefulSet` in
// stateful_set_control.go). It may wait for more, such as minReadySeconds. No action of the operator depends on this.

type Pods = Pick<Facts, 'pods'>;

/** The pods that the admission policy holds. */
export type Veto = Pick<NonNullable<RaftClusterStatus['disruptionGuard']>, 'heldPods' | 'releasedPods'>;

/**
 * What the controller has to do and the guard allows: the UIDs of pods to delete, and the names of pods to create. A creation
 * counts only during a rollout, because only then do refusals lengthen the delay after an error.
 */
export function unheldWork(set: SetFacts, facts: Pods, { heldPods = [], releasedPods = [] }: Veto): readonly string[] {
  const isHeld = ({ name, uid }: PodFacts) => heldPods.includes(name) && !releasedPods.some((each) => each.uid === uid);
  const deletions = [...dueScaleDowns(set, facts), ...dueReplacements(set, facts)].filter((pod) => !isHeld(pod));
  const creations = outdatedPods(set, facts).length > 0 ? dueCreations(set, facts) : [];
  return [...deletions.map(({ uid }) => uid), ...creations];
}

/** The outdated pods that it would delete. */
export function dueReplacements(set: SetFacts, facts: Pods): readonly PodFacts[] {
  const outdated = outdatedPods(set, facts).map(({ pod }) => pod);
  if (set.strategy === 'Recreate') return outdated;
  const unready = desiredPodsOf(set).filter((name) => !isReady(name, facts));
  if (set.isParallel !== true)
    return unready.length === 0 && scaledAwayPods(set, facts).length === 0 ? outdated.slice(0, set.rolling) : [];
  // Up to Kubernetes 1.36, only the pods above the highest outdated one have to be Ready.
  const highest = desiredPodsOf(set).findLast(
    (name) => unready.includes(name) || outdated.some((pod) => pod.name === name),
  );
  const spare = Math.max(set.rolling - unready.length, 0);
  const ready = new Set(outdated.filter((pod) => pod.ready === true).slice(0, spare));
  const due = outdated.filter((pod) => pod.ready !== true || ready.has(pod) || pod.name === highest);
  return set.strategy === 'OnDelete' ? [] : due;
}

/** The pods of the StatefulSet that are out of its range, including terminating ones. */
export function scaledAwayPods(set: SetFacts, { pods }: Pods): readonly PodFacts[] {
  const desired = desiredPodsOf(set);
  return [...pods.values()]
    .filter((pod): pod is PodFacts => pod !== 'absent')
    .filter(({ name, ownerUid }) => ownerUid === set.uid && !desired.includes(name));
}

function dueScaleDowns(set: SetFacts, facts: Pods): readonly PodFacts[] {
  const pods = scaledAwayPods(set, facts);
  const running = pods.filter(({ terminating }) => !terminating);
  if (set.isParallel === true) return running;
  return running.length === pods.length && desiredPodsOf(set).every((name) => isReady(name, facts)) ? running : [];
}

function dueCreations(set: SetFacts, facts: Pods): readonly string[] {
  const waiting = desiredPodsOf(set).filter((name) => runningPod(name, facts)?.ready !== true);
  return (set.isParallel === true ? waiting : waiting.slice(0, 1)).filter(
    (name) => typeof facts.pods.get(name) !== 'object',
  );
}
