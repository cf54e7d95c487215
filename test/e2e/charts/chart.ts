import type { Manifest } from '../../testbed/kube-object.ts';
import type { Journey } from './journey.ts';

/** The steps of a journey, in order. */
export const stepNames = ['scan', 'init', 'check', 'drain', 'rollout', 'restart', 'scaleDown'] as const;

export type StepName = (typeof stepNames)[number];

/** A store as its Helm chart installs it, and what its user does differently from the users of other stores. */
export interface Chart {
  /** The objects of the release. The journey reads the StatefulSets and their replicas from them. */
  readonly manifests: readonly Manifest[];
  /** The StatefulSet that `scan` shows, which is also the name of the RaftCluster. */
  readonly name: string;
  /** The pods that vote. A quorum of them must be Ready at every moment from the drain to the restart. */
  readonly voters: readonly string[];
  /** The chart's PodDisruptionBudget on the voters, which is deleted once `check` says so. */
  readonly budget?: string;
  /** The last operation, and the number of voters after it. */
  readonly scaleDown: { readonly statefulSet: string; readonly replicas: number; readonly voters: number };
  /** What follows `helm install`, such as initializing Vault. Afterwards the journey waits for every pod to be Ready. */
  readonly start?: (journey: Journey) => Promise<void>;
  /** Follows the advice of `scan` on credentials. Returns the arguments that `init`, `status` and `restart` then need. */
  readonly credentials?: (journey: Journey, scan: string) => Promise<string>;
  /** Repeated while pods are replaced, for example to unseal them. An error is ignored, because pods come and go. */
  readonly attend?: (journey: Journey) => Promise<void>;
  /** Absent if the server stores no data. `write` runs before each operation, and `read` returns every key at the end. */
  readonly data?: {
    readonly write: (journey: Journey, key: string) => Promise<void>;
    readonly read: (journey: Journey) => Promise<readonly string[]>;
  };
  /** For the journey in a cluster without the CRD. `replace` gets the whole command for the second voter. */
  readonly withoutOperator?: {
    readonly credentials?: () => Promise<string>;
    readonly replace: (journey: Journey, command: string) => Promise<void>;
  };
  /** Replaces a step. It may call the journey's method of that name. */
  readonly steps?: Partial<Record<StepName, (journey: Journey) => Promise<void>>>;
}
