import { execFileSync } from 'node:child_process';

import { expect, test } from '@jest/globals';

import { commandLine, restoreCommand } from '../../../src/api/advice/command.ts';
import { plainShell } from '../../../src/api/advice/commands/builder.ts';
import type { UserCommand } from '../../../src/membership/model/user-command.ts';
import { evacuateCommand, limitsRetentionCommand, moveCommand } from '../../../src/stores/nats/stream-commands.ts';

function commandsFor(stream: string, account = '$G') {
  const address = { account, stream };
  const move = moveCommand(address, new Map([['ID', 'nats-1']]));
  return [evacuateCommand(address)('ID'), move('ID'), limitsRetentionCommand(address)];
}

const lineOf = (found: UserCommand | undefined) => found && commandLine(found.command, plainShell);

/** The arguments that the CLI gets from a shell. */
function argumentsOf(command = ''): readonly string[] {
  return execFileSync('sh', ['-c', `nats() { printf '%s\\n' "$@"; }; ${command}`], { encoding: 'utf8' })
    .trimEnd()
    .split('\n');
}

test.each(['$MQTT_msgs', "a';$(b)", '{member}', 'заказы', 'a'.repeat(128)])('%s reaches the CLI unchanged', (name) =>
  expect(commandsFor(name).map((command) => argumentsOf(lineOf(command)))).toEqual([
    ['request', `$JS.API.STREAM.PEER.EVACUATE.${name}`, '{"peer":"ID"}'],
    ['request', '--inbox-prefix=_INBOX.raftcluster', `$JS.API.ACCOUNT.STREAM.MOVE.$G.${name}`, '{"server":"nats-1"}'],
    ['stream', 'edit', '--retention=limits', '--force', name],
  ]),
);

test.each(['-f', '@file'])('%s is passed as a name', (name) =>
  expect(lineOf(commandsFor(name)[2])).toBe(`nats stream edit --retention=limits --force -- ${name}`),
);

test.each(['a.b', '*', '>', 'a b', 'a\u001b', '\u202e', 'a`b', '{{ID}}', 'a'.repeat(129)])(
  'no command names %j',
  (name) => {
    expect(commandsFor(name)).toEqual([undefined, undefined, undefined]);
    expect(commandsFor('S', name)[1]).toBeUndefined();
  },
);

test('a status cannot name a subject of its own', () => {
  const stored = (stream: string) => ({ kind: 'EvacuateStream', values: [stream, 'ID'] });
  expect(restoreCommand(stored('S'))).toEqual(stored('S'));
  expect(restoreCommand(stored('S.other'))).toBeUndefined();
});

test('each command names its login', () => {
  const usersIn = (account: string) => commandsFor('S', account).map((command) => command?.user);
  expect(usersIn('$G')).toEqual(['an ordinary client', 'the system user', 'an ordinary client']);
  expect(usersIn('APP')).toEqual(['a user of account APP', 'the system user', 'a user of account APP']);
});
