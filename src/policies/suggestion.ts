import { commandLine } from '../api/advice/command.ts';
import type { Command, CommandKind } from '../api/advice/command.ts';
import { plainShell } from '../api/advice/commands/builder.ts';

/** What a command names unless it is given another expression. */
const site = { namespace: 'request.namespace', raftCluster: 'params.metadata.name' };

/** For each name, the CEL expression that gives it as a string. */
type Expressions<Names> = {
  readonly [Name in Exclude<keyof Names, 'kind' | keyof typeof site>]: Names[Name] extends readonly string[]
    ? readonly string[]
    : string;
} & Partial<typeof site>;

/** A command in backticks, for use inside a CEL string literal. Kubernetes names need no quoting. */
export function suggestion<Kind extends CommandKind>(kind: Kind, names: Expressions<Command<Kind>>): string {
  const expressions: string[] = [];
  const placeholder = (expression: string) => `@${expressions.push(expression) - 1}@`;
  const placeholders = Object.entries<string | readonly string[]>({ ...site, ...names }).map(([name, value]) => [
    name,
    typeof value === 'string' ? placeholder(value) : value.map(placeholder),
  ]);
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `Expressions` has the names of that kind
  const line = commandLine({ ...Object.fromEntries(placeholders), kind } as Command, plainShell);
  if (line === undefined) throw new Error(`${kind} has no command`);
  const escaped = line.replaceAll(/['\\]/g, String.raw`\$&`);
  return `\`${escaped.replaceAll(/@(\d+)@/g, (_, index: string) => `' + ${expressions[Number(index)]} + '`)}\``;
}
