import type { UserCommand } from '../user-command.ts';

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
  /** The operator must not move a group. `remedy` is the driver's sentence on it. */
  | { readonly kind: 'GroupNeedsUser'; readonly remedy?: string | undefined; readonly move: UserCommand | undefined }
  /** So do other groups of that member. `replicas` would stop its pod, and is undefined if it is scaled away. */
  | { readonly kind: 'MoreGroupsNeedUser'; readonly statefulSet: string; readonly replicas: number | undefined }
  | { readonly kind: 'GroupsOnlyInMemory' }
  | { readonly kind: 'ConsumersOnlyInMemory'; readonly haveSingleGroups: boolean };
