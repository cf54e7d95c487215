import { stores } from '../../api/stores.ts';
import type { StoreFlags } from '../io/arguments.ts';
import { CommandError } from '../io/outcome.ts';
import type { DiscoveredStore } from './manifest.ts';
import type { Workload } from './workloads.ts';

type Endpoints = Pick<DiscoveredStore, 'port' | 'isTls' | 'clientPort'>;

export interface TlsPort {
  readonly port: number;
  /** False if the server sends a greeting before the handshake. */
  readonly isFirst: boolean;
}

/** The ports of a store and whether they use TLS, from the flags or else the pod template. */
export function endpointsOf({ type, hints, container }: Workload, flags: StoreFlags): Endpoints {
  const port = flags.port ?? hints.port ?? stores[type].port;
  const isImplied = [flags.caSecret, flags.serverName, flags.clientCertSecret].some((flag) => flag !== undefined);
  const isDerived = hints.isTls ?? container.isProbedWithTls(port);
  const { clientPort } = hints;
  if (!clientPort) {
    if ([flags.clientPort, flags.clientTls, flags.accountUsersSecret].some((flag) => flag !== undefined))
      throw new CommandError(
        `${stores[type].name} does not use --client-port, --client-tls or --account-users-secret.`,
      );
    return { port, isTls: flags.scheme ? flags.scheme === 'HTTPS' : isImplied || isDerived, clientPort };
  }
  // The admin port has the certificate of the client port, so only the client port can use TLS alone.
  const isTls = flags.scheme ? flags.scheme === 'HTTPS' : isDerived;
  const tls = flags.clientTls ?? (clientPort.tls === 'Disabled' && (isImplied || isTls) ? 'Enabled' : clientPort.tls);
  return { port, isTls, clientPort: { port: flags.clientPort ?? clientPort.port, tls } };
}

/** A port that presents the store's certificate, if any does. */
export function tlsPortOf({ port, isTls, clientPort }: Endpoints): TlsPort | undefined {
  if (isTls) return { port, isFirst: true };
  if (!clientPort || clientPort.tls === 'Disabled') return undefined;
  return { port: clientPort.port, isFirst: clientPort.tls === 'HandshakeFirst' };
}
