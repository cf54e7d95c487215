/** A fake store for any number of clusters, each node on its own address: node bench/scale/store/main.ts STORE FOLDER */
import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { json } from 'node:stream/consumers';

import { ports } from '../control.ts';
import { adminPort } from '../objects/numbering.ts';
import { readCertificates } from '../objects/secrets.ts';
import { toStore } from '../stores.ts';
import { arcServer } from './arc.ts';
import { Clusters } from './clusters.ts';
import { etcdServer } from './etcd.ts';

const [store, folder = ''] = process.argv.slice(2);
const clusters = new Clusters();
const nodes = toStore(store) === 'etcd-tls' ? etcdServer(clusters, readCertificates(folder)) : arcServer(clusters);
nodes.on('connection', () => clusters.countConnection());

/** Serves the benchmark's own requests. */
const control = createServer((request, response) => {
  const reply = (body: object): void => void response.end(JSON.stringify(body));
  if (request.url === '/control/figures') return reply(clusters.figures);
  if (request.url === '/control/pause') return reply({ pause: clusters.longestPause });
  if (request.url === '/control/stalest') return reply({ at: clusters.stalestPollAt });
  if (request.url === '/control/polls') return reply({ polls: clusters.fewestPolls });
  if (request.url === '/control/removals') return reply(clusters.takeRemovals());
  void (request.url === '/control/revive' ? revive : kill)(request).then(reply);
});

async function kill(request: IncomingMessage): Promise<object> {
  for (const [cluster, ordinal] of (await json(request)) as readonly [number, number][])
    clusters.stateOf(cluster).kill(ordinal);
  return {};
}

async function revive(request: IncomingMessage): Promise<object> {
  clusters.stateOf(((await json(request)) as { readonly cluster: number }).cluster).revive();
  return {};
}

nodes.listen({ port: adminPort, host: '0.0.0.0', backlog: 4096 }, () =>
  control.listen(ports.storeControl, '127.0.0.1', () => console.log('listening')),
);
