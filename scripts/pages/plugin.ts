import type { Argument, Command, Option } from 'commander';

import { Terminal } from '../../src/cli/io/terminal.ts';
import { programOf } from '../../src/cli/program.ts';
import { createClock } from '../../src/ports/clock.ts';
import { tableOf, withGenerated } from './generated-table.ts';

type SharedFlags = ReadonlyMap<string, readonly Option[]>;

/** docs/reference/plugin.md with the commands and flags that the program defines. */
export function pluginPage(page: string): string {
  const host = { terminal: new Terminal(process.stdout, process.stderr, {}), clock: createClock(), env: {} };
  const program = programOf(host, () => {});
  const commands = program.commands.flatMap(leavesOf);
  const shared = sharedFlags(commands.map(({ command }) => command));
  const overview = commands.map(({ command, changes }) => [
    `[\`${nameOf(command)}\`](#${nameOf(command).replaceAll(' ', '-')})`,
    command.description(),
    changes ? 'Yes' : 'No',
  ]);
  const sections = [
    tableOf(['Command', 'Purpose', 'Changes something'], overview),
    '### Flags of every command',
    flagTable(program.options.filter(({ hidden }) => !hidden)),
    ...commands.flatMap(({ command }) => sectionOf(command, shared)),
    ...[...shared].flatMap(([group, options]) => [`### ${group}`, flagTable(options)]),
  ];
  return withGenerated(page, sections.join('\n\n'));
}

/** The commands that can be run. `--help` puts those that change something under a heading of their own. */
function leavesOf(command: Command): readonly { readonly command: Command; readonly changes: boolean }[] {
  const changes = command.helpGroup() !== '';
  return (command.commands.length > 0 ? command.commands : [command]).map((leaf) => ({ command: leaf, changes }));
}

function sectionOf(command: Command, shared: SharedFlags): readonly string[] {
  const { registeredArguments: parameters, options } = command;
  const usage = ['kubectl raft', nameOf(command), ...parameters.map(usageOf)].join(' ');
  const rows = [
    ...parameters.map((parameter) => [`\`${usageOf(parameter)}\``, cell(parameter.description)]),
    ...options.filter((option) => !isAmong(shared.get(groupOf(option) ?? '') ?? [], option)).map(rowOf),
  ];
  const groups = new Set(options.flatMap((option) => groupOf(option) ?? []));
  const links = [...groups].map((group) => `It also takes the [${group.toLowerCase()}](#${anchorOf(group)}).`);
  return [`### ${nameOf(command)}`, `\`${usage}\``, flagRows(rows), ...links];
}

/** For each heading in `--help`, the flags that every command with that heading has. They are listed only once. */
function sharedFlags(commands: readonly Command[]): SharedFlags {
  const shared = new Map<string, readonly Option[]>();
  for (const command of commands)
    for (const [group, options] of Map.groupBy(command.options, groupOf)) {
      if (group === undefined) continue;
      const common = (shared.get(group) ?? options).filter((option) => isAmong(options, option));
      shared.set(group, common);
    }
  return shared;
}

function isAmong(options: readonly Option[], { flags, description }: Option): boolean {
  return options.some((option) => option.flags === flags && option.description === description);
}

function flagTable(options: readonly Option[]): string {
  return flagRows(options.map(rowOf));
}

function flagRows(rows: readonly (readonly string[])[]): string {
  return tableOf(['Option', 'Meaning'], rows);
}

function rowOf({ flags, description, mandatory }: Option): readonly string[] {
  return [`\`${flags}\``, `${mandatory ? 'Required. ' : ''}${cell(description)}`];
}

function cell(text: string): string {
  return text.replaceAll(/(?<![\w-])--[a-z][a-z-]*/g, '`$&`').replaceAll('|', '\\|');
}

function usageOf(parameter: Argument): string {
  const name = `${parameter.name()}${parameter.variadic ? '...' : ''}`;
  return parameter.required ? `<${name}>` : `[${name}]`;
}

function nameOf(command: Command): string {
  return command.parent?.parent ? `${nameOf(command.parent)} ${command.name()}` : command.name();
}

function groupOf({ helpGroupHeading }: Option): string | undefined {
  return helpGroupHeading?.replace(/:$/, '');
}

function anchorOf(heading: string): string {
  return heading.toLowerCase().replaceAll(' ', '-');
}
