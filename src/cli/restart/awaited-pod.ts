import type { OtherCommand } from '../../api/advice/command.ts';
import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import { describePodFailure, podFailure } from '../report/pod-failure.ts';
import { whyNotLive } from '../../membership/assess/member-liveness.ts';
import type { Poll } from './store.ts';

/**
 * Why a restart is waiting for this pod. While the pod is merely starting, there is nothing to say until `isOverdue`,
 * because every restart goes through that.
 */
export function whyAwaited(name: string, { snapshot, cluster }: Poll, isOverdue: boolean): Message | undefined {
  const { context, assessments } = cluster;
  const pod = snapshot.pods.get(name);
  const failure = podFailure(pod, context.settings);
  const { namespace } = snapshot;
  const statefulSet = name.replace(/-\d+$/, '');
  const sets = [...snapshot.sets.values()];
  const isUpdate = snapshot.pods
    .values()
    .some(({ ownerName, revision }) => sets.some((set) => set.name === ownerName && set.revision !== revision));
  const revert = isUpdate && pod?.revision === snapshot.sets.get(pod?.ownerName ?? '')?.revision;
  const advice =
    revert &&
    step({ kind: 'RevertTemplate', statefulSet }, { condition: 'If the new template is the cause', lead: 'revert it' });
  if (failure?.details !== undefined) return sentences(describePodFailure(failure), advice);
  if (!isOverdue) return undefined;
  const member = assessments.find(({ target }) => target.pod === name);
  const why = member && whyNotLive({ ...member.target, suffrage: member.suffrage }, context);
  const details: OtherCommand = pod
    ? { kind: 'DescribePod', namespace, pods: [name] }
    : { kind: 'DescribeStatefulSet', namespace, statefulSet };
  const cause = failure?.cause ?? (why === undefined ? '' : `The member ${why}.`);
  return sentences(describePodFailure({ cause, details }), advice);
}
