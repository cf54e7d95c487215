import type { Message } from '../../../api/advice/message.ts';
import { step, stoppingStep } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { allowDeletionKey } from '../../../api/deletion-guard.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import { guardedAmong } from '../../assess/deletion-guard.ts';
import { memberNameOf, templateSymptom, tooFewLivePods, unknownStartup } from '../../assess/rejoining.ts';
import { oldDataGuide } from '../../assess/storage.ts';
import type { Member } from '../../model/evidence.ts';
import { podName } from '../../model/observation.ts';
import type { PodOrdinal, SetFacts } from '../../model/observation.ts';
import { peerUrlOf } from '../../model/peer-address.ts';
import type { Rejoining } from '../../model/symptoms.ts';
import type { Context } from '../../state/context.ts';
import { pvcsOf } from '../../views/volumes.ts';
import { stopVerdict } from './stop-verdict.ts';
import { deletePodsStep, opening } from './repair.ts';
import type { Opening } from './repair.ts';
import { fewerPodsAdvice, templateAdvice } from './start-script.ts';

/**
 * The next step for a pod that has to rejoin. It must be safe to follow literally: a PVC is named for deletion only while
 * quorum is verified, for one pod at a time, if that pod can join with an empty volume, and if the PVC holds nothing but the
 * data of a member that the operator removed. `first` has steps to try before those.
 */
export function rejoinAdvice(
  { set, ordinal, removal }: Rejoining,
  cluster: ClusterAssessment,
  first?: Message,
): Message {
  const { context } = cluster;
  const { situation, steps } = removal
    ? afterRemoval(removal, set, ordinal, cluster)
    : unverified(set, ordinal, context);
  const problem = templateSymptom(set, ordinal, context);
  const tooFew = tooFewLivePods(set, ordinal, context);
  const blocker =
    (tooFew && fewerPodsAdvice(tooFew, context)) ??
    turnOf(set, ordinal, context) ??
    (problem && templateAdvice(problem)) ??
    partitionOf(set, ordinal, context);
  if (blocker === undefined) return sentences(first, situation, unknownStartup(set, context), ...steps);
  // The warning opens the message, because a screen leaves out later sentences and later steps.
  return sentences('Do not delete anything yet.', situation, first, blocker);
}

/** For a live learner that nothing else would promote. */
export function promotionAdvice(
  id: string,
  { set: name }: PodOrdinal,
  { facts, settings, traits }: Context,
): Message | undefined {
  const set = facts.sets.get(name);
  const isManual =
    typeof set === 'object' && set.startup?.kind === 'joinsFixedPeers' && !isAddedByOperator(set, settings);
  if (!isManual || traits.client !== 'etcdctl') return undefined;
  return text`${step({ kind: 'PromoteEtcdLearner', member: id }, { lead: 'To make it a voter, run' })}`;
}

interface Steps {
  readonly situation?: string;
  readonly steps: readonly (Step | undefined)[];
}

function unverified(set: SetFacts, ordinal: number, context: Context): Steps {
  const backup = step(
    { kind: 'BackUpVolume', pods: [podName(set.name, ordinal)] },
    {
      condition: 'If another tool removed its member',
      lead: `back up its volume before you replace it (${oldDataGuide})`,
    },
  );
  return { steps: [addition(set, ordinal, context), backup] };
}

function afterRemoval(
  removal: Required<Rejoining>['removal'],
  set: SetFacts,
  ordinal: number,
  cluster: ClusterAssessment,
): Steps {
  const { context } = cluster;
  const pod = podName(set.name, ordinal);
  const pvcs = pvcsOf(set, pod);
  const { age } = removal;
  if (age === 'newer') {
    const situation = `Its PVC is newer than the removal of its old member. Do not delete it without a backup (${oldDataGuide}).`;
    return { situation, steps: [addition(set, ordinal, context), restart(set, pod, cluster)] };
  }
  // After a lost volume, or under a script that repairs it, the PVC may be fine as it is.
  const isCertain = !removal.lostDisk && set.startup?.kind !== 'repairsItself';
  const when = isCertain ? { purpose: 'To empty its volume' } : { condition: 'If it has not joined after a minute' };
  const emptying = {
    older: () => deletion(pod, pvcs, when, cluster) ?? backUp(pod, 'Its volume may hold data that no other pod has.'),
    unreadable: () => backUp(pod, 'The operator cannot read its PVC.'),
    unread: () => undefined,
  }[age]();
  const steps = [isCertain && pvcs.length > 0 ? undefined : addition(set, ordinal, context), emptying];
  return removal.lostDisk
    ? { situation: 'Its volume was lost, and its old member was removed.', steps }
    : { situation: 'Its member was removed and cannot restart on the old data.', steps };
}

function backUp(pod: string, why: string): Step {
  const lead = `${why} Back the volume up before you replace it (${oldDataGuide})`;
  return step({ kind: 'BackUpVolume', pods: [pod] }, { lead });
}

function deletion(pod: string, pvcs: readonly string[], when: Opening, cluster: ClusterAssessment): Step | undefined {
  if (pvcs.length === 0) return deletePodsStep([pod], opening(when, 'run'), cluster);
  const { context } = cluster;
  const names = { pods: [pod], pvcs: [...pvcs] };
  const verdict = stopVerdict(names, cluster);
  const overrides = guardedAmong(names, context);
  // Annotating them all would leave the PVCs that stay unprotected.
  const refused = overrides.length > 0 ? ` (annotate each with ${allowDeletionKey}=true first)` : '';
  const several = `delete the PVCs with the store's data (among ${pvcs.join(', ')}), then the pod${refused}`;
  const { namespace } = context.settings;
  return (
    verdict &&
    (pvcs.length > 1
      ? stoppingStep({ kind: 'DeleteDataPvcsAndPods', ...names }, opening(when, several), verdict)
      : stoppingStep({ kind: 'DeletePvcsAndPods', namespace, ...names, overrides }, opening(when, 'run'), verdict))
  );
}

/** How the pod becomes a member, unless it is listed already or something is known to add it. */
function addition(set: SetFacts, ordinal: number, context: Context): Step | undefined {
  const { traits, settings, raft } = context;
  if (!traits.joining || isAddedByOperator(set, settings) || membersOf(set, ordinal, context).length > 0)
    return undefined;
  if (set.startup?.kind === 'repairsItself') return undefined;
  const pod = podName(set.name, ordinal);
  const peerUrl = peerUrlOf(pod, set.name, raft.configuration, settings);
  if (set.startup === undefined || set.startup.kind === 'addsItself' || peerUrl === undefined) {
    const wording = { condition: 'Unless its start script adds the member', lead: 'add it yourself' };
    return step({ kind: 'AddMember', pods: [pod] }, wording);
  }
  const member = memberNameOf(set, ordinal, context);
  return step({ kind: 'AddEtcdLearner', member, values: [peerUrl] }, { lead: 'Add its member with' });
}

function restart(set: SetFacts, pod: string, cluster: ClusterAssessment): Step | undefined {
  if (set.startup?.kind !== 'joinsFixedPeers' || !isOutdated(set, pod, cluster.context)) return undefined;
  return deletePodsStep([pod], { lead: 'To apply the current pod template, run' }, cluster);
}

/** Pods rejoin in ordinal order, except that a member that was added and has not started must come first. */
function turnOf(set: SetFacts, ordinal: number, context: Context): string | undefined {
  const isLiveVoter = ({ id, suffrage }: Member) => suffrage === 'Voter' && context.raft.live.has(id);
  const pending = Array.from({ length: set.replicas }, (_, index) => set.start + index).filter(
    (each) => !membersOf(set, each, context).some(isLiveVoter),
  );
  const [first] = [
    ...pending.filter((each) => membersOf(set, each, context).some(({ neverRan }) => neverRan)),
    ...pending,
  ];
  return first === ordinal
    ? undefined
    : `Pods rejoin one at a time, and ${podName(set.name, Number(first))} is not a live voter yet.`;
}

/** Below the partition, a deleted pod is recreated from the old template, which the operator has not seen. */
function partitionOf(set: SetFacts, ordinal: number, context: Context): Step | undefined {
  const isHeld = ordinal < set.start + set.partition && isOutdated(set, podName(set.name, ordinal), context);
  const lead = `First lower the partition of StatefulSet ${set.name}, which keeps this pod on an older template`;
  return isHeld ? step({ kind: 'LowerPartition', statefulSet: set.name }, { lead }) : undefined;
}

function isOutdated({ revision }: SetFacts, pod: string, { facts }: Context): boolean {
  const found = facts.pods.get(pod);
  return typeof found === 'object' && found.revision !== revision;
}

function membersOf(set: SetFacts, ordinal: number, context: Context): readonly Member[] {
  const name = memberNameOf(set, ordinal, context);
  return context.raft.configuration.filter((member) => member.name === name);
}

function isAddedByOperator({ name }: SetFacts, { size }: Context['settings']): boolean {
  return size?.set === name && size.addsMembers === true;
}
