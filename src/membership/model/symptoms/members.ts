import type { SetFacts } from '../observation.ts';

/** Facts about members and pods for which a user may have a remedy. */
export type MemberSymptom =
  | { readonly kind: 'QuorumLost' }
  | { readonly kind: 'PodNotRunning'; readonly pod: string; readonly reason: string }
  | { readonly kind: 'CannotRejoin'; readonly rejoining: Rejoining }
  /** A desired pod crash-loops and is not a member. */
  | { readonly kind: 'CrashesOutside'; readonly pod: string; readonly rejoining: Rejoining | undefined }
  /** A pod runs outside the cluster. Without `isReported`, the removal of its member is only suspected. */
  | { readonly kind: 'RemovedWhileRunning'; readonly pod: string; readonly isReported: boolean }
  /** The same in a store that readmits no removed member. */
  | { readonly kind: 'RemovedForGood'; readonly pod: string; readonly isReported: boolean }
  | TemplateCannotJoin;

/** A desired pod that has no running member, in a store that readmits no removed member. */
export interface Rejoining {
  readonly set: SetFacts;
  readonly ordinal: number;
  /** `OldData`: the pod is on the data of a member that the operator removed. `Unverified`: the operator removed none. */
  readonly cause: 'OldData' | 'Joining' | 'Unverified';
}

/** With an empty volume the pod would start a second cluster, or with `peers`, be refused for not listing exactly those. */
export interface TemplateCannotJoin {
  readonly kind: 'TemplateCannotJoin';
  readonly set: Pick<SetFacts, 'name' | 'rolling'>;
  readonly pod: string;
  /** The store's setting that decides it. */
  readonly setting: string;
  readonly peers?: readonly string[];
}
