import { readFileSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';

import { parseAllDocuments } from 'yaml';
import { z } from 'zod';

/** The message names the field at fault. It never quotes the file, which holds credentials. */
export class KubeconfigError extends Error {
  override readonly name = 'KubeconfigError';
  /** What the kubeconfig lacks, if that is the cause. */
  readonly missing: KubeconfigEntry | 'current-context' | undefined;

  constructor(message: string, missing?: KubeconfigError['missing']) {
    super(message);
    this.missing = missing;
  }
}

export type KubeconfigEntry = 'context' | 'cluster' | 'user';

/** As in Go, an absent or null field has the zero value of its type. */
const orZero = <T extends z.ZodType>(zero: unknown, type: T) => z.preprocess((value) => value ?? zero, type);
const listOf = <T extends z.ZodType>(item: T) => orZero([], z.array(item));
const objectOf = <T extends z.ZodRawShape>(shape: T) => orZero({}, z.object(shape));
const mapOf = <T extends z.ZodType>(value: T) => orZero({}, z.record(z.string(), value));
const text = orZero('', z.string());
/** kubectl reads YAML 1.1, where `yes` and `on` are booleans. */
const flag = orZero(false, z.union([z.boolean(), z.stringbool()]));
const base64 = text
  .refine((value) => /^[A-Za-z0-9+/\s]*[=\s]*$/.test(value))
  .transform((value) => Buffer.from(value, 'base64').toString());

export const clusterSchema = objectOf({
  server: text,
  'tls-server-name': text,
  'insecure-skip-tls-verify': flag,
  'certificate-authority': text,
  'certificate-authority-data': base64,
  'proxy-url': text,
  'disable-compression': flag,
  extensions: listOf(objectOf({ name: text, extension: z.unknown().optional() })),
});

const execSchema = z.object({
  command: text,
  args: listOf(text),
  env: listOf(objectOf({ name: text, value: text })),
  apiVersion: text,
  installHint: text,
  provideClusterInfo: flag,
  interactiveMode: orZero('', z.enum(['', 'Never', 'IfAvailable', 'Always'])),
});

export const userSchema = objectOf({
  'client-certificate': text,
  'client-certificate-data': base64,
  'client-key': text,
  'client-key-data': base64,
  token: text,
  tokenFile: text,
  /** Another spelling of `tokenFile`, which kubectl ignores. */
  'token-file': text,
  as: text,
  'as-uid': text,
  'as-groups': listOf(text),
  'as-user-extra': mapOf(listOf(text)),
  username: text,
  password: text,
  'auth-provider': z.object({ name: text, config: mapOf(text) }).nullish(),
  exec: execSchema.nullish(),
});

const contextSchema = objectOf({ cluster: text, user: text, namespace: text });

const fileSchema = objectOf({
  clusters: listOf(objectOf({ name: text, cluster: clusterSchema })),
  users: listOf(objectOf({ name: text, user: userSchema })),
  contexts: listOf(objectOf({ name: text, context: contextSchema })),
  'current-context': text,
});

/** In these types, `*-data` fields are decoded and paths are absolute. */
export type Cluster = z.output<typeof clusterSchema>;
export type User = z.output<typeof userSchema>;
export type Exec = z.output<typeof execSchema>;
export type Kubeconfig = z.output<typeof fileSchema>;

/** Merges kubeconfig files. The first to set something wins, so a look-up by name must take the first match. */
export function readKubeconfigs(files: readonly string[]): Kubeconfig {
  const configs = files.map((file) => withAbsolutePaths(parse(readBytes(file, 'the file'), file), dirname(file)));
  return {
    clusters: configs.flatMap(({ clusters }) => clusters),
    users: configs.flatMap(({ users }) => users),
    contexts: configs.flatMap(({ contexts }) => contexts),
    'current-context': configs.map((config) => config['current-context']).find(Boolean) ?? '',
  };
}

/** Reads the file that `field` names. The error omits the path, because it may be a pasted key or token. */
export function readField(path: string, field: string): string {
  return readBytes(path, field, '').toString();
}

function readBytes(path: string, what: string, shown = ` ${path}`): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code = 'error' } = z.object({ code: z.string() }).safeParse(error).data ?? {};
    throw new KubeconfigError(`cannot read ${what}${shown} (${code})`);
  }
}

function parse(bytes: Buffer, file: string): Kubeconfig {
  const { data, error } = fileSchema.safeParse(parseYaml(decode(bytes), file));
  if (error) throw new KubeconfigError(`${file}: ${error.issues[0]?.path.join('.') || 'the content'} is not valid`);
  for (const list of ['clusters', 'users', 'contexts'] as const) {
    const names = data[list].map(({ name }) => name);
    const repeated = names.find((name, index) => names.indexOf(name) < index);
    if (repeated !== undefined) throw new KubeconfigError(`${file}: ${list} has the name "${repeated}" twice`);
  }
  return data;
}

/** Windows PowerShell redirects output as UTF-16. The decoder drops the byte order mark. */
function decode(bytes: Buffer): string {
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)] ?? 'utf-8';
  return new TextDecoder(encoding).decode(bytes).replaceAll(/\r\n?/g, '\n');
}

/** As in kubectl, only the first document counts, and the last of two equal keys. */
function parseYaml(source: string, file: string): unknown {
  const [document] = parseAllDocuments(source, { merge: true, uniqueKeys: false, logLevel: 'silent' });
  const [error] = document?.errors ?? [];
  if (error) throw new KubeconfigError(`${file}: line ${error.linePos?.[0].line} is not valid YAML (${error.code})`);
  try {
    return document?.toJS({ maxAliasCount: 10_000 });
  } catch {
    throw new KubeconfigError(`${file}: a YAML alias cannot be resolved`);
  }
}

/** Paths are relative to the file that contains them. */
function withAbsolutePaths(config: Kubeconfig, folder: string): Kubeconfig {
  const absolute = (path: string): string => path && resolve(folder, path);
  for (const { cluster } of config.clusters)
    cluster['certificate-authority'] = absolute(cluster['certificate-authority']);
  for (const { user } of config.users) {
    user['client-certificate'] = absolute(user['client-certificate']);
    user['client-key'] = absolute(user['client-key']);
    user.tokenFile = absolute(user.tokenFile || (user.token ? '' : user['token-file']));
    if (user.exec?.command.includes(sep) === true) user.exec.command = absolute(user.exec.command);
  }
  return config;
}
