/** Facts that keep a member from being removed, and for which a user may have a remedy. */
export type RemovalSymptom =
  /** Only a user can know that the member is permanently gone. */
  | { readonly kind: 'MayBeGone'; readonly member: string }
  | { readonly kind: 'OutlivedPod'; readonly member: string; readonly isDesired: boolean }
  | { readonly kind: 'MemberWithoutStatefulSet'; readonly member: string; readonly statefulSet: string }
  /** Another member has its name. Without `member`, `spec.decommission` lists that name. */
  | { readonly kind: 'NameShared'; readonly member?: string }
  | { readonly kind: 'MayRunInOtherPod' }
  | { readonly kind: 'OutsideSpec' }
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
