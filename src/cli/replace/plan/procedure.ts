import type { Message } from '../../../api/advice/message.ts';
import { sentences } from '../../../api/advice/text.ts';
import type { StartScript } from '../../../membership/model/startup.ts';
import type { PodToReplace } from '../read/subject.ts';
import type { NeededFlag } from '../request.ts';

/** Why a member must not be replaced now. `unknown` if its safety could not be determined. */
export interface Objection {
  readonly verdict: 'findings' | 'unknown';
  readonly message: Message;
  /** The flag with which the user can state what we cannot verify. */
  readonly waiver?: NeededFlag;
}

/** Why the empty pod is expected to join. */
export type JoinEvidence =
  /** The server itself gets this flag or variable. */
  | { readonly kind: 'setting'; readonly name: string }
  /** A property of the store. */
  | { readonly kind: 'neverBootstraps' | 'needsQuorum' }
  | { readonly kind: StartScript['source'] }
  /** The user has passed `--script-joins`. */
  | { readonly kind: 'vouched' };

/** What a store needs besides a new volume and a new pod. */
export interface Procedure {
  readonly joins: JoinEvidence;
  /** How the empty pod becomes a member, and what the user has to do for that. */
  readonly notes: readonly Message[];
  /** What the store may lose, beyond what its `DataPolicy` reports. */
  readonly losses?: readonly string[];
  /** The ID of the old member, if it is listed and has to be removed. Otherwise the empty pod takes over its identity. */
  readonly removal?: string | undefined;
  /** The ID of the old member, if its corruption alarm has to be cleared. */
  readonly alarm?: string | undefined;
  /** The peer URL of a learner that has to be added for the empty pod. */
  readonly learner?: string;
}

export type ProcedureOf = (subject: PodToReplace) => Procedure | Objection;

export function unsafe(message: Message): Objection {
  return { verdict: 'findings', message };
}

export function unverified(message: Message): Objection {
  return { verdict: 'unknown', message };
}

export function unlessStated(flag: NeededFlag['flag'], reason: string, next: Message): Objection {
  return { ...unverified(sentences(reason, next)), waiver: { flag, reason } };
}
