import { isatty } from 'node:tty';

import manifest from '../../../package.json' with { type: 'json' };

import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import type { Environment } from '../../http/proxy-from-environment.ts';
import { KubeconfigError } from '../../kube/config/files.ts';
import { connect, serviceAccountFolder } from '../../kube/kube-config.ts';
import type { Clock } from '../../ports/clock.ts';
import { CommandError } from '../io/outcome.ts';
import type { Format, Terminal } from '../io/terminal.ts';
import { Api } from './api.ts';
import type { ConnectionFlags } from './connection-flags.ts';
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

export interface GlobalFlags extends ConnectionFlags {
  readonly namespace?: string;
  readonly output?: (typeof outputs)[number];
}

export const outputs = ['json', 'yaml', 'wide'] as const;

/** Undefined for text output. */
export function formatOf({ output }: GlobalFlags): Format | undefined {
  return output === 'wide' ? undefined : output;
}

/** One run of a command against one Kubernetes cluster. */
export interface Session extends Host {
  readonly api: Api;
  readonly forward: Forward;
  readonly namespace: string;
  /** Undefined for text output. */
  readonly output: Format | undefined;
  /** The text may be longer than one screen. */
  readonly isWide: boolean;
}

export async function openSession(flags: GlobalFlags, host: Host): Promise<Session> {
  const { env, clock } = host;
  const found = await connect(flags, { env, clock, hasTerminal: isatty(0) }, serviceAccountFolder).catch(
    (error: unknown) => {
      throw withStep(error);
    },
  );
  const connection = { ...found, userAgent: `kubectl-raft/${manifest.version}` };
  const timeout = flags.requestTimeout || undefined;
  return {
    ...host,
    api: new Api(connection, clock, timeout),
    forward: portForwarder(connection, clock, timeout),
    namespace: flags.namespace || connection.namespace || 'default',
    output: formatOf(flags),
    isWide: flags.output === 'wide',
  };
}

function withStep(error: unknown): unknown {
  if (!(error instanceof KubeconfigError) || error.missing === undefined) return error;
  const repair =
    error.missing === 'current-context'
      ? step({ kind: 'ChooseContext' }, { lead: 'Run', tail: '' })
      : step({ kind: 'ListKubeconfigEntries', entry: error.missing }, { lead: 'Run', tail: ' to list the names' });
  return new CommandError(text`${error.message}. ${repair}`);
}
