import { Option } from 'commander';
import type { Command } from 'commander';

import type { Overrides } from '../../kube/config/select.ts';
import { CommandError } from '../io/outcome.ts';

export interface ConnectionFlags extends Overrides {
  /** Milliseconds. 0 means the default. */
  readonly requestTimeout?: number;
}

const textFlags = [
  '--cluster',
  '--user',
  '-s, --server',
  '--tls-server-name',
  '--certificate-authority',
  '--proxy-url',
  '--client-certificate',
  '--client-key',
  '--token',
  '--username',
  '--password',
  '--as',
  '--as-uid',
  // These have no effect here. They are accepted so that aliases and wrappers of kubectl work.
  '--cache-dir',
  '--kuberc',
  '-v, --v',
  '--vmodule',
];
const booleanFlags = [
  '--insecure-skip-tls-verify',
  '--disable-compression',
  '--match-server-version',
  '--warnings-as-errors',
];

/** Adds kubectl's connection flags. They are hidden, because `kubectl options` lists them. */
export function addConnectionFlags(program: Command): Command {
  const option = (flag: string): Option => new Option(`${flag} <value>`).hideHelp();
  const options = [
    ...textFlags.map(option),
    ...booleanFlags.map((flag) => option(flag).argParser((text) => parseBoolean(text, flag))),
    option('--request-timeout').argParser(parseRequestTimeout),
    option('--as-group').argParser((group, groups?: readonly string[]) => [...(groups ?? []), group]),
    option('--as-user-extra').argParser(addExtra),
  ];
  for (const each of options) program.addOption(each);
  return program.hook('preAction', (_, command) => {
    // Without --password, --username is the store's user.
    const { username, password } = program.opts<ConnectionFlags>();
    if (password !== undefined || !command.options.some(({ long }) => long === '--username')) return;
    if (username !== undefined) command.setOptionValue('username', username);
    program.setOptionValue('username', undefined);
  });
}

/** As in kubectl, a boolean flag takes a value only after `=`. */
export function completeBooleanFlags(args: readonly string[]): readonly string[] {
  return args.map((word) => (booleanFlags.includes(word) ? `${word}=true` : word));
}

function parseBoolean(text: string, flag: string): boolean {
  if (/^(1|t|true|0|f|false)$/i.test(text)) return /^[1t]/i.test(text);
  throw new CommandError(`${flag} takes true or false.`);
}

function addExtra(pair: string, extras: Overrides['asUserExtra'] = {}): Overrides['asUserExtra'] {
  const [, key, value = ''] = /^([^=]*)=(.*)$/s.exec(pair) ?? [];
  if (key === undefined) throw new CommandError('--as-user-extra takes KEY=VALUE.');
  return { ...extras, [key]: [...(new Map(Object.entries(extras)).get(key) ?? []), value] };
}

const units: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
};
const durationPart = /(\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h)/g;
/** The longest delay of a timer. */
const maxTimeout = 2 ** 31 - 1;

/** Converts whole seconds, or a Go duration such as `1m30s`, to milliseconds. */
export function parseRequestTimeout(text: string): number {
  const duration = /^\d+$/.test(text) ? `${text}s` : text;
  if (duration.replaceAll(durationPart, '') !== '')
    throw new CommandError(`--request-timeout takes a duration such as 30s or 2m, not "${text}".`);
  const parts = [...duration.matchAll(durationPart)].map(([, count, unit = '']) => Number(count) * (units[unit] ?? 0));
  return Math.min(Math.ceil(parts.reduce((sum, part) => sum + part, 0)), maxTimeout);
}
