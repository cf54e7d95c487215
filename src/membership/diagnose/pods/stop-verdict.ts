import type { StoppingCommand } from '../../../api/advice/command.ts';
import { stoppingStep } from '../../../api/advice/step.ts';
import type { Step, StopVerdict, Wording } from '../../../api/advice/step.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import { firstFailure } from '../../model/check.ts';
import type { PodStorage } from '../../model/storage.ts';
import { knownSets } from '../../plan/disruption/budget/guard-context.ts';
import type { RolloutStep } from '../../plan/disruption/budget/outdated-pods.ts';
import { asRollout } from '../../plan/disruption/restart/restart.ts';
import { dataChecks } from '../../plan/disruption/rollout/data-checks.ts';
import type { RolloutContext } from '../../plan/disruption/rollout/pod-health.ts';
import { logHeldElsewhere } from '../../plan/disruption/rollout/stop-rule.ts';
import { presumedStorage } from '../../views/presumed-storage.ts';
import { ordinalIn } from '../../views/responses.ts';
import { pvcsOf } from '../../views/volumes.ts';

interface Deletion {
  readonly pods?: readonly string[];
  readonly pvcs?: readonly string[];
}

/** The step with the verdict on the names of its own command. Undefined if it must be left out. */
export function judgedStep(
  command: StoppingCommand & Deletion,
  wording: Wording,
  cluster: ClusterAssessment,
): Step | undefined {
  const verdict = stopVerdict(command, cluster);
  return verdict && stoppingStep(command, wording, verdict);
}

/**
 * What the stop rule says about advising to delete these pods and PVCs. Undefined if the step must be left out, because it may
 * erase a log that no verified quorum holds too. Only the rule's checks of data apply: such advice is for stores that its other
 * checks would wait on forever.
 */
export function stopVerdict(deletion: Deletion, cluster: ClusterAssessment): StopVerdict | undefined {
  const { pods = [], pvcs = [] } = deletion;
  const steps = knownSets(cluster.context).flatMap((set) =>
    [...cluster.context.facts.pods.values()]
      .filter((pod) => pod !== 'absent')
      .filter(({ name }) => ordinalIn(set.name, name) !== undefined)
      .filter(({ name }) => pods.includes(name) || pvcsOf(set, name).some((pvc) => pvcs.includes(pvc)))
      .map((pod) => ({ set, pod })),
  );
  // Nothing is known of the data of a pod that belongs to no known StatefulSet.
  const isUnknown = (name: string) => steps.every(({ pod }) => pod.name !== name);
  if (pods.some((name) => typeof cluster.context.facts.pods.get(name) === 'object' && isUnknown(name)))
    return undefined;
  const hasQuorum = hasQuorumWithout(steps, cluster);
  if (pvcs.length > 0 && !hasQuorum) return undefined;
  const judge = (storageOf: (step: RolloutStep) => PodStorage) => asJudged(steps, storageOf, hasQuorum, cluster);
  const storageOf = (step: RolloutStep) => storageAfter(step, pvcs, cluster);
  const erased = judge((step) => erasedUnlessKept(storageOf(step)));
  if (steps.some((step) => logHeldElsewhere(step, erased))) return undefined;
  // If the rule would let the pod lose its storage, it does not matter that the storage is unknown.
  const known = judge((step) => erasedIfUnknown(storageOf(step)));
  const losses = steps.flatMap((step) => firstFailure(dataChecks, step, known)?.risk ?? []);
  const loss = losses.length > 0 ? `That may lose data. ${losses.join(' ')}` : undefined;
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion, typescript/no-unsafe-class-instance-assignment -- the brand exists for the compiler only
  return { loss } as StopVerdict;
}

function hasQuorumWithout(steps: readonly RolloutStep[], { context: { state, raft } }: ClusterAssessment): boolean {
  const stopped = raft.views.filter(({ podUid }) => steps.some(({ pod }) => pod.uid === podUid));
  const remaining = raft.stayingVoters.difference(new Set(stopped.map(({ view }) => view.memberId)));
  return state.committed !== undefined && remaining.size >= raft.quorum;
}

function storageAfter({ set, pod }: RolloutStep, pvcs: readonly string[], { context }: ClusterAssessment): PodStorage {
  const deleted = pvcsOf(set, pod.name).find((pvc) => pvcs.includes(pvc));
  if (deleted !== undefined) return { kind: 'volatile', cause: `PVC ${deleted} is deleted` };
  return context.facts.storage?.get(pod.uid) ?? presumedStorage(pod, set, context.facts);
}

function erasedUnlessKept(storage: PodStorage): PodStorage {
  return storage.kind === 'kept' ? storage : { ...storage, kind: 'volatile' };
}

function erasedIfUnknown(storage: PodStorage): PodStorage {
  return storage.kind === 'unknown' ? { ...storage, kind: 'volatile' } : storage;
}

/** The store as the stop rule sees it. The rule stops one pod at a time, so a quorum counts only if it can spare them all. */
function asJudged(
  steps: readonly RolloutStep[],
  storageOf: (step: RolloutStep) => PodStorage,
  hasQuorum: boolean,
  cluster: ClusterAssessment,
): RolloutContext {
  const { facts, memory, now } = cluster.context;
  const storage = new Map(steps.map((step) => [step.pod.uid, storageOf(step)]));
  const removed = cluster.absentees.filter(({ why }) => why === 'OldData').map(({ pod }) => pod);
  const rolling = asRollout(
    { ...cluster, context: { ...cluster.context, facts: { ...facts, storage } } },
    { selected: new Set(storage.keys()), removed, operator: undefined, failingSince: memory.failingSince, now },
  );
  return hasQuorum ? rolling : { ...rolling, desiredBudget: undefined };
}
