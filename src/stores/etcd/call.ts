import type { HttpRequest } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { requestTo } from '../request.ts';

/** A method of etcd's gRPC API, as its gateway offers it: JSON over HTTP on the client port. */
export interface Call {
  readonly path: string;
  readonly body: Readonly<Record<string, unknown>>;
  /** Milliseconds after which etcd itself gives up; without it a member that has lost its quorum lets wait for 7 s or ever. */
  readonly deadline?: number;
  /** Refused at once by a member that knows no leader. */
  readonly requireLeader?: boolean;
}

export function toRequest(node: AdminNode, call: Call, token: string | undefined): HttpRequest {
  const headers = {
    // Without it etcd may take the common name in its own certificate, with which the gateway calls it, for the user.
    accept: 'application/json',
    ...(token !== undefined && { authorization: token }),
    ...(call.deadline !== undefined && { 'grpc-timeout': `${Math.ceil(call.deadline)}m` }),
    ...(call.requireLeader === true && { 'grpc-metadata-hasleader': 'true' }),
  };
  return requestTo(node, { method: 'POST', path: call.path, headers, json: call.body });
}
