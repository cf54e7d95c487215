import type { Size } from './data.ts';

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
