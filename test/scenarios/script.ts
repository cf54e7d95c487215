import type { ScenarioOptions } from '../simulation/scenarios/scenario.ts';
import type { Backend } from './backend.ts';

/** A scenario that runs on both the simulation and the test bed. */
export interface Script {
  /** A row of test/simulation/scenario-table.md, with a letter if the row has several. */
  readonly id: string;
  readonly title: string;
  readonly setup: Setup;
  readonly steps: (run: Backend) => Promise<void>;
}

/** The healthy cluster that a script starts with. */
export interface Setup {
  /** The first StatefulSet bootstraps the cluster. */
  readonly sets: readonly [StatefulSet, ...StatefulSet[]];
  /** Default: `arc-0` in the simulation, and the elected leader on the test bed. */
  readonly leader?: string;
  /** Nodes leave the cluster when they stop, even in a store where that needs a hook. */
  readonly graceful?: boolean;
  /** Adds the voter `other-0`, whose StatefulSet the spec does not list. The script must wait until it is a member. */
  readonly foreignVoter?: boolean;
  /** Arc's generation B, in which readers do not vote. */
  readonly generation?: 'B';
  /** Which removals count for the test bed's latency table: only those that follow another, or none. Default: all. */
  readonly timed?: 'later' | 'nothing';
  readonly spec?: {
    readonly removal?: { readonly mode?: 'Observe'; readonly delay?: string };
    readonly admin?: { readonly removeTimeout: string };
  };
  /** Overrides for the simulation, such as its stores. The test bed's store table lists the scenarios of each real store. */
  readonly simulation?: Pick<ScenarioOptions, 'store' | 'except' | 'spec' | 'arc'>;
}

interface StatefulSet {
  readonly name: string;
  readonly replicas: number;
  readonly start?: number;
  readonly role?: 'reader';
  /** The simulation's default is `OrderedReady`, and the test bed's is `Parallel`. Each flag overrides one of them. */
  readonly parallel?: boolean;
  readonly orderedReady?: boolean;
}

/** A spec with a short timeout for removal requests. */
export const shortTimeout = { admin: { removeTimeout: '15s' } } as const;

/** One StatefulSet named `arc`, whatever the store. */
export function pods(replicas: number): Setup['sets'] {
  return [{ name: 'arc', replicas }];
}

/** The first member IDs of the StatefulSet `arc`. */
export function ids(replicas: number): readonly string[] {
  return memberIds(pods(replicas));
}

export function memberIds(sets: readonly StatefulSet[]): readonly string[] {
  return sets.flatMap(({ name, replicas, start = 0 }) =>
    Array.from({ length: replicas }, (_, index) => `${name}-${start + index}`),
  );
}

/** On the test bed, the status may not show the setup's leadership transfer yet. */
export function ledByFirstPod(run: Backend): Promise<void> {
  return run.onTestBed((_, { raft }) =>
    raft.becomes('arc-0 leading', ({ leader, voters, liveVoters }) => leader === 'arc-0' && liveVoters === voters),
  );
}

/** Waits until the status lists the pod as not being a member, for this reason. */
export function absentee(run: Backend, pod: string, why: string, message = /./): Promise<void> {
  return run.shows(`${pod} as an absentee: ${why}`, ({ absentees = [] }) =>
    absentees.some((each) => each.pod === pod && each.why === why && message.test(each.message)),
  );
}
