import { desiredPodsOf } from '../../membership/model/observation.ts';
import type { Restart } from '../../membership/plan/disruption/restart.ts';
import { CommandError } from '../io/outcome.ts';
import type { Pod, Snapshot } from '../kube/snapshot.ts';

export interface SelectionFlags {
  readonly outdated?: true;
  readonly pod?: string;
}

export interface Selection extends Pick<Restart, 'scope' | 'selected'> {
  readonly pods: readonly Pod[];
  /** By StatefulSet, the UIDs to record for a later run. Empty unless all pods are restarted. */
  readonly progress: ReadonlyMap<string, readonly string[]>;
}

/** The pods to restart. `unfinished` has, by StatefulSet, the UIDs that an interrupted restart of all pods selected. */
export function selectPods(
  { sets, pods }: Snapshot,
  named: readonly string[],
  { outdated, pod: only }: SelectionFlags,
  unfinished: ReadonlyMap<string, readonly string[] | undefined>,
): Selection {
  const targets = named.flatMap((name) => sets.get(name) ?? []);
  const scope = targets.flatMap(desiredPodsOf).filter((name) => only === undefined || name === only);
  if (only !== undefined && scope.length === 0)
    throw new CommandError(`${only} is not a desired pod of StatefulSet ${named.join(' or ')}.`);
  const isWhole = !outdated && only === undefined;
  const selected = targets.flatMap((set) =>
    // A pod below the partition would return outdated.
    desiredPodsOf(set)
      .slice(outdated ? set.partition : 0)
      .filter((name) => scope.includes(name))
      .flatMap((name) => pods.get(name) ?? [])
      .filter(({ ownerUid, terminating }) => ownerUid === set.uid && !terminating)
      .filter(({ revision }) => !outdated || revision !== set.revision)
      .filter(({ uid }) => !isWhole || (unfinished.get(set.name)?.includes(uid) ?? true)),
  );
  const uidsIn = (set: string) => selected.filter(({ ownerName }) => ownerName === set).map(({ uid }) => uid);
  return {
    scope,
    selected: new Set(selected.map(({ uid }) => uid)),
    pods: selected,
    progress: new Map(isWhole ? named.map((set) => [set, uidsIn(set)]) : []),
  };
}
