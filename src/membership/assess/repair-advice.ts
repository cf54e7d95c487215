import { replaceCommand } from '../../api/replace-command.ts';
import { sh } from '../../api/shell.ts';
import type { ReadFailure } from '../model/evidence.ts';
import { desiredPodsOf } from '../model/observation.ts';
import type { SetFacts } from '../model/observation.ts';
import { crashLoop, nodeLost, unschedulable } from '../model/pod-problem.ts';
import type { Context } from '../state/context.ts';
import { lastingProblemOf } from '../state/replica-problems.ts';
import { detailsCommand, whyNotRunning } from '../views/not-running.ts';
import type { NotRunning, PodEvidence } from '../views/not-running.ts';
import { keepsVolumes } from '../views/volumes.ts';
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
 * StatefulSet would recreate: under OrderedReady, none above a pod that is not Ready.
 */
export function unhangAdvice(
  hung: readonly string[],
  context: Pick<Context, 'facts' | 'settings' | 'raft' | 'state'>,
): string | undefined {
  const { facts, settings } = context;
  // A process that refuses connections is starting or stopping.
  const pods = hung.filter(
    (pod) =>
      failureOf(pod, context) === 'timeout' && keepsVolumes(pod, facts) !== false && wouldBeRecreated(pod, facts),
  );
  if (pods.length === 0) return undefined;
  const command = overrideFor('pod', pods, context) + sh`kubectl delete pod ${pods} -n ${settings.namespace}`;
  return `If they hang, restart them with \`${command}\`. That erases any data that is not on a PVC.`;
}

function wouldBeRecreated(pod: string, { sets, pods }: PodEvidence['facts']): boolean {
  const set = sets.get(setNameOf(pod));
  if (typeof set !== 'object' || !desiredPodsOf(set).includes(pod)) return false;
  const isReady = (name: string) => {
    const found = pods.get(name);
    return typeof found === 'object' && found.ready === true;
  };
  return set.isParallel === true || desiredPodsOf(set).find((name) => name === pod || !isReady(name)) === pod;
}

/** A poll does not wait long for a pod that hangs, so a missing response counts as a timeout. */
function failureOf(pod: string, { raft }: Pick<Context, 'raft'>): ReadFailure | undefined {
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
  { facts, settings }: Omit<PodEvidence, 'raft'>,
  effect = 'is the cause',
): string | undefined {
  const set = facts.sets.get(setNameOf(pod));
  if (reason === nodeLost || typeof set !== 'object' || set.strategy !== undefined) return undefined;
  const updated = updatedPods(set, facts);
  if (updated.get(pod) !== true || !updated.values().some((isUpdated) => !isUpdated)) return undefined;
  const undo = sh`kubectl rollout undo statefulset/${set.name} -n ${settings.namespace}`;
  return `Pod ${pod} has a new template. If that ${effect}, revert it with \`${undo}\`.`;
}

function updatedPods(set: SetFacts, { pods }: PodEvidence['facts']): ReadonlyMap<string, boolean> {
  return new Map(
    desiredPodsOf(set)
      .map((name) => pods.get(name))
      .filter((pod) => typeof pod === 'object')
      .map(({ name, revision }) => [name, revision === set.revision]),
  );
}

function setNameOf(pod: string): string {
  return pod.slice(0, pod.lastIndexOf('-'));
}
