import type { ImmovableFact } from './driver-fact.ts';
import type { SetFacts } from './observation.ts';
import type { UserCommand } from './user-command.ts';

/** Facts about members and pods for which a user may have a remedy. */
export type MemberSymptom =
  | { readonly kind: 'QuorumLost' }
  | { readonly kind: 'PodNotRunning'; readonly pod: string; readonly reason: string }
  | { readonly kind: 'CannotRejoin'; readonly rejoining: Rejoining }
  /** A desired pod crash-loops and is not a member. */
  | { readonly kind: 'CrashesOutside'; readonly pod: string; readonly rejoining: Rejoining | undefined }
  /** A pod runs outside the cluster. Without `isReported`, the removal of its member is only suspected. */
  | { readonly kind: 'RemovedWhileRunning'; readonly pod: string; readonly isReported: boolean }
  /** The same in a store that readmits no removed member. */
  | { readonly kind: 'RemovedForGood'; readonly pod: string; readonly isReported: boolean }
  | TemplateCannotJoin
  | TooFewLivePods;

/** A desired pod that has no running member, in a store that readmits no removed member. */
export interface Rejoining {
  readonly set: SetFacts;
  readonly ordinal: number;
  /** `OldData`: the pod is on the data of a member that the operator removed. `Unverified`: the operator removed none. */
  readonly cause: 'OldData' | 'Joining' | 'Unverified';
  /** The operator's last removal of a member of this pod, and how the pod's PVCs compare with it. */
  readonly removal?: { readonly lostDisk: boolean; readonly age: 'older' | 'newer' | 'unreadable' | 'unread' };
}

/** With an empty volume the pod would start a second cluster, or with `peers`, be refused for not listing exactly those. */
export interface TemplateCannotJoin {
  readonly kind: 'TemplateCannotJoin';
  readonly set: Pick<SetFacts, 'name' | 'rolling'>;
  readonly pod: string;
  /** The store's setting that decides it. */
  readonly setting: string;
  readonly peers?: readonly string[];
  /** What to set instead of `setting`, if the chart is known. */
  readonly chartValues?: readonly string[] | undefined;
}

/** The start script of an empty pod would wait forever, because less than half of the StatefulSet's pods are live members. */
export interface TooFewLivePods {
  readonly kind: 'TooFewLivePods';
  readonly set: Pick<SetFacts, 'name' | 'replicas' | 'startup'>;
  readonly live: number;
  /** The replicas with which it would not wait. Undefined if scaling to those would stop a member or delete a PVC. */
  readonly fewerReplicas: number | undefined;
}

/** Facts about a cluster without a verified leader, for which a user may have a remedy. */
export type ProblemSymptom =
  | { readonly kind: 'StatefulSetMissing' }
  | { readonly kind: 'LeaderOutside' }
  /** Every pod is Ready, and none accepts a connection. */
  | { readonly kind: 'ReadyPodsUnreachable' }
  /** `name` is what the pod calls its member. */
  | { readonly kind: 'NameMismatch'; readonly pod: string; readonly name: string }
  | { readonly kind: 'VoterRenamed'; readonly pod: string }
  /** A new cluster cannot form below this size. */
  | { readonly kind: 'TooFewPods'; readonly size: Size }
  | { readonly kind: 'TwoClusters' }
  | { readonly kind: 'DataDiffers' }
  | { readonly kind: 'VotersUncompared' }
  /** The names of former voters that may hold data that the leader lacks. */
  | { readonly kind: 'VotersOmitted'; readonly members: readonly string[] }
  | { readonly kind: 'StoreSlow' };

/** Facts that hold a guarded rollout or a restart, and for which a user may have a remedy. */
export type GuardSymptom =
  /** A pod that another waits for is not healthy, for no known cause. */
  | { readonly kind: 'PodFailing'; readonly pod: string }
  | { readonly kind: 'PodSealed'; readonly pod: string }
  | { readonly kind: 'PodInSecondCluster'; readonly pod: string }
  /** A member could not rejoin after a restart, unless it became the leader first. */
  | { readonly kind: 'OnlySeedFollows'; readonly pod: string; readonly leader: string }
  /** It has left, and would join through these seeds. */
  | { readonly kind: 'OnlySeedLeft'; readonly statefulSet: string; readonly seeds: readonly string[] }
  | { readonly kind: 'RecreateStrategy'; readonly statefulSet: string }
  /** A live member fails its readiness probe. */
  | { readonly kind: 'ProbeTooStrict'; readonly statefulSet: string }
  /** A pod that no rollout will replace lacks a PVC. */
  | { readonly kind: 'PodsPredatePvc'; readonly statefulSet: string }
  | { readonly kind: 'RolloutInProgress'; readonly statefulSet: string }
  | { readonly kind: 'FewerThanThreeVoters' }
  | { readonly kind: 'LearnerTakesSpareVoter'; readonly member: string }
  /** The plugin's own RaftCluster is made up, so these name the operator's. */
  | { readonly kind: 'BudgetFrozen'; readonly raftCluster: string }
  | { readonly kind: 'BudgetLags'; readonly raftCluster: string };

/** Facts that keep a member from being removed, and for which a user may have a remedy. */
export type RemovalSymptom =
  /** Only a user can know that the member is permanently gone. */
  | { readonly kind: 'MayBeGone'; readonly member: string }
  | { readonly kind: 'OutlivedPod'; readonly member: string; readonly isDesired: boolean }
  | { readonly kind: 'MemberWithoutStatefulSet'; readonly member: string; readonly statefulSet: string }
  /** Another member has its name. Without `member`, `spec.decommission` lists that name. */
  | { readonly kind: 'NameShared'; readonly member?: string }
  | { readonly kind: 'MayRunInOtherPod' }
  | { readonly kind: 'OutsideSpec'; readonly member: string }
  | { readonly kind: 'DecommissionSpent' }
  | { readonly kind: 'TemplatesOverlap' }
  | { readonly kind: 'TemplateUnconfirmed' }
  | { readonly kind: 'PodMisnamed'; readonly pod: string; readonly name: string }
  | { readonly kind: 'StatefulSetShared' }
  | { readonly kind: 'OrdinalProtected'; readonly hasLostDisk: boolean }
  | { readonly kind: 'RecordsUnreadable' }
  | { readonly kind: 'RemovalForbidden' }
  /** A request without a response would drop the data of a member that returns. `receiver` is the pod that has it. */
  | { readonly kind: 'RemovalMayBeLate'; readonly receiver: string | undefined };

/** Facts about the size of a StatefulSet for which a user may have a remedy. */
export type ScalingSymptom =
  /** What `need` describes takes these replicas. */
  | {
      readonly kind: 'SizeNeeded';
      readonly need: 'RolloutFinishes' | 'NonMembersLeave';
      readonly sizes: readonly Size[];
    }
  /** Every StatefulSet is at 0. The size has a pod for each member. */
  | { readonly kind: 'ScaledToZero'; readonly size: Size }
  | { readonly kind: 'ScaledByOther'; readonly size: Size }
  | { readonly kind: 'SizeContested' }
  /** Surplus pods and a pod that is not a voter wait for each other. The size includes the surplus pods. */
  | { readonly kind: 'ScaleDownDeadlocked'; readonly size: Size }
  /** The last pod may join while it stops. The size is the one without it. */
  | { readonly kind: 'LastPodMayJoin'; readonly size: Size; readonly isGuarded: boolean }
  /** `pod` is the first that is not a live member, if that is known. */
  | { readonly kind: 'ScalingOverdue'; readonly pod: string | undefined }
  | { readonly kind: 'ScalingObserved' }
  | { readonly kind: 'ScalingForbidden' }
  | { readonly kind: 'SurplusPodStuck'; readonly pod: string }
  | { readonly kind: 'LastPodHoldsData' }
  /** A pod could not join again without `setting`. Unless `isKnown`, the pod template does not show whether it has it. */
  | {
      readonly kind: 'ScaleDownOneWay';
      readonly statefulSet: string;
      readonly setting: string;
      readonly chartValues: readonly string[] | undefined;
      readonly isKnown: boolean;
    }
  /** With `isOfRemovedMember`, the PVCs are verified to hold nothing that the cluster lacks. */
  | {
      readonly kind: 'OldPvcs';
      readonly pod: string;
      readonly pvcs: readonly string[];
      readonly isOfRemovedMember: boolean;
    }
  | { readonly kind: 'CannotAddMember'; readonly pod: string; readonly cause: 'SetRecreated' | 'PeerUrlUnknown' }
  | { readonly kind: 'LearnerNeverStarts'; readonly pod: string }
  | { readonly kind: 'LearnerRefused' }
  /** Whether a start script adds a removed member again: it is not known, the spec says so, or it was seen. */
  | { readonly kind: 'MembersMayComeBack'; readonly by: 'Default' | 'Spec' | 'Observation' };

/** The replicas with which a StatefulSet has the pod of a member. */
export interface Size {
  readonly statefulSet: string;
  readonly replicas: number;
}

/** Facts about the data on a member for which a user may have a remedy. */
export type DataSymptom =
  /** `risk` names the groups. It is cut if the steps after it would not fit into a message. */
  | { readonly kind: 'ReplicasHeld'; readonly risk: string }
  /** A stopped member has the data. `size` is undefined if no scale-up brings its pod back. */
  | { readonly kind: 'ReplicasOnStoppedPod'; readonly isMoving: boolean; readonly size: Size | undefined }
  | { readonly kind: 'ShardsOnStoppedPod'; readonly size: Size | undefined }
  | { readonly kind: 'ShardsOnPod' }
  | { readonly kind: 'FilesUnpublished' }
  /** With `deletesOnReturn`, a member that returns after its removal deletes its old data. */
  | { readonly kind: 'LossNotAccepted'; readonly departure: string; readonly deletesOnReturn: boolean }
  | { readonly kind: 'GroupsKeepArriving' }
  | { readonly kind: 'VersionCannotEvacuate' }
  | { readonly kind: 'GroupsTooLarge'; readonly members: number }
  | { readonly kind: 'PlacementRestricted' }
  | { readonly kind: 'NoReceiver' }
  | { readonly kind: 'NoRoom'; readonly setting: string; readonly limit: string; readonly members: readonly string[] }
  /** Moves of single groups would spread the replicas, so that the rest fits. `move` is undefined while one is in progress. */
  | { readonly kind: 'SingleMoveFits'; readonly move: UserCommand | undefined }
  | { readonly kind: 'SingleStepsFit' }
  /** The operator must not move a group. */
  | {
      readonly kind: 'GroupNeedsUser';
      readonly fact?: ImmovableFact | undefined;
      readonly move: UserCommand | undefined;
    }
  /** So do other groups of that member. `replicas` would stop its pod, and is undefined if it is scaled away. */
  | { readonly kind: 'MoreGroupsNeedUser'; readonly statefulSet: string; readonly replicas: number | undefined }
  /** These pods have the damaged copies. Empty if it is unknown which copies are wrong. */
  | { readonly kind: 'CopiesDiffer'; readonly pods: readonly string[] }
  | { readonly kind: 'GroupsOnlyInMemory' }
  | { readonly kind: 'ConsumersOnlyInMemory'; readonly haveSingleGroups: boolean };
