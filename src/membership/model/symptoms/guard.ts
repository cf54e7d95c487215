/** Facts about the disruption guard for which a user may have a remedy. */
export type GuardSymptom = { readonly kind: 'GuardLifted' };
