import { desiredPodsOf } from '../../membership/model/observation.ts';
import type { Restart } from '../../membership/plan/disruption/restart/request.ts';
import { formatTime } from '../../ports/wall-time.ts';
import { CommandError } from '../io/outcome.ts';
import type { Pod, Snapshot } from '../kube/snapshot.ts';
import type { Progress } from '../operation/lease.ts';

export interface PodSelectionFlags {
  readonly outdated?: true;
  readonly pod?: string;
}

export interface PodSelection extends Pick<
  Restart,
  'scope' | 'selected' | 'nonVoters' | 'nonMembers' | 'isRepair' | 'acceptedLosses'
> {
  readonly pods: readonly Pod[];
  /** By StatefulSet, the UIDs to record for a later run. Empty unless all pods are restarted. */
  readonly progress: ReadonlyMap<string, readonly string[]>;
}

/**
 * A later restart probably has a new reason, such as a changed Secret, and must not skip pods. Restarting a pod twice
 * does no harm. Milliseconds.
 */
const continuableFor = 3_600_000;

/** The pods to restart. `unfinished` is by StatefulSet, and `now` is in wall-clock milliseconds. */
export function selectPods(
  { sets, pods }: Snapshot,
  named: readonly string[],
  { outdated, pod: only }: PodSelectionFlags,
  unfinished: ReadonlyMap<string, Progress | undefined>,
  now: number,
): PodSelection & { readonly notes: readonly string[] } {
  const targets = named.flatMap((name) => sets.get(name) ?? []);
  const scope = targets.flatMap(desiredPodsOf).filter((name) => only === undefined || name === only);
  if (only !== undefined && scope.length === 0)
    throw new CommandError(`${only} is not a desired pod of StatefulSet ${named.join(' or ')}.`);
  const isWhole = !outdated && only === undefined;
  const continued = (set: string) => {
    const progress = isWhole ? unfinished.get(set) : undefined;
    // The time may come from another user's clock.
    return Math.abs(now - (progress?.stoppedAt ?? Infinity)) <= continuableFor ? progress : undefined;
  };
  const selected = targets.flatMap((set) =>
    // A pod below the partition would return outdated.
    desiredPodsOf(set)
      .slice(outdated ? set.partition : 0)
      .filter((name) => scope.includes(name))
      .flatMap((name) => pods.get(name) ?? [])
      .filter(({ ownerUid, terminating }) => ownerUid === set.uid && !terminating)
      .filter(({ revision }) => !outdated || revision !== set.revision)
      .filter(({ uid }) => continued(set.name)?.pods.includes(uid) ?? true),
  );
  const uidsIn = (set: string) => selected.filter(({ ownerName }) => ownerName === set).map(({ uid }) => uid);
  const notes = targets
    .filter(({ name }) => isWhole && unfinished.get(name))
    .map((set) => {
      const stoppedAt = continued(set.name)?.stoppedAt;
      if (stoppedAt === undefined)
        return `An unfinished restart of ${set.name} is not continued: it did not run in the last hour.`;
      const skipped = desiredPodsOf(set).filter((name) => !selected.some((pod) => pod.name === name));
      return (
        `Continuing the restart that stopped at ${formatTime(stoppedAt)}. ` +
        `Already replaced: ${skipped.join(', ') || 'none'}. To restart every pod again, pass --start-over.`
      );
    });
  return {
    notes,
    scope,
    selected: new Set(selected.map(({ uid }) => uid)),
    pods: selected,
    progress: new Map(isWhole ? named.map((set) => [set, uidsIn(set)]) : []),
  };
}
