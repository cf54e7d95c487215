import type { Setup } from '../../twins/history.ts';
import type { StoreName, StoreOptions } from '../stores/store.ts';
import type { Subject } from '../subject.ts';

/** One failure of one store. */
export interface Cell extends Scenario {
  /** `store/failure` */
  readonly name: string;
  readonly store: StoreName;
}

/** The scenario of a failure on a store, or why it has none. */
export type Failure = (store: StoreName) => Scenario | { readonly notApplicable: string };

export interface Scenario extends Expectation {
  readonly options?: StoreOptions;
  readonly setup?: Partial<Pick<Setup, 'policy' | 'probe' | 'replicas' | 'strategy'>>;
  /** The client reaches only Ready pods. */
  readonly isBehindService?: boolean;
  /** An image that only this failure needs. */
  readonly image?: string;
  /** `fail` installs the store. Otherwise it finds a healthy one. */
  readonly installs?: boolean;
  /** Resolves once the failure is present. */
  readonly fail: (subject: Subject) => Promise<void>;
  /** Confirmed by the client before the status is judged. */
  readonly canWrite: boolean;
  /** Seconds that the operator has to notice, if it is not the next poll that does. */
  readonly detection?: number;
  /** Seconds that the store itself delays the repair. */
  readonly delay?: number;
  /** What only the owner can do. Without it, the commands in the status must be enough. */
  readonly remedy?: Remedy;
  /** The same, once the status has no command left. */
  readonly lastRemedy?: Remedy;
  /** What is still wrong after the repair, if the client cannot see that. */
  readonly remains?: (subject: Subject) => Promise<readonly string[]>;
}

export interface Expectation {
  /** The failure keeps a voter from taking part, although the store may still list it. */
  readonly disablesVoter: boolean;
  /** What Kubernetes or the store reports. The status and the screen must match each of these. */
  readonly cause: readonly RegExp[];
  /** What only the plugin can see. Both of its screens must match each of these. */
  readonly pluginCause?: readonly RegExp[];
  /** Neither a critical alert nor that for Stalled may fire, although clients cannot write. */
  readonly isRoutine?: boolean;
  /** A copy lacks acknowledged messages, although writes succeed. */
  readonly losesMessages?: boolean;
  /** What only a direct query can see. The screen of `status sts/NAME` must match each of these. */
  readonly directCause?: readonly RegExp[];
  /** One of these must fire. */
  readonly alerts: readonly string[];
}

export interface Remedy {
  readonly title: string;
  /** The status must lead to it. */
  readonly advice: RegExp;
  readonly apply: (subject: Subject) => Promise<void>;
}
