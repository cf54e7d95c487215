import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { platform } from 'node:os';
import { delimiter } from 'node:path';

import { z } from 'zod';

import type { Environment } from '../../http/proxy-from-environment.ts';
import type { Clock } from '../../ports/clock.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { KubeconfigError, readKubeconfigs } from './files.ts';
import type { Cluster, Exec } from './files.ts';
import type { Selected } from './select.ts';
import { type Invocation, windowsCommand } from './windows-command.ts';

/** How programs that issue credentials are run. They share this process's standard error, as with kubectl. */
export interface Launcher {
  readonly env: Environment;
  readonly clock: Clock;
  /** Whether standard input is a terminal that a program may read. */
  readonly hasTerminal?: boolean;
  /** Milliseconds until a program is killed. Without it, a login may take any time. */
  readonly timeout?: number;
}

export interface ProgramCredential {
  readonly token: string;
  /** PEM, like `key`. */
  readonly cert?: string;
  readonly key?: string;
}

export interface IssuedCredential extends ProgramCredential {
  /** Wall time in milliseconds. */
  readonly expires: number;
}

const execGroup = 'client.authentication.k8s.io';
const optionalText = z.string().nullish();
const execResult = z.object({
  apiVersion: optionalText,
  status: z.object({
    token: optionalText,
    clientCertificateData: optionalText,
    clientKeyData: optionalText,
    expirationTimestamp: optionalText,
  }),
});

/** Runs an exec credential plugin. Errors never quote its arguments or output. */
export async function execCredential(
  exec: Exec,
  cluster: Cluster,
  ca: string,
  launcher: Launcher,
): Promise<IssuedCredential> {
  const { apiVersion, command } = exec;
  if (![`${execGroup}/v1`, `${execGroup}/v1beta1`].includes(apiVersion))
    throw new KubeconfigError(`exec.apiVersion must be ${execGroup}/v1 or ${execGroup}/v1beta1`);
  if (command === '') throw new KubeconfigError('exec.command is empty');
  const interactive = exec.interactiveMode !== 'Never' && launcher.hasTerminal === true;
  if (exec.interactiveMode === 'Always' && !interactive)
    throw new KubeconfigError('exec.interactiveMode is Always, but standard input is not a terminal');
  const spec = { ...(exec.provideClusterInfo && { cluster: clusterInfo(cluster, ca) }), interactive };
  const env = {
    ...Object.fromEntries(exec.env.map(({ name, value }) => [name, value])),
    KUBERNETES_EXEC_INFO: JSON.stringify({ kind: 'ExecCredential', apiVersion, spec }),
  };
  const { output, code } = await run(command, exec.args, env, launcher, [
    interactive ? 'inherit' : 'ignore',
    'inherit',
  ]);
  // Text after a space is an argument that is in the wrong field.
  const name = `exec.command ${command.replace(/\s.*/s, ' …')}`;
  if (code === undefined) throw new KubeconfigError(`${name} cannot be started. ${exec.installHint}`.trim());
  if (code !== 0) throw new KubeconfigError(`${name} failed (${code})`);
  const result = execResult.safeParse(parseJson(output)).data;
  const { token, clientCertificateData: cert, clientKeyData: key, expirationTimestamp } = result?.status ?? {};
  if (!(token || cert) || Boolean(cert) !== Boolean(key) || (result?.apiVersion ?? apiVersion) !== apiVersion)
    throw new KubeconfigError(`${name} did not print an ExecCredential of ${apiVersion} with a token or a key pair`);
  const expires = expirationTimestamp ? (parseTime(expirationTimestamp) ?? 0) : Infinity;
  return { token: token ?? '', ...(cert && key && { cert, key }), expires };
}

function clusterInfo(cluster: Cluster, ca: string): object {
  const info = {
    server: cluster.server,
    'tls-server-name': cluster['tls-server-name'],
    'insecure-skip-tls-verify': cluster['insecure-skip-tls-verify'],
    'certificate-authority-data': Buffer.from(ca).toString('base64'),
    'proxy-url': cluster['proxy-url'],
    'disable-compression': cluster['disable-compression'],
  };
  const config = cluster.extensions.find(({ name }) => name === `${execGroup}/exec`)?.extension ?? null;
  return { ...Object.fromEntries(Object.entries(info).filter(([, value]) => value)), config };
}

/**
 * The ID token of the `oidc` auth provider. kubectl renews an expired one: a refresh token may work only once, so its
 * successor must be saved in the kubeconfig, under kubectl's lock.
 */
export async function oidcCredential(selected: Selected, launcher: Launcher): Promise<IssuedCredential> {
  const { files, names, cluster, user } = selected;
  const isValid = ({ expires }: IssuedCredential): boolean => expires > launcher.clock.now().wall;
  const saved = idToken(user['auth-provider']?.config);
  if (isValid(saved)) return saved;
  const flags = { ...names, server: new URL(cluster.server).origin, 'request-timeout': '30s' };
  const args = ['get', '--raw=/version', ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`)];
  await run('kubectl', args, { KUBECONFIG: files.join(delimiter) }, launcher, ['ignore', 'ignore']);
  const renewed = readKubeconfigs(files).users.find(({ name }) => name === names.user)?.user['auth-provider'];
  const credential = idToken(renewed?.config);
  if (isValid(credential)) return credential;
  throw new KubeconfigError('the id-token of auth-provider "oidc" has expired, and `kubectl` did not renew it');
}

function idToken(config: Readonly<Record<string, string>> | undefined): IssuedCredential {
  const token = config?.['id-token'] ?? '';
  const claims = parseJson(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString());
  const { exp = 0 } = z.object({ exp: z.number() }).safeParse(claims).data ?? {};
  // kubectl renews a token in its last 10 s.
  return { token, expires: (exp - 10) * 1000 };
}

/** `code` is the exit code or the signal, and undefined if the program did not start. */
async function run(
  command: string,
  args: readonly string[],
  env: Environment,
  { env: inherited, timeout }: Launcher,
  [stdin, stderr]: readonly ['inherit' | 'ignore', 'inherit' | 'ignore'],
): Promise<{ readonly output: string; readonly code?: number | string }> {
  const invocation: Invocation | undefined =
    platform() === 'win32' ? windowsCommand(command, args, inherited) : { file: command, args };
  if (invocation === undefined) return { output: '' };
  try {
    const { file, args: words, ...quoting } = invocation;
    const options = { ...quoting, env: { ...inherited, ...env }, timeout, killSignal: 'SIGKILL' } as const;
    const child = spawn(file, words, { ...options, stdio: [stdin, 'pipe', stderr] });
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
    // A process that the program started may hold the pipe open.
    child.once('exit', () => child.killed && child.stdout.destroy());
    await once(child, 'close');
    return { output, code: child.exitCode ?? String(child.signalCode) };
  } catch {
    return { output: '' };
  }
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
