/** Commands of the `nats` CLI for one stream. Each is undefined if a name cannot be printed or pasted. */
import { isSubjectToken } from '../../api/stores.ts';
import type { ReplicaGroup } from '../../membership/model/evidence.ts';
import type { UserCommand } from '../../membership/model/user-command.ts';
import { displayName } from './names.ts';

export interface StreamAddress {
  readonly account: string;
  readonly stream: string;
}

/** Moves the stream off a member, from 2.15. Unlike the evacuation of a server, it is refused if no server can take it. */
export function evacuateCommand({ account, stream }: StreamAddress): NonNullable<ReplicaGroup['moveCommand']> {
  return (peer) =>
    isSubjectToken(stream)
      ? { command: { kind: 'EvacuateStream', values: [stream, peer] }, user: userOf(account) }
      : undefined;
}

/** Moves the stream off a running server, before 2.15. `serverNames` is by member ID. */
export function moveCommand(
  { account, stream }: StreamAddress,
  serverNames: ReadonlyMap<string, string>,
): NonNullable<ReplicaGroup['moveCommand']> {
  return (member) => {
    const server = serverNames.get(member);
    if (server === undefined || !isSubjectToken(account) || !isSubjectToken(stream)) return undefined;
    return { command: { kind: 'MoveStream', values: [account, stream, server] }, user: 'the system user' };
  };
}

export function limitsRetentionCommand({ account, stream }: StreamAddress): UserCommand | undefined {
  if (!isSubjectToken(stream)) return undefined;
  return { command: { kind: 'SetLimitsRetention', values: [stream] }, user: userOf(account) };
}

function userOf(account: string): string {
  return account === '$G' ? 'an ordinary client' : `a user of account ${displayName(account)}`;
}
