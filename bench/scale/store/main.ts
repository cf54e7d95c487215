/** A fake Arc for any number of clusters, each node on an address of its own: node bench/scale/store/main.ts */
import { createServer as createHttpServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { createServer } from 'node:net';
import type { Socket } from 'node:net';
import { json } from 'node:stream/consumers';

import { now } from '../clock.ts';
import { ports } from '../control.ts';
import type { Removal } from '../control.ts';
import { adminPort, nodeAt } from '../objects/numbering.ts';
import { ClusterState } from './state.ts';
import { idOf, view } from './view.ts';

/** What a removal takes on real servers, median. Milliseconds. */
const removalTakes = 8;
const headEnd = '\r\n\r\n';

const states = new Map<number, ClusterState>();
const requests: Record<string, number> = {};
let removals: Removal[] = [];
let removed = 0;
let overlaps = 0;

function stateOf(cluster: number): ClusterState {
  const known = states.get(cluster) ?? new ClusterState(cluster);
  states.set(cluster, known);
  return known;
}

function count(what: string): void {
  requests[what] = (requests[what] ?? 0) + 1;
}

/** By hand: Node’s own HTTP server would take most of a core at 1,000 requests a second. */
const nodes = createServer({ noDelay: true }, (socket) => {
  const { cluster, ordinal } = nodeAt(socket.localAddress ?? '');
  const state = stateOf(cluster);
  let text = '';
  socket.on('error', () => undefined);
  socket.on('data', (data) => {
    text += data.toString('latin1');
    for (let end = text.indexOf(headEnd); end >= 0; end = text.indexOf(headEnd)) {
      const [method = '', target = ''] = text.slice(0, text.indexOf('\r\n')).split(' ');
      const [path = ''] = target.split('?');
      text = text.slice(end + headEnd.length);
      if (state.isDead(ordinal)) return void socket.destroy();
      serve(socket, state, ordinal, method, path);
    }
  });
});

function serve(socket: Socket, state: ClusterState, self: number, method: string, path: string): void {
  count(`${method} ${path.replace(/nodes\/.*/, 'nodes/{id}')}`);
  state.ask(self);
  const id = /^\/api\/v1\/cluster\/nodes\/(.+)$/.exec(path)?.[1];
  if (method === 'DELETE' && id !== undefined) remove(socket, state, self, id);
  else if (method === 'GET' && path === '/api/v1/cluster') answer(socket, 200, view(state, self));
  else if (method === 'GET' && path === '/api/v1/cluster/files') answer(socket, 200, { files: [], total: 0 });
  else answer(socket, 404, { error: `Cannot ${method} ${path}` });
}

function answer(socket: Socket, status: number, body: object): void {
  const text = JSON.stringify(body);
  const head = `HTTP/1.1 ${status} X\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(text)}`;
  socket.write(`${head}${headEnd}${text}`);
}

function remove(socket: Socket, state: ClusterState, self: number, id: string): void {
  const askedAt = now();
  const ordinal = state.voters.find((voter) => idOf(state.number, voter) === id);
  if (self !== state.leader || ordinal === undefined || ordinal === self)
    return answer(socket, 500, { success: false, error: 'not the leader' });
  if (state.removing > 0) overlaps++;
  state.removing++;
  setTimeout(() => {
    state.removing--;
    const wasDead = state.isDead(ordinal);
    if (!state.remove(ordinal)) return answer(socket, 500, { success: false, error: 'not the leader' });
    removed++;
    removals.push({ cluster: state.number, askedAt, doneAt: now(), wasDead });
    answer(socket, 200, { success: true, message: 'node removed from cluster', node_id: id });
  }, removalTakes);
}

/** What the lane asks of it. */
const control = createHttpServer((request, response) => {
  const reply = (body: object): void => void response.end(JSON.stringify(body));
  if (request.url === '/control/figures') return reply({ requests, overlaps, removed });
  if (request.url === '/control/pause')
    return reply({ pause: states.values().reduce((most, { longestPause }) => Math.max(most, longestPause), 0) });
  if (request.url === '/control/removals') {
    reply(removals);
    removals = [];
    return;
  }
  void (request.url === '/control/revive' ? revive : kill)(request).then(reply);
});

async function kill(request: IncomingMessage): Promise<object> {
  for (const [cluster, ordinal] of (await json(request)) as readonly [number, number][]) stateOf(cluster).kill(ordinal);
  return {};
}

async function revive(request: IncomingMessage): Promise<object> {
  stateOf(((await json(request)) as { readonly cluster: number }).cluster).revive();
  return {};
}

nodes.listen({ port: adminPort, host: '0.0.0.0', backlog: 4096 }, () =>
  control.listen(ports.storeControl, '127.0.0.1', () => console.log('listening')),
);
