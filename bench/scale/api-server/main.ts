/**
 * A fake API server with the given number of RaftClusters.
 *
 * node bench/scale/api-server/main.ts STORE CLUSTERS FOLDER FRAMES GUARDS
 */
import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';

import { rolloutPolicyName } from '../../../src/api/disruption-guard.ts';
import { ports } from '../control.ts';
import { keyOf, namespaceOf, podsEach } from '../objects/numbering.ts';
import { readPrepared } from '../objects/prepared.ts';
import { pvc, pvcNameOf } from '../objects/pvc.ts';
import { raftCluster } from '../objects/raft-cluster.ts';
import { readCertificates, secret } from '../objects/secrets.ts';
import { toStore } from '../stores.ts';
import { Budgets } from './budgets.ts';
import { discovery } from './discovery.ts';
import { Events } from './events.ts';
import { Frames } from './frames.ts';
import { Kind } from './kind.ts';
import { losePod } from './lose-pod.ts';
import { restore, scaleDown } from './scale-down.ts';
import { refusal, Statuses } from './statuses.ts';
import type { Reply } from './statuses.ts';

const [store, size = '', folder = '', program = '', guards] = process.argv.slice(2);
const isGuarded = guards === 'on';
/** Milliseconds. */
const bookmarkEvery = 45_000;

const frames = new Frames(program);
const pods = new Kind('v1', 'Pod', frames, readPrepared(folder, 'pods'));
const sets = new Kind('apps/v1', 'StatefulSet', frames, readPrepared(folder, 'statefulsets'));
const clusters = new Kind('raftcluster.dev/v1alpha1', 'RaftCluster', frames);
const secrets = new Kind('v1', 'Secret', frames);
const pvcs = new Kind('v1', 'PersistentVolumeClaim', frames);
const pdbs = new Kind('policy/v1', 'PodDisruptionBudget', frames);
const kinds: Readonly<Record<string, Kind>> = {
  pods,
  statefulsets: sets,
  raftclusters: clusters,
  secrets,
  persistentvolumeclaims: pvcs,
  poddisruptionbudgets: pdbs,
};
for (let cluster = 0; cluster < Number(size); cluster++) {
  clusters.put(keyOf(cluster), raftCluster(cluster, toStore(store), isGuarded), 'ADDED');
  for (let ordinal = 0; isGuarded && ordinal < podsEach; ordinal++)
    pvcs.put(`${namespaceOf(cluster)}/${pvcNameOf(cluster, ordinal)}`, pvc(cluster, ordinal), 'ADDED');
}
const lostPods = new Set<string>();
const budgets = new Budgets(pdbs, (pod) => !lostPods.has(pod));
const { ca, clients } = readCertificates(folder);
clients.forEach((pair, cluster) => secrets.put(keyOf(cluster), secret(cluster, ca, pair), 'ADDED'));
const statuses = new Statuses(clusters);
const requests: Record<string, number> = {};
const gone: Record<string, number> = {};
const events = new Events();

setInterval(() => Object.values(kinds).forEach((kind) => kind.sendBookmarks()), bookmarkEvery);

createServer((request, response) => {
  const url = new URL(request.url ?? '', 'http://api');
  const isWatch = ['true', '1'].includes(url.searchParams.get('watch') ?? '');
  const kind = kinds[url.pathname.split('/').at(-1) ?? ''];
  if (isWatch && kind) {
    count(`WATCH ${url.pathname.split('/').at(-1)}`);
    return void kind.watch(request, url, response);
  }
  void handle(request, url.pathname).then(([code, body]) =>
    response.writeHead(code, { 'content-type': 'application/json' }).end(JSON.stringify(body)),
  );
})
  .on('connection', (socket) => socket.setNoDelay(true))
  .listen(ports.api, '127.0.0.1', () => console.log('listening'));

async function handle(request: IncomingMessage, path: string): Promise<Reply> {
  const body = await text(request);
  if (path.startsWith('/control/')) return [200, handleControl(path, body)];
  const found = discovery.get(path);
  if (found) return [200, found];
  if (path.startsWith('/apis/admissionregistration.k8s.io/')) return [200, enforcedPolicy];
  const { namespace = '', plural = '', name = '', subresource = '' } = objectPath.exec(path)?.groups ?? {};
  count(`${request.method} ${plural}${subresource && `/${subresource}`}`);
  if (plural === 'events') return events.record(request.method, name, body);
  if (plural === 'poddisruptionbudgets' && (request.method === 'POST' || request.method === 'PUT'))
    return budgets.write(request.method, namespace, body);
  const key = `${namespace}/${name}`;
  if (request.method === 'PUT' && subresource === 'status') return statuses.write(key, body);
  const object = kinds[plural]?.get(key);
  return request.method === 'GET' && object
    ? [200, object]
    : refusal(404, 'NotFound', `${plural} "${name}" not found`, name);
}

/** What the operator reads of the rollout policy and of its binding. */
const enforcedPolicy = {
  metadata: { name: rolloutPolicyName, uid: 'policy', resourceVersion: '1' },
  spec: { validationActions: ['Deny'] },
};

const objectPath =
  /^\/apis?\/(?:[^/]+\/)?v[^/]+\/namespaces\/(?<namespace>[^/]+)\/(?<plural>[^/]+)(?:\/(?<name>[^/]+))?(?:\/(?<subresource>[^/]+))?$/;

function count(what: string): void {
  requests[what] = (requests[what] ?? 0) + 1;
}

function handleControl(path: string, body: string): object {
  if (path === '/control/gone') return gone;
  if (path === '/control/figures') return { requests, removalEvents: events.removalCount, ...statuses.counts() };
  const { clusters: selected, to, every } = JSON.parse(body) as { clusters: number[]; to: number; every: number };
  if (path === '/control/budgets') return selected.map((cluster) => budgets.versionsOf(cluster));
  if (path === '/control/statuses') return selected.map((cluster) => clusters.get(keyOf(cluster))?.['status'] ?? {});
  if (path === '/control/lose-pods') return losePods(selected, (JSON.parse(body) as { ordinal: number }).ordinal);
  if (path === '/control/verified')
    return statuses.verified(
      selected.map((cluster) => keyOf(cluster)),
      to,
    );
  selected.forEach((cluster, index) => {
    if (path === '/control/restore') setTimeout(() => void restore(sets, pods, cluster), index * every);
    else setTimeout(() => void scaleDown(sets, pods, cluster, to).then((at) => (gone[cluster] = at)), index * every);
  });
  return {};
}

function losePods(selected: readonly number[], ordinal: number): object {
  for (const cluster of selected) {
    losePod(sets, pods, cluster, ordinal);
    lostPods.add(keyOf(cluster, ordinal));
    budgets.onPodChange(cluster);
  }
  return {};
}
