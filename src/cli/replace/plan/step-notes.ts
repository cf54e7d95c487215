/** What the plan says about the pod, the steps and the way back. */
import type { PodToReplace } from '../read/subject.ts';
import type { ReplacementRecord } from '../record.ts';
import type { Request } from '../request.ts';
import type { ReplacementPlan } from './plan.ts';

export function describeSteps({ procedure: { removal } }: ReplacementPlan, { pod, volumes }: PodToReplace): string {
  const pvcs = volumes.data.filter(({ isDeleting }) => !isDeleting).length;
  const steps = [
    !pod.terminating && 'stop the pod',
    removal !== undefined && `remove member ${removal}`,
    pvcs > 0 && `delete its ${pvcs > 1 ? 'PVCs' : 'PVC'}`,
    'let Kubernetes recreate the pod',
  ];
  return `Steps: ${steps.filter((each) => each !== false).join(', ')}.`;
}

/** A mistyped ordinal must not look like the broken pod. */
export function healthNotes({ pod, isLive }: PodToReplace): readonly string[] {
  return isLive && pod.ready ? [`Pod ${pod.name} is healthy now: it is Ready and a live member.`] : [];
}

export function describeReturn(
  { procedure: { removal, learner } }: ReplacementPlan,
  { pod, volumes, record, hooks }: PodToReplace,
): string {
  const survivesStop =
    hooks.length === 0 && volumes.data.length > 0 && volumes.data.every(({ isDeleting }) => !isDeleting);
  const isRemoved = record?.member !== undefined && removal === undefined;
  if (isRemoved || record?.changesMembers === true || (pod.terminating && !survivesStop))
    return 'The point of no return has passed.';
  const at = (point: string) => `The point of no return is ${point}. Until then, --abort undoes everything.`;
  if (!survivesStop) return at('the stop of the pod');
  if (removal !== undefined) return at('the removal of the member');
  return at(learner === undefined ? 'the deletion of the PVC' : 'the addition of the learner');
}

/** For a pod whose old PVCs are gone. */
export function replacedNotes({ volumes, losses }: ReplacementRecord, { noBackup }: Request): readonly string[] {
  return [
    'An earlier run gave it a new volume. To replace it again, pass --start-over.',
    ...(noBackup === true ? volumes : []).map((name) =>
      losses.length > 0
        ? `PersistentVolume ${name} is kept despite --no-backup, because it may have the only copy of some data.`
        : `If the new PVC has no volume, PersistentVolume ${name} gets its old reclaim policy back, which may erase it (--no-backup).`,
    ),
  ];
}
