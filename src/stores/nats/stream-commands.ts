/** Commands of the `nats` CLI for one stream. Each is undefined if a name cannot be printed or pasted. */
import { sh } from '../../api/shell.ts';
import type { ReplicaGroup, UserCommand } from '../../membership/model/evidence.ts';
import { displayName } from './names.ts';

export interface StreamAddress {
  readonly account: string;
  readonly stream: string;
}

/** Moves the stream off a member, from 2.15. Unlike the evacuation of a server, it is refused if no server can take it. */
export function evacuateCommand({ account, stream }: StreamAddress): NonNullable<ReplicaGroup['moveCommand']> {
  return (peer) => {
    if (!isToken(stream)) return undefined;
    const subject = `$JS.API.STREAM.PEER.EVACUATE.${stream}`;
    return { text: sh`nats request ${subject} ${JSON.stringify({ peer })}`, user: userOf(account) };
  };
}

/** Moves the stream off a running server, before 2.15. `serverNames` is by member ID. */
export function moveCommand(
  { account, stream }: StreamAddress,
  serverNames: ReadonlyMap<string, string>,
): NonNullable<ReplicaGroup['moveCommand']> {
  return (member) => {
    const server = serverNames.get(member);
    if (server === undefined || !isToken(account) || !isToken(stream)) return undefined;
    const subject = `$JS.API.ACCOUNT.STREAM.MOVE.${account}.${stream}`;
    const text = sh`nats request --inbox-prefix=_INBOX.raftcluster ${subject} ${JSON.stringify({ server })}`;
    return { text, user: 'the system user' };
  };
}

/** Without `--force`, the prompt would swallow the next pasted command. */
export function limitsRetentionCommand({ account, stream }: StreamAddress): UserCommand | undefined {
  if (!isToken(stream)) return undefined;
  // The CLI reads `-name` as flags, and `@name` as a file of arguments.
  const name = /^[-@]/.test(stream) ? ['--', stream] : [stream];
  return { text: sh`nats stream edit --retention=limits --force ${name}`, user: userOf(account) };
}

/**
 * Whether the name is one visible token of a subject, and fits between the backticks of a message. The CLI expands `{{ }}`
 * in a subject.
 */
function isToken(name: string): boolean {
  return /^[\p{L}\p{M}\p{N}\p{P}\p{S}]{1,128}$/u.test(name) && !/[.*>`]|\{\{/.test(name);
}

function userOf(account: string): string {
  return account === '$G' ? 'an ordinary client' : `a user of account ${displayName(account)}`;
}
