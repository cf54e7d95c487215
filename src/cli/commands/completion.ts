import type { Command, Option } from 'commander';

import { glossaryNames } from '../../api/advice/glossary.ts';
import { storeTypes } from '../../api/stores.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import type { Kubeconfig } from '../../kube/config/files.ts';
import { pods, statefulSets } from '../../kube/resource.ts';
import type { Resource } from '../../kube/resource.ts';
import { namespaces } from '../check/resources.ts';
import { clientTlsModes } from '../io/arguments.ts';
import { outputs } from '../kube/session.ts';
import type { Session } from '../kube/session.ts';

/** kubectl completes a plugin's arguments with the executable `kubectl_complete-raft` on the PATH. */
const executable = ['#!/bin/sh', 'exec kubectl-raft __complete "$@"'];

export const shells = ['bash', 'zsh'] as const;

/** That executable, or a script for a shell to source, which puts it on the PATH. */
export function completionScript(shell: (typeof shells)[number] | undefined): readonly string[] {
  if (shell === undefined) return executable;
  const folder = '$HOME/.kube/cache/raft';
  const file = `"${folder}/kubectl_complete-raft"`;
  return [
    `# Load kubectl's own completion for ${shell} too.`,
    `mkdir -p "${folder}"`,
    `printf '%s\\n' ${executable.map((line) => `'${line}'`).join(' ')} >${file}`,
    `chmod +x ${file}`,
    `export PATH="$PATH:${folder}"`,
  ];
}

/** The last line of the output, as Cobra defines it: whether the shell completes file names. */
const directives = { files: ':0', noFiles: ':4' };

/** A source of candidates: fixed words, entries of the kubeconfig, or the names of objects with a prefix. */
type Source =
  | readonly string[]
  | { readonly kubeconfig: 'contexts' | 'clusters' | 'users' }
  | { readonly resource: Resource; readonly prefix?: string };

const sets = { resource: statefulSets, prefix: 'sts/' };
const clusters = { resource: raftClusters };

const argumentSources: Readonly<Record<string, readonly Source[]>> = {
  status: [sets, clusters],
  init: [sets],
  restart: [sets],
  replace: [sets, clusters],
  suspend: [clusters],
  resume: [clusters],
  reconcile: [clusters],
  bypass: [clusters],
  lift: [clusters],
  restore: [clusters],
  explain: [glossaryNames],
  completion: [shells],
};

const valueSources: Readonly<Record<string, Source>> = {
  '--namespace': { resource: namespaces },
  '--context': { kubeconfig: 'contexts' },
  '--cluster': { kubeconfig: 'clusters' },
  '--user': { kubeconfig: 'users' },
  '--dry-run': ['client', 'server', 'none'],
  '--client-tls': clientTlsModes,
  '--output': outputs,
  '--store': storeTypes,
  '--scheme': ['HTTP', 'HTTPS'],
  '--pod': { resource: pods },
};

/**
 * The lines that complete the last of `words`. `using` is given the global flags among them. A failure only leaves
 * candidates out, because a message would garble the user's command line.
 */
export async function complete(
  program: Command,
  words: readonly string[],
  using: (flags: readonly string[]) => {
    readonly connect: () => Promise<Session>;
    readonly kubeconfig: () => Kubeconfig;
  },
): Promise<readonly string[]> {
  const typed = words.at(-1) ?? '';
  const { path, pending, globals } = parse(program, words.slice(0, -1));
  const [, flag, value = typed] = (pending ? undefined : /^(-[^=]+)=(.*)$/s.exec(typed)) ?? [];
  const option = pending ?? optionIn(path, flag);
  if (option && option.flags.endsWith('<path>')) return [directives.files];
  const sources = option ? [valueSources[option.long ?? ''] ?? []] : sourcesFor(path, typed);
  let session: Promise<Session> | undefined;
  const found = await Promise.allSettled(
    sources.map(async (source) => {
      if ('kubeconfig' in source) {
        const entries = using(globals).kubeconfig()[source.kubeconfig];
        return [...new Set(entries.map(({ name }) => name))];
      }
      if (!('resource' in source)) return source;
      const { api, namespace } = await (session ??= using(globals).connect());
      const objects = await api.list(source.resource, { namespace });
      return objects.map(({ metadata }) => (source.prefix ?? '') + metadata.name);
    }),
  );
  const candidates = found.flatMap((each) => (each.status === 'fulfilled' ? each.value : []));
  return [...candidates.filter((candidate) => candidate.startsWith(value)), directives.noFiles];
}

/** The command and its ancestors, innermost first. */
type Path = readonly [Command, ...Command[]];

/** `pending` is the option whose value comes next. */
function parse(program: Command, words: readonly string[]) {
  const path: [Command, ...Command[]] = [program];
  let pending: Option | undefined;
  const globals: string[] = [];
  for (const word of words) {
    const option = pending ?? optionIn(path, word.startsWith('--') ? word.split('=')[0] : word.slice(0, 2));
    if (option && program.options.includes(option) && option.long !== '--version') globals.push(word);
    const command: Command | undefined = option ? undefined : path[0].commands.find((each) => each.name() === word);
    if (command) path.unshift(command);
    pending = !pending && option?.required === true && [option.long, option.short].includes(word) ? option : undefined;
  }
  return { path, pending, globals: pending && program.options.includes(pending) ? globals.slice(0, -1) : globals };
}

function optionIn(path: Path, flag: string | undefined): Option | undefined {
  if (flag === undefined) return undefined;
  return path.flatMap(({ options }) => options).find(({ long, short }) => long === flag || short === flag);
}

function sourcesFor(path: Path, typed: string): readonly Source[] {
  const [command] = path;
  const help = command.createHelp();
  if (typed.startsWith('-'))
    return [[...new Set(path.flatMap((each) => help.visibleOptions(each)).flatMap(({ long }) => long ?? []))]];
  return argumentSources[command.name()] ?? [help.visibleCommands(command).map((each) => each.name())];
}
