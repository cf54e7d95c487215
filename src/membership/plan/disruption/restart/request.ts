import type { ClusterAssessment } from '../../../assess/assess.ts';
import type { OwnBudget } from '../../../model/budget.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { Moment } from '../../../model/observation.ts';
import type { Memory } from '../../../state/memory.ts';
import { isVoter, knownSets, membersOf } from '../budget/guard-context.ts';
import type { Loss } from '../rollout/data-checks.ts';

/** A restart that a user requested. */
export interface Restart {
  /** Desired pods whose member is taken to have been removed, and that are therefore not presumed to be voters. */
  readonly removed?: readonly string[];
  /** The pods that must be live members when it ends. */
  readonly scope: readonly string[];
  /** The UIDs of the pods that it replaces. */
  readonly selected: ReadonlySet<string>;
  /** The pods whose members had no vote when it began. They need none afterwards. */
  readonly nonVoters?: readonly string[];
  /** The pods of StatefulSets that had no member when it began. They only have to be Ready afterwards. */
  readonly nonMembers?: readonly string[];
  /** It began without a quorum and selects only stopped pods, so it may run during a rolling update. */
  readonly isRepair?: boolean;
  /** The `losses` of the plan that the user has accepted. Any other loss still ends the restart. */
  readonly acceptedLosses?: readonly Loss[];
  /** By pod name, why a pod could not be queried, if the store is not the cause. */
  readonly unreached: ReadonlyMap<string, string>;
  /** Undefined if no RaftCluster covers the store. */
  readonly operator: OperatorFacts | undefined;
  /** From the previous plan. */
  readonly failingSince: Memory['failingSince'];
  readonly now: Moment;
}

export interface OperatorFacts {
  readonly name: string;
  readonly budget: OwnBudget | undefined;
  readonly spareVoters: number;
  readonly isSuspended: boolean;
  /** It is removing a member or scaling, or a removal may still take effect. */
  readonly isChanging: boolean;
}

export function nonVoterPods({ assessments }: ClusterAssessment): readonly string[] {
  return assessments.filter((member) => !isVoter(member)).map(({ target }) => String(target.pod));
}

/** The pods of the StatefulSets that have no member in the committed configuration. */
export function nonMemberPods(cluster: ClusterAssessment): readonly string[] {
  if (!cluster.context.state.committed) return [];
  return knownSets(cluster.context)
    .filter((set) => membersOf(set, cluster).length === 0)
    .flatMap(desiredPodsOf);
}
