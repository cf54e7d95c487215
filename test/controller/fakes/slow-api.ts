import type { View } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import type { HttpClient, HttpRequest, HttpResponse } from '../../../src/ports/http.ts';
import { drivers } from '../../../src/stores/drivers.ts';
import { httpResponse } from '../../stores/scripted-http.ts';
import { connectionOf } from './fake-store.ts';
import type { World } from './world.ts';

/** The stores that have no model in the simulation. */
export type SlowStore = keyof typeof apis;

/**
 * Makes the world read its store through the real driver. Each response takes `delay` milliseconds, a connection carries one
 * request at a time, and clients keep writing, so the log grows by one entry per millisecond.
 */
export function respondSlowly(world: World, type: SlowStore, delay: number): void {
  const { clock, store } = world;
  Object.assign(store.traits, { headStart: drivers[type].traits.headStart });
  const queues = new Map<string, Promise<unknown>>();
  const respond = async (id: string, { path, timeout, signal }: HttpRequest): Promise<HttpResponse> => {
    const index = 100 + Math.floor(clock.now().monotonic);
    await clock.sleep(Math.min(delay, timeout), signal).catch(() => {
      throw new HttpError('aborted', 'aborted');
    });
    if (delay > timeout) throw new HttpError('timeout', 'no response in time');
    return apis[type](path, store.view(id), index);
  };
  store.reading = (id, node, withLiveness) => {
    const over = (http: HttpClient): HttpClient => ({
      ...http,
      send: (request) => {
        const connection = connectionOf({ ...node, http });
        const response = Promise.allSettled([queues.get(connection)]).then(() => respond(id, request));
        queues.set(connection, response);
        return response;
      },
    });
    const { http, secondHttp } = node;
    return drivers[type].read(
      { ...node, http: over(http), ...(secondHttp && { secondHttp: over(secondHttp) }) },
      withLiveness,
    );
  };
}

const apis = {
  Rqlite(path: string, { memberId, leaderId, role, configuration }: View, index: number): HttpResponse {
    if (path.startsWith('/nodes')) return httpResponse(200, { nodes: [] });
    const log = { term: 7, last_log_term: 7, last_log_index: index, commit_index: index };
    return httpResponse(200, {
      node_id: memberId,
      leader: { node_id: leaderId },
      nodes: configuration.map(({ id, address }) => ({ id, addr: address, suffrage: 'voter' })),
      raft: { state: role, ...log, last_contact: role === 'Leader' ? 0 : '50ms' },
    });
  },
  Weaviate(path: string, { memberId, leaderId, role, configuration }: View, index: number): HttpResponse {
    if (path === '/nodes/status') return httpResponse(200, { version: '1.35.2' });
    const log = { term: '7', lastLogTerm: '7', lastLogIndex: String(index), commitIndex: String(index) };
    const latestConfiguration = configuration.map(({ id, address }) => ({ id, address, suffrage: 0 }));
    const lastContact = role === 'Leader' ? '0' : '500ms';
    return httpResponse(200, {
      name: memberId,
      leaderId,
      raft: { state: role, ...log, lastContact, latestConfiguration },
    });
  },
  OpenBao(path: string, { memberId, leaderId, configuration }: View, index: number): HttpResponse {
    const servers = configuration.map(({ id, address }) => ({
      node_id: id,
      address,
      leader: id === leaderId,
      voter: true,
    }));
    const bodies: Readonly<Record<string, object>> = {
      '/v1/sys/health': { cluster_id: 'one', version: '2.6.2' },
      '/v1/sys/storage/raft/configuration': { data: { config: { servers } } },
      '/v1/sys/leader': { raft_committed_index: index, raft_applied_index: index },
      '/v1/auth/token/renew-self': {},
      '/v1/sys/storage/raft/autopilot/state': {
        data: { servers: { 'arc-4': { last_contact: '2m0s', last_term: 7 } } },
      },
    };
    return httpResponse(200, bodies[path], { 'x-vault-raft-node-id': memberId });
  },
};
