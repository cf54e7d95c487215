import { replaceCommand } from '../../api/replace-command.ts';
import { sh } from '../../api/shell.ts';
import { desiredPodsOf } from '../model/observation.ts';
import type { SetFacts } from '../model/observation.ts';
import { crashLoop, nodeLost, unschedulable } from '../model/pod-problem.ts';
import type { Context } from '../state/context.ts';
import { detailsCommand, whyNotRunning } from '../views/not-running.ts';
import type { NotRunning, PodEvidence } from '../views/not-running.ts';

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
  const result = context.raft.newest.get(pod)?.result;
  // A poll does not wait long for a pod that hangs.
  const failure = result === undefined ? 'timeout' : result.kind === 'failed' && result.failure;
  const restart = sh`kubectl raft restart sts/${setNameOf(pod)} -n ${context.settings.namespace} --pod=${pod}`;
  if (failure === 'timeout' && hasAddress(pod, context)) return `If it hangs, restart it with \`${restart}\`.`;
  if (failure !== 'removed') return undefined;
  if (context.traits.rejoins)
    return `If its storage was full, enlarge it and run \`${restart}\`. ${replaceAdvice(damagedData, pod, context)}`;
  const check = revertAdvice({ pod }, context, 'changed the node ID');
  return check ? `${check} ${replaceAdvice('Otherwise', pod, context)}` : replaceAdvice('To rejoin it', pod, context);
}

function hasAddress(name: string, { facts }: Context): boolean {
  const pod = facts.pods.get(name);
  return typeof pod === 'object' && pod.ip !== null && !pod.terminating;
}

/** `lead` is the clause that begins the sentence. */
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
