import { replaceCommand } from '../../api/replace-command.ts';
import { sh } from '../../api/shell.ts';
import type { ReadFailure } from '../model/evidence.ts';
import { desiredPodsOf } from '../model/observation.ts';
import type { Facts } from '../model/observation.ts';
import { crashLoop, nodeLost, unschedulable } from '../model/pod-problem.ts';
import type { Context } from '../state/context.ts';
import { lastingProblemOf } from '../state/replica-problems.ts';
import { detailsCommand, whyNotRunning } from '../views/not-running.ts';
import type { NotRunning, PodEvidence } from '../views/not-running.ts';
import { keepsVolumes, pvcsOfPod } from '../views/volumes.ts';
import { overrideFor } from './deletion-guard.ts';

/** Neither a crash nor a pod without a node shows that the data is gone, so the advice is conditional. */
export const damagedData = 'If its log shows lost or damaged data';
const dataLossSigns: Readonly<Record<string, string>> = {
  [crashLoop]: damagedData,
  [nodeLost]: 'If its node is permanently lost and holds its disk',
  [unschedulable]: 'If its volume is on a node that is permanently lost',
};

/** For the pod of a voter that is not live beside a leader. No command in it deletes data. */
export function repairAdvice(pod: string, context: Context): string | undefined {
  const notRunning = whyNotRunning(pod, context);
  if (!notRunning) return runningPodAdvice(pod, context);
  if (!notRunning.isStuck) return undefined;
  const sign = dataLossSigns[notRunning.reason];
  const details = `To see why the pod does not run, check \`${detailsCommand(notRunning, context.settings)}\`.`;
  return [revertAdvice(notRunning, context), sign && replaceAdvice(sign, pod, context), details]
    .filter(Boolean)
    .join(' ');
}

function runningPodAdvice(pod: string, context: Context): string | undefined {
  const failure = failureOf(pod, context);
  const restart = restartCommand(pod, context);
  if (failure === 'timeout' && hasAddress(pod, context)) return `If it hangs, restart it with \`${restart}\`.`;
  if (failure !== 'removed') return undefined;
  if (context.traits.rejoins)
    return `If its storage was full, enlarge it and run \`${restart}\`. ${replaceAdvice(damagedData, pod, context)}`;
  const check = revertAdvice({ pod }, context, 'changed the node ID');
  return check ? `${check} ${replaceAdvice('Otherwise', pod, context)}` : replaceAdvice('To rejoin it', pod, context);
}

/** A replica that stopped on a full volume does not resume when there is space again. */
export function catchUpAdvice(id: string, pod: string, context: Context): string | undefined {
  if (lastingProblemOf(id, context) !== 'NotCurrent') return undefined;
  return `The member is not current in its streams. If its volume was full, enlarge it and run \`${restartCommand(pod, context)}\`.`;
}

function restartCommand(pod: string, { settings }: Context): string {
  return sh`kubectl raft restart sts/${setNameOf(pod)} -n ${settings.namespace} --pod=${pod}`;
}

/**
 * For voters that hang without a quorum, which `kubectl raft restart` needs. Names only pods that have a PVC, and that their
 * StatefulSet would recreate as they are: under OrderedReady, none above a pod that is not Ready.
 */
export function unhangAdvice(
  hung: readonly string[],
  context: Pick<Context, 'facts' | 'settings' | 'raft' | 'state'>,
): string | undefined {
  const { facts, settings } = context;
  // A process that refuses connections is starting or stopping.
  const pods = hung.filter(
    (pod) => failureOf(pod, context) === 'timeout' && hasLastingPvcs(pod, facts) && wouldBeRecreated(pod, facts),
  );
  if (pods.length === 0) return undefined;
  const command = overrideFor('pod', pods, context) + sh`kubectl delete pod ${pods} -n ${settings.namespace}`;
  return `If they hang, restart them with \`${command}\`. That erases any data that is not on a PVC.`;
}

/** Without the disruption guard's watch, the PVCs that were read for this outage decide. */
function hasLastingPvcs(pod: string, facts: Facts): boolean {
  const pvcs = pvcsOfPod(pod, facts).map((name) => facts.pvcs?.get(name));
  return keepsVolumes(pod, facts) ?? pvcs.every((pvc) => typeof pvc === 'object' && pvc.isDeleting !== true);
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

/** A poll does not wait long for a pod that hangs, so a missing response counts as a timeout. */
export function failureOf(pod: string, { raft }: Pick<Context, 'raft'>): ReadFailure | undefined {
  const result = raft.newest.get(pod)?.result;
  if (result === undefined) return 'timeout';
  return result.kind === 'failed' ? result.failure : undefined;
}

function hasAddress(name: string, { facts }: Context): boolean {
  const pod = facts.pods.get(name);
  return typeof pod === 'object' && pod.ip !== null && !pod.terminating;
}

/** `lead` begins the sentence. */
export function replaceAdvice(lead: string, pod: string, { facts, settings }: Context): string {
  return `${lead}, get the steps that replace its member from \`${replaceCommand(facts.cluster.name, pod, settings.namespace)}\`.`;
}

/** For a failing pod on the template of an unfinished rolling update. `effect` completes "If that template …". */
export function revertAdvice(
  { pod, reason }: Pick<NotRunning, 'pod'> & Partial<NotRunning>,
  { facts }: Pick<PodEvidence, 'facts'>,
  effect = 'is the cause',
): string | undefined {
  const set = facts.sets.get(setNameOf(pod));
  if (reason === nodeLost || typeof set !== 'object' || set.strategy !== undefined) return undefined;
  const pods = desiredPodsOf(set)
    .map((name) => facts.pods.get(name))
    .filter((each) => typeof each === 'object');
  const isUpdated = pods.some(({ name, revision }) => name === pod && revision === set.revision);
  const older = pods.find(({ revision, ready }) => revision !== set.revision && ready === true);
  if (!isUpdated || !older) return undefined;
  // `kubectl rollout undo` returns to the previous revision, which after a revert is the bad one.
  return `Pod ${pod} has a new template. If that ${effect}, revert the StatefulSet to the template of pod ${older.name}.`;
}

function setNameOf(pod: string): string {
  return pod.slice(0, pod.lastIndexOf('-'));
}
