import { connect } from 'node:net';

import { afterEach } from '@jest/globals';

import { Forbidden } from '../../../src/cli/kube/api.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import type { Resource } from '../../../src/kube/resource.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { HttpServer } from '../../ports/http-server.ts';
import { screen } from '../report/screen.ts';

/** A pod's status and JSON body for a request path. */
export type Responder = (path: string) => readonly [number, unknown];

interface Cluster {
  readonly containers: readonly object[];
  readonly volumes?: readonly object[];
  /** Loopback ports that serve these ports of every pod, instead of its responder. */
  readonly otherPorts?: Readonly<Record<number, number>>;
  /** The pods of StatefulSet `db`. */
  readonly pods: readonly Responder[];
  /** By ordinal, the statuses of the pods that are not simply running. */
  readonly podStatuses?: Readonly<Record<number, object>>;
  /** The labels by which the StatefulSet selects its pods. */
  readonly labels?: Readonly<Record<string, string>>;
  /** By pod, as the kubelet serves them. */
  readonly logs?: Readonly<Record<string, string>>;
  /** The node of every pod. */
  readonly nodeName?: string;
  readonly hasPvcs?: boolean;
  /** Merged into the StatefulSet. */
  readonly metadata?: object;
  /** Other objects, by the plural of their resource. */
  readonly objects?: Readonly<Record<string, readonly { readonly metadata: { readonly name: string } }[]>>;
  /** Such as `list raftclusters`. */
  readonly forbidden?: readonly string[];
  readonly output?: 'json';
}

const servers: HttpServer[] = [];

afterEach(async () => void (await Promise.all(servers.splice(0).map(async (server) => server.stop()))));

export function metadataOf(name: string) {
  return {
    name,
    namespace: 'demo',
    uid: name,
    resourceVersion: '1',
    generation: 1,
    creationTimestamp: '2027-01-01T00:00:00Z',
  };
}

/** A session with one OnDelete StatefulSet, whose pods are loopback servers. Only its first pod is up to date. */
export async function fakeCluster(cluster: Cluster) {
  const { containers, volumes, otherPorts, pods, metadata, objects, forbidden = [], output } = cluster;
  const spec = { containers, volumes, subdomain: 'db-internal' };
  const all: NonNullable<Cluster['objects']> = {
    statefulsets: [0].map(() => ({
      metadata: { ...metadataOf('db'), ...metadata },
      spec: {
        replicas: pods.length,
        updateStrategy: { type: 'OnDelete' },
        selector: { matchLabels: cluster.labels },
        template: { spec },
        ...(cluster.hasPvcs === true && { volumeClaimTemplates: [{ metadata: { name: 'data' } }] }),
      },
      status: { replicas: pods.length, observedGeneration: 1, updateRevision: 'new' },
    })),
    pods: pods.map((_, ordinal) => ({
      metadata: {
        ...metadataOf(`db-${ordinal}`),
        labels: { ...cluster.labels, 'controller-revision-hash': ordinal === 0 ? 'new' : 'old' },
        ownerReferences: [{ kind: 'StatefulSet', name: 'db', uid: 'db', controller: true }],
      },
      spec: { ...spec, nodeName: cluster.nodeName },
      status: cluster.podStatuses?.[ordinal] ?? { phase: 'Running', podIP: `127.0.0.${ordinal + 1}` },
    })),
    services: [0].map(() => ({ metadata: metadataOf('db-internal'), spec: { clusterIP: 'None' } })),
    ...objects,
  };
  const read = (verb: string, resource: Resource) => {
    if (forbidden.includes(`${verb} ${resource.plural}`)) throw new Forbidden({ verb, resource, namespace: 'demo' });
    return all[resource.plural] ?? [];
  };
  const api = {
    now: Date.now(),
    serves: async () => true,
    allows: async () => true,
    list: async (resource: Resource, { fieldSelector = '' }: { fieldSelector?: string } = {}) => {
      const uid = /regarding\.uid=([^,]*)/.exec(fieldSelector)?.[1];
      return read('list', resource).filter(
        (each) => uid === undefined || (each as { regarding?: { uid: string } }).regarding?.uid === uid,
      );
    },
    find: async (resource: Resource, { name }: { name: string }) =>
      read('get', resource).find((each) => each.metadata.name === name),
    log: async ({ name }: { name: string }) => Buffer.from(cluster.logs?.[name] ?? ''),
    get: async () => Promise.reject(new Error('no PVC is read')),
  };
  const ports = await Promise.all(pods.map(serve));
  const forwarded = new Set<number>();
  const forward = async ({ pod, port }: { pod: string; port: number }) => {
    forwarded.add(port);
    return connect(otherPorts?.[port] ?? ports[Number(pod.slice('db-'.length))] ?? 0, '127.0.0.1').on(
      'error',
      () => {},
    );
  };
  const { terminal, written } = screen();
  const session = { api, forward, terminal, clock: new ManualClock(), namespace: 'demo', output } as unknown as Session;
  return { session, written, forwarded };
}

async function serve(responder: Responder): Promise<number> {
  const server = await HttpServer.start();
  servers.push(server);
  server.handler = (request, response) => {
    const [status, body] = responder(request.url ?? '');
    response.writeHead(status).end(typeof body === 'string' ? body : JSON.stringify(body));
  };
  return Number(new URL(server.origin).port);
}

export const etcdContainer = { name: 'etcd', image: 'etcd' };

/** The only member of an etcd cluster. */
export const etcd: Responder = () => {
  const header = { cluster_id: '1', member_id: '2', raft_term: '3' };
  return [
    200,
    { header, version: '3.7.3', leader: '2', raftTerm: '3', raftIndex: '9', members: [{ ID: '2', name: 'db-0' }] },
  ];
};
