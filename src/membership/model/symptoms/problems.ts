/** Facts about a cluster without a verified leader, for which a user may have a remedy. */
export type ProblemSymptom =
  | { readonly kind: 'StatefulSetMissing' }
  | { readonly kind: 'LeaderOutside' }
  /** `name` is what the pod calls its member. */
  | { readonly kind: 'NameMismatch'; readonly pod: string; readonly name: string }
  | { readonly kind: 'VoterRenamed'; readonly pod: string }
  | { readonly kind: 'TwoClusters' }
  | { readonly kind: 'DataDiffers' }
  | { readonly kind: 'VotersUncompared' }
  | { readonly kind: 'StoreSlow' };
