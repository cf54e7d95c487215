import type { Command } from '../../api/advice/command.ts';

/** What a user can have the store do with one replica group. */
export interface UserCommand {
  readonly command: Command<'EvacuateStream' | 'MoveStream' | 'SetLimitsRetention'>;
  /** The login that it needs. Completes "As …, run". */
  readonly user: string;
}
