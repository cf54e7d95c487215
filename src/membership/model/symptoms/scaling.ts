/** Facts about the size of a StatefulSet for which a user may have a remedy. */
export type ScalingSymptom =
  /** What `need` describes takes these replicas. */
  {
    readonly kind: 'SizeNeeded';
    readonly need: 'RolloutFinishes' | 'NonMembersLeave';
    readonly sizes: readonly { readonly statefulSet: string; readonly replicas: number }[];
  };
