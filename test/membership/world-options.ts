import type { CachedObservation, SetFacts } from '../../src/membership/model/observation.ts';

export type SetOptions = Partial<SetFacts> & {
  readonly memberId?: string;
  readonly protectedOrdinals?: readonly number[];
};

export interface Spec {
  readonly store?: object;
  readonly removal?: object;
  readonly admin?: object;
  readonly decommission?: readonly string[];
  readonly suspend?: boolean;
  readonly replicas?: number;
  readonly scaling?: object;
  readonly scaleDownGuard?: string;
  readonly disruptionGuard?: object | undefined;
  readonly deletionGuard?: object | undefined;
}

export type GivenFacts = Partial<
  Pick<
    CachedObservation,
    'mayRemove' | 'otherClusters' | 'placement' | 'replicaPlacement' | 'budgets' | 'comparison' | 'copies'
  >
> & {
  readonly isGuardLifted?: boolean;
  readonly deleting?: boolean;
  readonly invalid?: string | undefined;
};
