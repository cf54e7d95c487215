import { statSync } from 'node:fs';
import { delimiter } from 'node:path';

import { KubeConfig } from '@kubernetes/client-node';
import manifest from '../../../package.json' with { type: 'json' };

import type { Environment } from '../../http/proxy-from-environment.ts';
import { connectionOf } from '../../kube/kube-config.ts';
import type { KubeConnection } from '../../kube/kube-config.ts';
import type { Clock } from '../../ports/clock.ts';
import { CommandError, messageOf } from '../io/outcome.ts';
import type { Format, Terminal } from '../io/terminal.ts';
import { Api } from './api.ts';
import { portForwarder } from './port-forward.ts';
import type { Forward } from './port-forward.ts';

/** The dependencies that `main.ts` injects. */
export interface Host {
  readonly terminal: Terminal;
  readonly clock: Clock;
  readonly env: Environment;
  /** Reads the user's reply to a question. Undefined without a terminal. */
  readonly prompt?: ((question: string) => Promise<string>) | undefined;
  /** From this call on, a termination signal aborts the result instead of ending the process. */
  readonly interruption?: () => AbortSignal;
}

export interface GlobalFlags extends KubeconfigFlags {
  readonly namespace?: string;
  readonly output?: Format;
}

/** One run of a command against one Kubernetes cluster. */
export interface Session extends Host {
  readonly api: Api;
  readonly forward: Forward;
  readonly namespace: string;
  /** Undefined for text output. */
  readonly output: Format | undefined;
}

export async function openSession(flags: GlobalFlags, host: Host): Promise<Session> {
  const connection = { ...(await connect(flags, host.env)), userAgent: `kubectl-raft/${manifest.version}` };
  return {
    ...host,
    api: new Api(connection, host.clock),
    forward: portForwarder(connection),
    namespace: flags.namespace ?? (connection.namespace || 'default'),
    output: flags.output,
  };
}

interface KubeconfigFlags {
  readonly kubeconfig?: string;
  readonly context?: string;
}

/** Finds the API server and the credentials that kubectl would use with the same flags. Throws `CommandError`. */
async function connect(flags: KubeconfigFlags, env: Environment): Promise<KubeConnection> {
  try {
    return await connectionOf(() => load(flags, env), env);
  } catch (error) {
    // A YAML error continues with an excerpt of the file, which holds credentials.
    const [cause] = messageOf(error).trim().split('\n');
    throw error instanceof CommandError
      ? error
      : new CommandError(`Cannot load the kubeconfig or its credentials: ${cause}`);
  }
}

function load({ kubeconfig, context }: KubeconfigFlags, env: Environment): KubeConfig {
  const listed = env['KUBECONFIG'] ? env['KUBECONFIG'].split(delimiter).filter(hasContent) : undefined;
  const files = kubeconfig === undefined ? listed : [kubeconfig];
  if (files?.length === 0) throw new CommandError('No kubeconfig found: the files in KUBECONFIG are missing or empty.');
  const config = new KubeConfig();
  if (files) config.loadFromOptions(merge(files));
  else config.loadFromDefault();
  if (context !== undefined) config.setCurrentContext(context);
  if (config.getContextObject(config.currentContext)) return config;
  const state = config.currentContext ? `has no context "${config.currentContext}"` : 'has no current context';
  throw new CommandError(`The kubeconfig ${state}. Pass --context with a name from \`kubectl config get-contexts\`.`);
}

function hasContent(file: string): boolean {
  return file !== '' && (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > 0;
}

/** As in kubectl, the first file to set something wins. client-node would take the last current context. */
function merge(files: readonly string[]) {
  const configs = files.map((file) => {
    const config = new KubeConfig();
    config.loadFromFile(file);
    return config;
  });
  // Look-ups by name return the first match.
  return {
    clusters: configs.flatMap(({ clusters }) => clusters),
    users: configs.flatMap(({ users }) => users),
    contexts: configs.flatMap(({ contexts }) => contexts),
    currentContext: configs.find(({ currentContext }) => currentContext)?.currentContext ?? '',
  };
}
