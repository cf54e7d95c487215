import type { z } from 'zod';

import { sh } from '../../shell.ts';
import type { risks } from '../../step-fields.ts';

export type Risk = (typeof risks)[number];

/** How the reader reaches the cluster and the store. The plugin adds the flags that it was run with. */
export interface Shell {
  readonly kubectl: typeof sh;
  /** `kubectl raft`. kubectl refuses flags before the name of a plugin. */
  readonly raft: typeof sh;
  /** `kubectl config`, which needs no cluster. */
  readonly config: typeof sh;
  /** The words that name the store of this StatefulSet to the plugin, with its credentials. */
  readonly store: (statefulSet: string) => readonly string[];
  /** The same for a RaftCluster. A direct query makes one up, and names its StatefulSets instead. */
  readonly target: (raftCluster: string) => readonly string[];
}

/** Puts the flags that select a cluster into every command. Otherwise a pasted one could hit another cluster. */
export function clusterShell(flags: readonly string[]): Shell {
  const kubeconfig = flags.filter((flag) => flag.startsWith('--kubeconfig='));
  return {
    kubectl: (...words) => `${sh`kubectl ${flags}`} ${sh(...words)}`,
    raft: (...words) => `${sh`kubectl raft ${flags}`} ${sh(...words)}`,
    config: (...words) => `${sh`kubectl ${kubeconfig} config`} ${sh(...words)}`,
    store: (statefulSet) => [`sts/${statefulSet}`],
    target: (raftCluster) => [raftCluster],
  };
}

/** With the current context, and whatever the plugin can discover. */
export const plainShell = clusterShell([]);

/** Makes the command line of one kind of step from the names that it acts on. */
export interface Builder<Names, Stops extends boolean = boolean> {
  /** The least that it can cost. */
  readonly risk: Risk;
  /** It stops a pod or deletes a volume without checking that itself, so it needs the stop rule's verdict. */
  readonly stops: Stops;
  /** Undefined for a step that is only described, such as to revert a template. */
  readonly build: (names: Names, shell: Shell) => string | undefined;
  /** Validates names from a status. Absent for a kind that only the plugin makes. */
  readonly names?: z.ZodType;
}

/** For a kind that the operator can put in a status. Its names must be among those of `stepNames`. */
export function stored<Names>(
  risk: Risk,
  names: z.ZodType<Names>,
  build: Builder<Names>['build'],
): Builder<Names, false> {
  return { risk, stops: false, names, build };
}

export function local<Names>(risk: Risk, build: Builder<Names>['build']): Builder<Names, false> {
  return { risk, stops: false, build };
}

export function stopping<Names>(builder: Builder<Names, false>): Builder<Names, true> {
  return { ...builder, stops: true };
}
