import { firstAdvice } from '../twins/advice.ts';

/** The preview changes nothing itself, but prints commands that do. */
export const REPLACE = /^kubectl raft status .*--replace\b/;

/** An indented command, with its continuation lines. */
const ON_SCREEN = /^ +(kubectl (?:.*(?:\\|&&)\n)*.*)$/gm;
const IN_MESSAGE = /`(kubectl [^`]+)`/g;

/** The first command that leads to a change: on the screen, or else in the status. */
export function firstCommand(screen: string, messages: readonly string[]): string | undefined {
  const commands = [
    ...[...screen.matchAll(ON_SCREEN)].map(([, lines = '']) => lines.replaceAll(/\s*\\?\n\s*/g, ' ')),
    ...messages.flatMap((message) => [...message.matchAll(IN_MESSAGE)].map(([, command = '']) => command)),
  ];
  return commands.find((command) => REPLACE.test(command) || firstAdvice([`\`${command}\``]) !== undefined);
}
