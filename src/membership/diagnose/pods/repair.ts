import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import type { Step, Wording } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import { guardedAmong } from '../../assess/deletion-guard.ts';
import { ownOnlySeed } from '../../assess/seeds.ts';
import { dataPolicyOf } from '../../data/policies.ts';
import { desiredPodsOf } from '../../model/observation.ts';
import { crashLoop, nodeLost, unschedulable } from '../../model/pod-problem.ts';
import type { Context } from '../../state/context.ts';
import { lastingProblemOf } from '../../state/replica-problems.ts';
import { failureOf, whyNotRunning } from '../../views/not-running.ts';
import type { NotRunning, PodEvidence } from '../../views/not-running.ts';
import { replicasOf } from '../../views/replicas.ts';
import { judgedStep, stopVerdict } from './stop-verdict.ts';
import {
  containerAdvice,
  detailsAdvice,
  failingIn,
  notRunningAdvice,
  setNameOf,
  sidecarAdvice,
} from './not-running.ts';

/** Neither a crash nor a pod without a node shows that the data is gone, so the advice is conditional. */
export const damagedData = 'If its log shows lost or damaged data';
const dataLossSigns: Readonly<Record<string, string>> = {
  [crashLoop]: damagedData,
  [nodeLost]: 'If its node is permanently lost and holds its disk',
  [unschedulable]: 'If its volume is on a node that is permanently lost',
};

const whyLead = 'To see why the pod does not run, check';

/** For the pod of a voter that is not live beside a leader. No command in it deletes data. */
export function repairAdvice(pod: string, context: Context): Message | undefined {
  const notRunning = whyNotRunning(pod, context);
  if (!notRunning) return sentences(sidecarAdvice(pod, context), runningPodAdvice(pod, context)) || undefined;
  const ofContainer = containerAdvice(pod, context);
  if (ofContainer !== undefined)
    return sentences(ofContainer, revertAdvice(notRunning, context), withNewLimit(pod, context));
  if (!notRunning.isStuck) return undefined;
  const condition = dataPolicyOf(context).allowsReplacement ? dataLossSigns[notRunning.reason] : undefined;
  const steps = sentences(
    revertAdvice(notRunning, context),
    condition && replaceStep(pod, { condition }, context),
    detailsAdvice(notRunning, whyLead, context),
  );
  return text`${diagnosed('PodNotRunning', [pod])}${steps}`;
}

/** A StatefulSet may wait forever for a pod that is not Ready, instead of updating it. */
function withNewLimit(pod: string, context: Context): Step | undefined {
  const wording = { condition: 'If the pod keeps its old limit', lead: 'restart it with', isSequel: true } as const;
  return failingIn(pod, context)?.killer === 'memory' ? restartStep(pod, wording, context) : undefined;
}

/** Undefined unless Kubernetes reports what fails in the pod, and that is no sign of lost data. */
export function otherCauseAdvice(pod: string, context: Context): Message | undefined {
  const notRunning = whyNotRunning(pod, context);
  if (notRunning?.isStuck !== true) return containerAdvice(pod, context);
  return notRunning.reason in dataLossSigns
    ? containerAdvice(pod, context)
    : notRunningAdvice(notRunning, whyLead, context);
}

function runningPodAdvice(pod: string, context: Context): Message | undefined {
  const failure = failureOf(pod, context);
  if (failure === 'timeout' && hasAddress(pod, context)) {
    const restart = restartStep(pod, { condition: 'If it hangs', lead: 'restart it with' }, context);
    return text`${diagnosed('PodSilent', [pod])}${restart}`;
  }
  return failure === 'removed' ? text`${diagnosed('MarkedRemoved', [pod])}${removedAdvice(pod, context)}` : undefined;
}

function removedAdvice(pod: string, context: Context): Message {
  if (context.traits.rejoins) {
    const restart = restartStep(pod, { condition: 'If its storage was full', lead: 'enlarge it and run' }, context);
    return sentences(restart, replaceStep(pod, { condition: damagedData }, context));
  }
  const check = revertAdvice({ pod }, context, 'changed the node ID');
  return sentences(check, replaceStep(pod, check ? { condition: 'Otherwise' } : { purpose: 'To rejoin it' }, context));
}

/** A replica that stopped on a full volume does not resume when there is space again. Older versions do not report that. */
export function catchUpAdvice(id: string, pod: string, context: Context): Message | undefined {
  if (lastingProblemOf(id, context) !== 'NotCurrent') return undefined;
  const restart = restartStep(pod, { condition: 'If its volume was full', lead: 'enlarge it and run' }, context);
  return (
    writeErrorAdvice(id, pod, context) ??
    text`${diagnosed('ReplicaNotCurrent', [pod])}The member is not current in its streams. ${restart}`
  );
}

/** Undefined unless the member reports that a replica could not write. */
export function writeErrorAdvice(id: string, pod: string, context: Context): Message | undefined {
  if (!replicasOf(id, context.raft)?.hasWriteError) return undefined;
  const lead = 'Enlarge its volume if that is full. Then resume the replica with';
  const tail = '. If its files were deleted, first back up any stream that has no other replica.';
  const state = 'A replica has stopped after a failed write, and does not resume by itself.';
  return text`${diagnosed('ReplicaNotCurrent', [pod])}${state} ${restartStep(pod, { lead, tail }, context)}`;
}

function restartStep(pod: string, wording: Wording, { settings: { namespace } }: Context): Step {
  return step({ kind: 'RestartPods', namespace, statefulSet: setNameOf(pod), pods: [pod] }, wording);
}

/**
 * For voters that hang without a quorum, which `kubectl raft restart` needs. Names only pods that keep their data, and that their
 * StatefulSet would recreate as they are: under OrderedReady, none above a pod that is not Ready.
 */
export function unhangStep(hung: readonly string[], cluster: ClusterAssessment): Step | undefined {
  const { context } = cluster;
  const { facts } = context;
  const keepsData = (pod: string) => {
    const verdict = stopVerdict({ pods: [pod] }, cluster);
    return verdict !== undefined && verdict.loss === undefined;
  };
  // A process that refuses connections is starting or stopping.
  const restartable = hung.filter(
    (pod) => failureOf(pod, context) === 'timeout' && keepsData(pod) && wouldBeRecreated(pod, facts),
  );
  // A pod that recovers just before its deletion leaves the cluster, and its own only seed cannot rejoin. So it comes last.
  const rejoining = restartable.filter((pod) => ownOnlySeed(setNameOf(pod), pod, facts) === undefined);
  const pods = rejoining.length > 0 ? rejoining : restartable;
  const tail = '. That erases any data that is not on a PVC.';
  return pods.length > 0
    ? deletePodsStep(pods, { condition: 'If they hang', lead: 'restart them with', tail }, cluster)
    : undefined;
}

/** Undefined if the stop rule forbids the advice. */
export function deletePodsStep(pods: string[], wording: Wording, cluster: ClusterAssessment): Step | undefined {
  const { context } = cluster;
  const overrides = guardedAmong({ pods }, context);
  const command = { kind: 'DeletePods', namespace: context.settings.namespace, pods, overrides } as const;
  return judgedStep(command, wording, cluster);
}

/** An outdated pod would return with a template that may be the cause of the outage. */
function wouldBeRecreated(pod: string, { sets, pods }: PodEvidence['facts']): boolean {
  const set = sets.get(setNameOf(pod));
  const own = pods.get(pod);
  if (typeof set !== 'object' || typeof own !== 'object' || own.revision !== set.revision) return false;
  if (!desiredPodsOf(set).includes(pod)) return false;
  const isReady = (name: string) => {
    const found = pods.get(name);
    return typeof found === 'object' && found.ready === true;
  };
  return set.isParallel === true || desiredPodsOf(set).find((name) => name === pod || !isReady(name)) === pod;
}

function hasAddress(name: string, { facts }: Context): boolean {
  const pod = facts.pods.get(name);
  return typeof pod === 'object' && pod.ip !== null && !pod.terminating;
}

/** How the sentence of a step begins: with what the user must check first, or with what the step is for. */
export type Opening = { readonly condition: string } | { readonly purpose: string };

export function opening(when: Opening, lead: string): Wording {
  return 'purpose' in when ? { lead: `${when.purpose}, ${lead}` } : { ...when, lead };
}

export function replaceStep(pod: string, when: Opening, { facts, settings: { namespace } }: Context): Step {
  return step(
    { kind: 'ReplaceMember', namespace, raftCluster: facts.cluster.name, pods: [pod] },
    opening(when, 'replace its member with'),
  );
}

/** For a failing pod on the template of an unfinished rolling update. `effect` completes "If that template …". */
export function revertAdvice(
  { pod, reason }: Pick<NotRunning, 'pod'> & Partial<NotRunning>,
  { facts }: Pick<PodEvidence, 'facts'>,
  effect = 'is the cause',
): Message | undefined {
  const set = facts.sets.get(setNameOf(pod));
  if (reason === nodeLost || typeof set !== 'object' || set.strategy !== undefined) return undefined;
  const pods = desiredPodsOf(set)
    .map((name) => facts.pods.get(name))
    .filter((each) => typeof each === 'object');
  const isUpdated = pods.some(({ name, revision }) => name === pod && revision === set.revision);
  const older = pods.find(({ revision, ready }) => revision !== set.revision && ready === true);
  if (!isUpdated || !older) return undefined;
  // `kubectl rollout undo` returns to the previous revision, which after a revert is the bad one.
  const revert = step(
    { kind: 'RevertTemplate', statefulSet: set.name },
    { condition: `If that ${effect}`, lead: `revert the StatefulSet to the template of pod ${older.name}` },
  );
  return text`Pod ${pod} has a new template. ${revert}`;
}
