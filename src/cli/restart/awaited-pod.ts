import { sh } from '../../api/shell.ts';
import { describePodFailure, podFailure } from '../report/pod-failure.ts';
import { whyNotLive } from '../../membership/assess/member-liveness.ts';
import type { Poll } from './store.ts';

/**
 * Why a restart is waiting for this pod. While the pod is merely starting, there is nothing to say until `isOverdue`,
 * because every restart goes through that.
 */
export function whyAwaited(name: string, { snapshot, cluster }: Poll, isOverdue: boolean): string | undefined {
  const { context, assessments } = cluster;
  const pod = snapshot.pods.get(name);
  const failure = podFailure(pod, context.settings);
  const sets = [...snapshot.sets.values()];
  const isUpdate = snapshot.pods
    .values()
    .some(({ ownerName, revision }) => sets.some((set) => set.name === ownerName && set.revision !== revision));
  const revert = isUpdate && pod?.revision === snapshot.sets.get(pod?.ownerName ?? '')?.revision;
  const advice = revert ? ' If the new template is the cause, revert it.' : '';
  if (failure?.details !== undefined) return describePodFailure(failure) + advice;
  if (!isOverdue) return undefined;
  const member = assessments.find(({ target }) => target.pod === name);
  const why = member && whyNotLive({ ...member.target, suffrage: member.suffrage }, context);
  const object = pod ? ['pod', name] : ['statefulset', name.replace(/-\d+$/, '')];
  const details = sh`kubectl describe ${object} -n ${snapshot.namespace}`;
  return (
    describePodFailure({ cause: failure?.cause ?? (why === undefined ? '' : `The member ${why}.`), details }) + advice
  );
}
