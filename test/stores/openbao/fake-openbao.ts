import type { HttpRequest, HttpResponse } from '../../../src/ports/http.ts';
import type { AdminNode } from '../../../src/stores/common/driver.ts';
import { FakeHttp } from '../fake-http.ts';
import { answered } from '../scripted-http.ts';

type Played = HttpResponse | Error;

/** What a node answers by path below `/v1/`; the path alone, or with the number of the question. */
export type Script = Readonly<Record<string, Played>>;

const servers = [0, 1, 2, 3].map((n) => ({
  node_id: `openbao-${n}`,
  address: `openbao-${n}.openbao-internal:8201`,
  leader: n === 0,
  voter: n !== 3,
}));

export function listing(changed: readonly object[] = servers): HttpResponse {
  return answered(200, { data: { config: { index: 0, servers: changed } } });
}

/** Of the members, with this one as the leader; `undefined`: none is. */
export function ledBy(id: string | undefined): HttpResponse {
  return listing(servers.map((server) => ({ ...server, leader: server.node_id === id })));
}

export function at(last: number, applied = last): HttpResponse {
  return answered(200, { ha_enabled: true, raft_committed_index: last, raft_applied_index: applied });
}

/** The leader `openbao-0`, whose renewed token is entry 38. */
const leader: Script = {
  'sys/health': answered(200, { initialized: true, sealed: false, cluster_id: 'c0ffee' }),
  'sys/storage/raft/configuration': listing(),
  'sys/config/state/sanitized': answered(200, { data: { cluster_addr: 'https://openbao-0.openbao-internal:8201' } }),
  'sys/leader 1': at(37),
  'sys/leader': at(38),
  'auth/token/renew-self': answered(200, { auth: { client_token: 'secret' } }),
};

export const standby: Script = {
  'sys/health': answered(429, { initialized: true, sealed: false, cluster_id: 'c0ffee' }),
  'sys/config/state/sanitized': answered(200, { data: { cluster_addr: 'https://openbao-1.openbao-internal:8201' } }),
};

/** A node that answers as that leader, but for what `script` changes. */
export function nodeOf(script: Script = {}, more: Partial<AdminNode> = {}): AdminNode & { readonly http: FakeHttp } {
  const all = { ...leader, ...script };
  const asked = new Map<string, number>();
  const play = (request: HttpRequest): Played => {
    const path = request.path.replace('/v1/', '');
    const times = (asked.get(path) ?? 0) + 1;
    asked.set(path, times);
    return all[`${path} ${times}`] ?? all[path] ?? new Error(`nobody answers ${path}`);
  };
  return { origin: 'http://10.0.0.7:8200', token: 'token', timeout: 2_000, ...more, http: new FakeHttp(play) };
}
