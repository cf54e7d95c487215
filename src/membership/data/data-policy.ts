import type { Refusal } from '../model/check.ts';
import type { Explanation } from '../model/explanation.ts';
import type { PodFacts, SetFacts } from '../model/observation.ts';
import type { FinishedRemoval } from '../model/records.ts';
import type { Context, RemovalContext } from '../state/context.ts';
import type { Memory } from '../state/memory.ts';
import type { Target } from '../state/target.ts';

export type DataInputs = Pick<RemovalContext, 'facts' | 'settings' | 'raft' | 'traits'>;

/** Includes the memory, because copies that differed hold their pods until they are seen to be equal. */
export type StopInputs = DataInputs & Pick<RemovalContext, 'memory'>;

/**
 * Everything that depends on where a store keeps its data. The operator and the plugin both use it, and no code outside this
 * folder compares the kind of data. Only the current observation counts as evidence. Texts are whole sentences.
 */
export interface DataPolicy {
  // What to read.

  /** Whether this observation needs the store's shard placement. */
  readonly needsShards: (inputs: Pick<Context, keyof DataInputs>) => boolean;

  // What stopping a pod risks.

  /** What a restart of the pod would lose, even beside a quorum. With `isVolatile` it returns with an empty data directory. */
  readonly stopRisks: (
    pod: PodFacts,
    isVolatile: boolean,
    inputs: Pick<Context, keyof StopInputs>,
  ) => readonly StopRisk[];
  /** What scaling the member's pod away would lose or make unreachable. Includes `removalRisk`. */
  readonly scaleDownRisk: (target: Target, inputs: DataInputs) => Explanation | undefined;
  /** Whether advice may suggest replacing a pod's volume. */
  readonly allowsReplacement: boolean;

  // What a removal risks.

  /** What removing the member would lose. Undefined if the removal is verified to be safe. */
  readonly removalRisk: (target: Target, inputs: DataInputs) => Explanation | undefined;
  /** A risk that blocks nothing, but that a user should know before the removal. */
  readonly removalWarning: (target: Target, inputs: DataInputs) => Explanation | undefined;
  /** Refuses a removal that has a risk, unless a user accepted it. `pace` says why no action could start now. */
  readonly refuseRemoval: (
    target: Target,
    context: RemovalContext,
    pace: () => Refusal | undefined,
  ) => Refusal | undefined;
  /** The ID with which a user accepts the loss. Undefined if there is nothing to accept. */
  readonly departureId: (target: Target, context: RemovalContext) => string | undefined;
  /** When the store may delete what a member left behind, in wall milliseconds. `late` is a removal that took effect late. */
  readonly expiryOf: (id: string, context: RemovalContext, late?: FinishedRemoval) => number | undefined;
  /** What a member would lose if it returned and a late request then removed it, such as `streams`. */
  readonly lostToLateRemoval: string | undefined;

  // Which action must come first.

  /** Present if a member's data has to be moved before its pod stops. */
  readonly evacuation: EvacuationPolicy | undefined;

  // The lowest safe size.

  /** The replicas that keep every pod which holds data of its own. Undefined if quorum alone decides. */
  readonly lowestSafeSize: (set: SetFacts, inputs: DataInputs) => SafeSize | undefined;

  // What the budget must keep.

  /** Only one voter may be down at a time, whatever quorum allows. */
  readonly sparesOneVoter: boolean;
  /** The IDs of the live voters whose data has not caught up. */
  readonly laggingVoters: (inputs: DataInputs) => readonly string[];
  /** The voters without which some data may have no replica to spare. */
  readonly impairedVoters: (inputs: DataInputs) => readonly Target[];
}

export interface StopRisk {
  /** Identifies a lasting risk, so that a user who accepts it accepts no other: its kind, and the groups that it concerns. */
  readonly of?: readonly string[];
  readonly message: string;
  /** The symptoms that a user can do something about. */
  readonly remedy?: Explanation;
  /** Waiting does not help. Otherwise the risk is only not ruled out yet. */
  readonly isLasting: boolean;
  /** A pod that started empty and never became a live member does not have this risk. */
  readonly onlyIfOnceLive?: boolean;
}

interface EvacuationPolicy {
  /** Why it could not be verified afterwards that a stopped member is empty. */
  readonly refuseUnlisted: (inputs: DataInputs) => Refusal | undefined;
  /** Why the data of these members, whose pods stop in this order, may not fit on the others. */
  readonly refuseScaleDown: (stopping: readonly Target[], inputs: DataInputs) => Refusal | undefined;
  /** The progress of every leaving member that may hold data. Undefined if there is none. */
  readonly track: (inputs: DataInputs & Pick<RemovalContext, 'now'>, memory: Memory) => Memory['evacuations'];
}

export interface SafeSize {
  readonly minSafeReplicas: number;
  readonly minSafeCause: Explanation;
}
