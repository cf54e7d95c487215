import type { OtherCommand } from '../../api/advice/command.ts';
import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import { describePodFailure, podFailure } from '../diagnosis/pod-failure.ts';
import { whyNotLive } from '../../membership/assess/member-liveness.ts';
import type { Poll } from './store.ts';

/** `stateOfAwaited`, with the way back from a template that may have caused it. */
export function whyAwaited(name: string, poll: Poll, isOverdue: boolean): Message | undefined {
  const state = stateOfAwaited(name, poll, isOverdue);
  const { snapshot } = poll;
  const pod = snapshot.pods.get(name);
  const statefulSet = name.replace(/-\d+$/, '');
  const sets = [...snapshot.sets.values()];
  const isUpdate = snapshot.pods
    .values()
    .some(({ ownerName, revision }) => sets.some((set) => set.name === ownerName && set.revision !== revision));
  const revert = isUpdate && pod?.revision === snapshot.sets.get(pod?.ownerName ?? '')?.revision;
  const advice =
    revert &&
    step({ kind: 'RevertTemplate', statefulSet }, { condition: 'If the new template is the cause', lead: 'revert it' });
  return state === undefined ? undefined : sentences(state, advice);
}

/**
 * Why a command is waiting for this pod. While the pod is merely starting, there is nothing to say until `isOverdue`,
 * because every restart goes through that.
 */
export function stateOfAwaited(name: string, { snapshot, cluster }: Poll, isOverdue: boolean): Message | undefined {
  const { context, assessments } = cluster;
  const pod = snapshot.pods.get(name);
  const failure = podFailure(pod, context.settings);
  const { namespace } = snapshot;
  const statefulSet = name.replace(/-\d+$/, '');
  if (failure?.details !== undefined) return describePodFailure(failure);
  if (!isOverdue) return undefined;
  const member = assessments.find(({ target }) => target.pod === name);
  const why = member && whyNotLive({ ...member.target, suffrage: member.suffrage }, context);
  const details: OtherCommand = pod
    ? { kind: 'DescribePod', namespace, pods: [name] }
    : { kind: 'DescribeStatefulSet', namespace, statefulSet };
  const cause = failure?.cause ?? (why === undefined ? '' : `The member ${why}.`);
  return describePodFailure({ cause, details });
}
