import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { clientPortTls, defaultClientPort } from '../../api/spec-admin.ts';
import type { ConnectMessaging, MessagingTarget } from '../../ports/messaging.ts';
import type { MessagingEndpoint } from '../../stores/common/driver.ts';
import type { Credentials } from './credentials.ts';

/** The messaging port of one pod. `fallback` cancels a connection whose node has no signal of its own. */
export function messagingEndpoint(
  connect: ConnectMessaging,
  pod: { readonly name: string; readonly uid: string; readonly ip: string },
  admin: RaftClusterSpec['admin'],
  credentials: Credentials,
  fallback: AbortSignal,
): MessagingEndpoint {
  const { ca, client, accountUsers = [], accountUsersProblem } = credentials.kind === 'read' ? credentials : {};
  const mode = clientPortTls(admin);
  const serverName = admin.serverName?.replaceAll('{pod}', pod.name);
  const tls: MessagingTarget['tls'] = {
    isFirst: mode === 'HandshakeFirst',
    ...(ca !== undefined && { ca }),
    ...client,
    ...(serverName !== undefined && { serverName }),
  };
  const address = { host: pod.ip, port: admin.nats?.port ?? defaultClientPort, peer: pod.uid };
  return {
    connect: async (user, { timeout, signal = fallback }) =>
      connect({ ...address, ...(mode !== 'Disabled' && { tls }), user, timeout, signal }),
    accountUsers,
    ...(accountUsersProblem !== undefined && { accountUsersProblem }),
  };
}
