import type { LoggedRequest } from '../request-log.ts';

export interface ProxiedRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: Buffer;
}

export interface ProxiedResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

/** The real server behind a front. */
export interface Upstream {
  /** Where removals are posted, and the status of a successful one. */
  readonly removal: { readonly path: string; readonly status: number };
  forward(proxied: ProxiedRequest): Promise<ProxiedResponse>;
  /** The name of the member to remove, the name of this node, and whether it is the leader. */
  describe(removal: ProxiedRequest): Promise<Pick<LoggedRequest, 'node' | 'isLeader'> & { readonly member: string }>;
}

/** Sends the request even if its client has disconnected. Does not follow redirects. */
export async function relay(origin: string, { method, path, headers, body }: ProxiedRequest): Promise<ProxiedResponse> {
  const response = await fetch(`${origin}${path}`, {
    method,
    headers,
    ...(body !== undefined && body.length > 0 && { body }),
    redirect: 'manual',
  });
  const kept = [...response.headers].filter(([name]) => name === 'content-type' || name.startsWith('x-vault-'));
  return {
    status: response.status,
    headers: Object.fromEntries(kept),
    body: Buffer.from(await response.arrayBuffer()),
  };
}
