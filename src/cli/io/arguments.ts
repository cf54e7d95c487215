import type { Message } from '../../api/advice/message.ts';
import { mapWords } from '../../api/advice/message.ts';
import type { StoreType } from '../../api/stores.ts';
import { CommandError } from './outcome.ts';

export interface Targets {
  readonly kind: 'StatefulSet' | 'RaftCluster';
  readonly names: readonly [string, ...string[]];
}

/** A Secret, and optionally a key in it. */
export interface SecretFlag {
  /** Such as `--token-secret`. */
  readonly flag: string;
  readonly name: string;
  readonly key?: string;
}

const kinds: readonly (readonly [RegExp, Targets['kind']])[] = [
  [/^(sts|statefulsets?)(\.(v1\.)?apps)?$/i, 'StatefulSet'],
  [/^(raft|raftclusters?)(\.(v1alpha1\.)?raftcluster\.dev)?$/i, 'RaftCluster'],
];
const objectName = /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/;

/** Parses `TYPE/NAME...`, `TYPE NAME...` or `NAME...`, as kubectl does. A bare name has the kind `implied`. */
export function parseTargets(args: readonly string[], implied: Targets['kind']): Targets {
  const [head = '', ...rest] = args.map((word) => word.trim());
  const leading = rest.length > 0 ? kindOf(head) : undefined;
  const targets = (leading ? rest : [head, ...rest]).map((word) => parseTarget(word, leading ?? implied));
  const [first, ...others] = targets;
  if (!first || others.some(({ kind }) => kind !== first.kind))
    throw new CommandError('Name either StatefulSets (sts/NAME) or one RaftCluster (NAME), not both.');
  const more = new Set(others.map(({ name }) => name).filter((name) => name !== first.name));
  return { kind: first.kind, names: [first.name, ...more] };
}

function parseTarget(word: string, implied: Targets['kind']) {
  const slash = word.indexOf('/');
  const kind = slash < 0 ? implied : kindOf(word.slice(0, slash));
  if (!kind)
    throw new CommandError(`"${word}" is not a StatefulSet or a RaftCluster. Write sts/NAME, and -n NAMESPACE.`);
  return { kind, name: parseName(word.slice(slash + 1), kind) };
}

function kindOf(word: string): Targets['kind'] | undefined {
  return kinds.find(([spellings]) => spellings.test(word))?.[1];
}

export function parseName(text: string, kind: string): string {
  const name = text.trim();
  if (objectName.test(name)) return name;
  throw new CommandError(`"${text}" is not a valid ${kind} name: use lower-case letters, digits, '-' and '.'.`);
}

/** Reads `NAME`, `NAME:KEY` or `secret/NAME:KEY`. The error does not quote the text, which may be a pasted credential. */
export function parseSecret(text: string, flag: string): SecretFlag {
  const [, name = '', key] = /^(?:secrets?\/)?([^:/]+)(?:[:/]([-.\w]+))?$/i.exec(text.trim()) ?? [];
  if (!objectName.test(name)) throw new CommandError(`${flag} takes the name of a Secret, as NAME or NAME:KEY.`);
  return { flag, name, ...(key !== undefined && { key }) };
}

export function parseCount(text: string, flag: string): number {
  if (/^\d{1,9}$/.test(text.trim())) return Number(text);
  throw new CommandError(`${flag} takes a whole number, not "${text}".`);
}

const units = { h: 3_600_000, m: 60_000, s: 1000 };

/** Reads `0`, `90s` or `1h30m` as milliseconds. */
export function parseTimeout(text: string): number {
  const parts = /^(?:0|(?=.)(?:(?<h>\d{1,3})h)?(?:(?<m>\d{1,5})m)?(?:(?<s>\d{1,6})s)?)$/.exec(text.trim())?.groups;
  if (!parts) throw new CommandError(`--timeout takes a duration such as 90s or 10m, not "${text}".`);
  return Object.entries(units).reduce((sum, [unit, length]) => sum + Number(parts[unit] ?? 0) * length, 0);
}

export function parseChoice<T extends string>(text: string, flag: string, choices: readonly T[]): T {
  const choice = choices.find((each) => each.toLowerCase() === text.trim().toLowerCase());
  if (choice === undefined) throw new CommandError(`${flag} takes one of ${choices.join(', ')}, not "${text}".`);
  return choice;
}

/** kubectl also accepts `-n=demo`, which the argument parser would read as the value `=demo`. */
export function splitShortFlags(args: readonly string[]): readonly string[] {
  return args.flatMap((word) => (/^-[nosv]=/.test(word) ? [word.slice(0, 2), word.slice(3)] : word));
}

/** As in kubectl, `--flag=true` and `--flag=false` work for the `switches`, the last one wins, and `--dry-run` takes a strategy. */
export function resolveSwitches(args: readonly string[], switches: ReadonlySet<string>): readonly string[] {
  let words: string[] = [];
  for (const word of args) {
    const [, flag = '', value = ''] = /^(--[^=]+)=(.*)$/s.exec(word) ?? [];
    const choices = [...(flag === '--dry-run' ? ['client', 'server', 'none'] : []), 'true', 'false'];
    if (!switches.has(flag)) words.push(word);
    else if (['none', 'false'].includes(parseChoice(value, flag, choices)))
      words = words.filter((each) => each !== flag);
    else words.push(flag);
  }
  return words;
}

export const clientTlsModes = ['Disabled', 'Enabled', 'HandshakeFirst'] as const;

/** Connection flags. Each overrides the value derived from the pod template. */
export interface StoreFlags {
  readonly store?: StoreType;
  readonly port?: number;
  readonly scheme?: 'HTTP' | 'HTTPS';
  readonly serverName?: string;
  readonly memberId?: string;
  readonly caSecret?: SecretFlag;
  readonly clientCertSecret?: SecretFlag;
  readonly tokenSecret?: SecretFlag;
  readonly tokenFile?: string;
  readonly passwordSecret?: SecretFlag;
  readonly username?: string;
  readonly apiKeySecret?: SecretFlag;
  readonly clientPort?: number;
  readonly clientTls?: (typeof clientTlsModes)[number];
  readonly accountUsersSecret?: SecretFlag;
}

const flagsByField: Readonly<Record<string, string>> = {
  'store.type': '--store',
  'admin.port': '--port',
  'admin.scheme': '--scheme',
  'admin.serverName': '--server-name',
  'admin.caSecretRef': '--ca-secret',
  'admin.clientCertificateSecretRef': '--client-cert-secret',
  'admin.tokenSecretRef': '--token-secret',
  'admin.passwordSecretRef': '--password-secret',
  'admin.username': '--username',
  'admin.restApi.apiKeySecretRef': '--api-key-secret',
  'admin.restApi': '--api-key-secret',
  'admin.nats.port': '--client-port',
  'admin.nats.tls': '--client-tls',
  'admin.nats.accountUsersSecretRef': '--account-users-secret',
  'members[].memberId': '--member-id',
};

/** Replaces RaftCluster fields in an operator's words with the equivalent flags. It changes no command, and decides nothing. */
export function inTermsOfFlags(message: string): string;
export function inTermsOfFlags(message: Message): Message;
export function inTermsOfFlags(message: Message): Message {
  return mapWords(message, withFlags);
}

function withFlags(words: string): string {
  return words.replaceAll(
    /\bspec\.((?:store|admin|members\[\d*\])(?:\.\w+)+)/g,
    (field, path: string) => flagsByField[path.replace(/\[\d+\]/, '[]')] ?? field,
  );
}

/** The milliseconds of `--timeout`, for which zero means no limit. */
export function timeoutOf({ timeout = 1_800_000 }: { readonly timeout?: number }): number {
  return timeout === 0 ? Infinity : timeout;
}

export function parsePod(text: string): string {
  return parseName(text.replace(/^pods?\//, ''), 'pod');
}

/** For a flag that may be repeated, or list several pods. */
export function parsePods(text: string, earlier: readonly string[] = []): readonly string[] {
  return [...new Set([...earlier, ...text.split(',').map((each) => parsePod(each.trim()))])];
}
