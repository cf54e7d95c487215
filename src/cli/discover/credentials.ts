import { readFile } from 'node:fs/promises';

import { z } from 'zod';

import { stores } from '../../api/stores.ts';
import { CommandError, wordsOf } from '../io/outcome.ts';
import type { AccountUsers } from './account-users.ts';
import { derivedKeyPair, namedKeyPair } from './certificates.ts';
import { Container } from '../../controller/observe/container.ts';
import type { KeyRef, Source } from '../../controller/observe/container.ts';
import type * as k8s from '../../kube/models.ts';
import type { StoreFlags } from '../io/arguments.ts';
import type { UsersFile } from './hints.ts';
import type { ResolvedValue, ValueReader } from './values.ts';
import type { Workload } from './workloads.ts';

export interface Credential<S extends Source = Source> extends ResolvedValue<S> {
  /** True if it comes from a flag, false if it comes from the pod template. */
  readonly isNamed: boolean;
  /** True if the value is only a part of `source`. */
  readonly isEmbedded?: boolean;
  /** Another key with the same value, which a RaftCluster can refer to. */
  readonly copy?: KeyRef | undefined;
}

export interface StoreCredentials {
  readonly token?: Credential | undefined;
  readonly password?: Credential | undefined;
  readonly username?: ResolvedValue | undefined;
  readonly apiKey?: Credential<KeyRef> | undefined;
  readonly certificate?: Credential<KeyRef> | undefined;
  readonly privateKey?: Credential<KeyRef> | undefined;
  readonly accountUsers?: AccountUsers | undefined;
}

export interface CredentialQuery {
  readonly workload: Workload;
  readonly flags: StoreFlags;
  readonly values: ValueReader;
  readonly isTls: boolean;
  /** True if the credentials will be referenced by a RaftCluster manifest. */
  readonly isForManifest: boolean;
}

/** The credentials that the user named, and otherwise those that the pod template references. */
export async function findCredentials(query: CredentialQuery): Promise<StoreCredentials> {
  const { flags, values } = query;
  return {
    ...((await namedLogin(query)) ?? (await derivedLogin(query))),
    ...(flags.username !== undefined && { username: literal('--username', flags.username) }),
    ...(await clientCertificate(query)),
    apiKey: flags.apiKeySecret && named(await values.named(flags.apiKeySecret, 'apiKey')),
  };
}

/**
 * The first credential that must not be sent to a pod with this spec. A pod may receive a Secret key that it references
 * itself, or a credential that the user named together with its StatefulSet. A user who can only create pods therefore
 * gains nothing when they are queried.
 */
export function withheldFrom(
  podSpec: k8s.PodSpec | undefined,
  isOfNamedSet: boolean,
  found: StoreCredentials,
): Credential | undefined {
  const containers = Container.allIn(podSpec);
  const isOwn = ({ source, value }: Credential): boolean =>
    containers.some((container) =>
      source.kind === 'literal'
        ? container.spec.env.values().some((each) => each === value)
        : container.references(source),
    );
  return [found.token, found.password, found.apiKey, found.privateKey].find(
    (credential) => credential && !(credential.isNamed && isOfNamedSet) && !isOwn(credential),
  );
}

async function namedLogin({ flags, values, workload }: CredentialQuery): Promise<StoreCredentials | undefined> {
  const { tokenSecret, tokenFile, passwordSecret } = flags;
  const { name, auth } = stores[workload.type];
  if ([tokenSecret, tokenFile, passwordSecret].filter((flag) => flag !== undefined).length > 1)
    throw new CommandError('Pass only one of --token-secret, --token-file and --password-secret.');
  if (passwordSecret) {
    if (!auth.password) throw new CommandError(`${name} does not use passwords. Pass --token-secret.`);
    const password = named(await values.named(passwordSecret, 'password'));
    // As in the operator, the username is read only from a Secret with the keys of kubernetes.io/basic-auth.
    const sameSecret = password.source.key === 'password' ? [{ ...password.source, key: 'username' }] : [];
    const username = await values.first(sameSecret);
    if (workload.hints.clientPort && !username && flags.username === undefined)
      throw new CommandError(`${name} has no default user. Pass --username, or add the key username to the Secret.`);
    return { password, username };
  }
  if (tokenSecret === undefined && tokenFile === undefined) return undefined;
  if (!auth.token) throw new CommandError(`${name} does not use tokens. Pass --password-secret.`);
  return { token: named(tokenSecret ? await values.named(tokenSecret, 'token') : await readToken(tokenFile ?? '')) };
}

async function readToken(path: string): Promise<ResolvedValue> {
  const text = await readFile(path, 'utf8').catch((error: unknown) => {
    // Omit the path, which may be a token pasted by mistake.
    throw new CommandError(`Cannot read the file of --token-file: ${wordsOf(error).replace(/,.*/s, '')}.`);
  });
  if (text.trim() === '') throw new CommandError(`File ${path} is empty.`);
  return literal(`file ${path}`, text.trim());
}

async function derivedLogin(query: CredentialQuery): Promise<StoreCredentials> {
  const { values, workload } = query;
  const { hints } = workload;
  if (hints.usersFile) return userIn(hints.usersFile, query);
  const password = derived(await values.first(hints.password));
  return {
    token: derived(await values.first(hints.token)),
    password,
    username: password && (await values.first(hints.username)),
  };
}

const users = z.array(
  z.object({ username: z.string(), password: z.string().default(''), perms: z.array(z.string()).default([]) }),
);

async function userIn(usersFile: UsersFile, { flags, values, isForManifest }: CredentialQuery) {
  const file = await values.first(usersFile.file);
  if (!file) return {};
  const known = parseUsers(file.value).filter(({ password }) => password !== '');
  const admins = known.filter(({ perms }) => perms.includes('all'));
  const user =
    flags.username === undefined
      ? (admins.find(({ username }) => username === usersFile.username) ?? admins[0])
      : known.find(({ username }) => username === flags.username);
  if (!user) return {};
  // The pod does not reference the copy, so accept it only if it equals the password that the pod already has.
  const copy = await values.first(isForManifest ? [usersFile.copyOf(file.source)] : [], (it) => it === user.password);
  return {
    password: { source: file.source, value: user.password, isNamed: false, isEmbedded: true, copy: copy?.source },
    username: literal('the users file', user.username),
  };
}

function parseUsers(text: string): z.output<typeof users> {
  try {
    return users.parse(JSON.parse(text));
  } catch {
    // Drop the error, which would quote passwords from the file.
    return [];
  }
}

async function clientCertificate({ flags, values, workload, isTls }: CredentialQuery): Promise<StoreCredentials> {
  if (flags.clientCertSecret) {
    const { certificate, privateKey } = await namedKeyPair(flags.clientCertSecret, values);
    return { certificate: named(certificate), privateKey: named(privateKey) };
  }
  const pair = isTls ? await derivedKeyPair(workload, values) : undefined;
  return pair ? { certificate: derived(pair.certificate), privateKey: derived(pair.privateKey) } : {};
}

function named<S extends Source>(found: ResolvedValue<S>): Credential<S> {
  return { ...found, isNamed: true };
}

function derived<S extends Source>(found: ResolvedValue<S> | undefined): Credential<S> | undefined {
  return found && { ...found, isNamed: false };
}

function literal(origin: string, value: string): ResolvedValue {
  return { source: { kind: 'literal', origin, value }, value };
}
