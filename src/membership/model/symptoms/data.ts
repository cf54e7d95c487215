/** Facts about the data on a member for which a user may have a remedy. */
export type DataSymptom =
  /** `risk` names the groups. It is cut if the steps after it would not fit into a message. */
  { readonly kind: 'ReplicasHeld'; readonly risk: string };
