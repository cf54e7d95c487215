import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { clientPortTls, defaultClientPort } from '../../api/spec-admin.ts';
import type { ConnectMessaging, MessagingTarget } from '../../ports/messaging.ts';
import type { MessagingEndpoint } from '../../stores/common/driver.ts';
import type { Credentials } from './credentials.ts';

interface Pod {
  readonly name: string;
  readonly uid: string;
  readonly ip: string;
}

/** The messaging port of one pod. `fallback` cancels a connection whose node has no signal of its own. */
export function messagingEndpoint(
  connect: ConnectMessaging,
  pod: Pod,
  admin: RaftClusterSpec['admin'],
  credentials: Credentials,
  fallback: AbortSignal,
): MessagingEndpoint {
  const { accountUsers = [], accountUsersProblem } = credentials.kind === 'read' ? credentials : {};
  return {
    connect: async (user, { timeout, signal = fallback }) =>
      connect({ ...messagingAddress(pod, admin, credentials), user, timeout, signal }),
    accountUsers,
    ...(accountUsersProblem !== undefined && { accountUsersProblem }),
  };
}

/** Where a pod's messaging port is, and its TLS settings. */
export function messagingAddress(
  pod: Pod,
  admin: RaftClusterSpec['admin'],
  credentials: Credentials,
): Pick<MessagingTarget, 'host' | 'port' | 'peer' | 'tls'> {
  const { ca, client } = credentials.kind === 'read' ? credentials : {};
  const mode = clientPortTls(admin);
  const serverName = admin.serverName?.replaceAll('{pod}', pod.name);
  const tls: MessagingTarget['tls'] = {
    isFirst: mode === 'HandshakeFirst',
    ...(ca !== undefined && { ca }),
    ...client,
    ...(serverName !== undefined && { serverName }),
  };
  const port = admin.nats?.port ?? defaultClientPort;
  return { host: pod.ip, port, peer: pod.uid, ...(mode !== 'Disabled' && { tls }) };
}
