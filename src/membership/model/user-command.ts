import type { Command } from '../../api/advice/command.ts';
import type { ImmovableFact } from './driver-fact.ts';

/** What a user can have the store do with one replica group. */
export interface UserCommand {
  readonly command: Command<'EvacuateStream' | 'MoveStream' | 'SetLimitsRetention'>;
  /** The login that it needs. Completes "As …, run". */
  readonly user: string;
}

/** Why only a user may move a replica group. */
export interface Immovable {
  /** Follows a colon, and has no final full stop. */
  readonly cause: string;
  readonly fact: ImmovableFact;
  /** Any new replica is known to lose data, also one that a user adds. */
  readonly losesData?: boolean;
  /** Makes a group that `losesData` movable. */
  readonly command?: UserCommand | undefined;
}
