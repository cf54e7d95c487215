import manifest from '../../package.json' with { type: 'json' };
import type { Environment } from '../http/proxy-from-environment.ts';
import type { Clock } from '../ports/clock.ts';
import { Api } from './kube/api.ts';
import { connect } from './kube/kubeconfig.ts';
import type { KubeconfigFlags } from './kube/kubeconfig.ts';
import { portForwarder } from './kube/port-forward.ts';
import type { Forward } from './kube/port-forward.ts';
import type { Format, Terminal } from './output/terminal.ts';

/** What the process supplies. */
export interface Host {
  readonly terminal: Terminal;
  readonly clock: Clock;
  readonly env: Environment;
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
  /** Undefined: text. */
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
