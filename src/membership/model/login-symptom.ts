interface Account {
  readonly namespace: string;
  readonly serviceAccount: string;
}

/** Why the operator has no ServiceAccount token to log in with. */
export type LoginSymptom =
  | (Account & { readonly kind: 'ServiceAccountMissing' })
  | (Account & { readonly kind: 'ServiceAccountIsOwn' })
  /** `operator` is its Kubernetes username. */
  | (Account & { readonly kind: 'TokenRequestForbidden'; readonly operator: string });
