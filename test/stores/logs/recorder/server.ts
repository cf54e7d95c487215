import type { StoreType } from '../../../../src/api/stores.ts';
import type { Member } from './cluster.ts';

/** The value of every bad setting. No quotation may contain it. */
export const SECRET = 'hunter2';

/** How one start differs from the usual. */
export interface Change {
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Added to the configuration file. */
  readonly config?: string;
  /** The member starts a cluster of its own. */
  readonly isAlone?: true;
}

/** What the recorder has to know about one kind of server. */
export interface Server {
  readonly type: StoreType;
  readonly name: string;
  readonly peerPort: number;
  /** Enough for a new member, as `mount` spells it. */
  readonly volumeSize: string;
  /** Milliseconds for which a log that must show no cause is watched, if the server is slow to start. */
  readonly watchFor?: number;
  /** Writes the configuration file, and returns the arguments. */
  prepare(member: Member, change: Change): readonly string[];
  environment?(member: Member, change: Change): Readonly<Record<string, string>>;
  /** Does what a started server needs before it takes part. */
  unseal?(member: Member): Promise<void>;
  /** Throws unless the cluster has stored a value of this size. */
  write(member: Member, bytes: number): Promise<void>;
  remove(member: Member, through: Member): Promise<void>;
  /** By the name of the case. */
  readonly badSettings: Readonly<Record<string, Change>>;
  /** What to overwrite below the volume, by the name of the case. Default: the first 64 KiB. */
  readonly damage: Readonly<
    Record<string, { readonly glob: string; readonly offset?: number; readonly bytes?: number }>
  >;
  /** The ways to start on an empty volume, by the name of the case. */
  readonly emptyStarts: Readonly<Record<string, Change>>;
  /** With this, a member that started alone meets its usual peers as one of another cluster. */
  readonly foreignStart: Change;
}
