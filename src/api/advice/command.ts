import { accessCommands } from './commands/access.ts';
import type { Builder, Risk, Shell } from './commands/builder.ts';
import { dataCommands } from './commands/data.ts';
import { deletionCommands } from './commands/deletions.ts';
import { etcdCommands } from './commands/etcd.ts';
import { guardCommands } from './commands/guards.ts';
import { inspectCommands } from './commands/inspect.ts';
import { memberCommands } from './commands/members.ts';
import { networkCommands } from './commands/network.ts';
import { installationCommands } from './commands/plugin/installation.ts';
import { replacementCommands } from './commands/plugin/replacement.ts';
import { usageCommands } from './commands/plugin/usage.ts';
import { policyCommands } from './commands/policies.ts';
import { repairCommands } from './commands/repairs.ts';
import { reportCommands } from './commands/report.ts';
import { specCommands } from './commands/spec.ts';
import { vaultCommands } from './commands/vault.ts';

/** Every command that the operator, the plugin or an admission policy suggests is made by one of these. */
const builders = {
  ...inspectCommands,
  ...memberCommands,
  ...repairCommands,
  ...etcdCommands,
  ...guardCommands,
  ...deletionCommands,
  ...specCommands,
  ...dataCommands,
  ...accessCommands,
  ...usageCommands,
  ...installationCommands,
  ...replacementCommands,
  ...policyCommands,
  ...reportCommands,
  ...networkCommands,
  ...vaultCommands,
} as const;

type Builders = typeof builders;

export type CommandKind = keyof Builders;

/** What to do, and to which objects. */
export type Command<Kind extends CommandKind = CommandKind> = {
  [Each in Kind]: { readonly kind: Each } & Parameters<Builders[Each]['build']>[0];
}[Kind];

/** It stops a pod or deletes a volume. */
export type StoppingCommand = Command<
  { [Kind in CommandKind]: Builders[Kind]['stops'] extends true ? Kind : never }[CommandKind]
>;

export type OtherCommand = Exclude<Command, StoppingCommand>;

/** Undefined for a step that is only described. */
export function commandLine(command: Command, shell: Shell): string | undefined {
  return builderOf(command.kind).build(command, shell);
}

export function leastRiskOf({ kind }: Pick<Command, 'kind'>): Risk {
  return builders[kind].risk;
}

/** The command of a step in a status. Undefined if this version does not know its kind, or a name is invalid. */
export function restoreCommand(step: { readonly kind: string }): Command | undefined {
  const { kind } = step;
  if (!isKind(kind)) return undefined;
  const names = builderOf(kind).names?.safeParse(step).data;
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the schema of that kind has checked the names
  return names === undefined ? undefined : ({ ...(names as object), kind } as Command);
}

function isKind(kind: string): kind is CommandKind {
  return Object.hasOwn(builders, kind);
}

function builderOf(kind: CommandKind): Builder<unknown> {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `Command` pairs each kind with its names
  return builders[kind] as Builder<unknown>;
}
