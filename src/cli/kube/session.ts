import { isatty } from 'node:tty';

import manifest from '../../../package.json' with { type: 'json' };

import type { Environment } from '../../http/proxy-from-environment.ts';
import { connect, serviceAccountFolder } from '../../kube/kube-config.ts';
import type { Clock } from '../../ports/clock.ts';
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
  const found = await connect(flags, { env, clock, hasTerminal: isatty(0) }, serviceAccountFolder);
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
