import { expect } from '@jest/globals';

import { status } from '../../../src/cli/commands/status.ts';
import type { StatusFlags } from '../../../src/cli/commands/status.ts';
import type { Targets } from '../../../src/cli/io/arguments.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import type { Replacement } from '../../../src/cli/replace/plan/preview.ts';
import { etcdCommand, FOUNDERS_BOOTSTRAP } from '../../testbed/etcd-startup.ts';
import { fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import type { Responder } from '../fakes/fake-cluster.ts';

const peers = '--initial-cluster=db-0=a,db-1=b,db-2=c';
const common = ['--data-dir=/data', '--initial-advertise-peer-urls=url'];
const starts = {
  adds: [...etcdCommand({ startup: 'plainSample' }, ''), ...common],
  founders: ['sh', '-c', FOUNDERS_BOOTSTRAP, 'start', ...common],
  image: [],
  fixed: ['etcd', '--data-dir=/data', peers, '--initial-cluster-state=existing'],
  bootstraps: ['etcd', '--data-dir=/data', peers],
  file: ['etcd', '--config-file=/etc/etcd.yaml'],
};

/** Three etcd pods on PVCs, which db-0 leads. Numbers are ordinals. */
export interface Etcd {
  readonly start?: keyof typeof starts;
  readonly down?: readonly number[];
  readonly unready?: readonly number[];
  /** Merged into that ordinal's entry of the member list. With `null`, it is not a member. */
  readonly members?: Readonly<Record<number, object | null>>;
  /** It lists only itself, and has no leader. */
  readonly apart?: number;
  readonly alarm?: string;
  /** Merged into the spec of the StatefulSet. */
  readonly set?: object;
  /** That of the StatefulSet's template. Default: `one`, as for the pods. */
  readonly revision?: string;
  /** Merged into the metadata of db-1. */
  readonly metadata?: object;
  readonly env?: Readonly<Record<string, string>>;
  readonly isNodeDown?: boolean;
  /** Merged into the spec and status of a RaftCluster. Default: there is none. */
  readonly raftCluster?: { readonly spec?: object; readonly health?: string; readonly status?: object };
  readonly forbidden?: readonly string[];
  readonly isText?: boolean;
}

export async function etcd(store: Etcd = {}) {
  const { start = 'adds', down = [], members = {}, alarm, raftCluster } = store;
  const ordinals = [0, 1, 2];
  const listed = ordinals
    .filter((n) => members[n] !== null)
    .map((n) =>
      Object.assign(
        { ID: `${n + 10}`, name: `db-${n}`, peerURLs: [`http://db-${n}.db:2380`], clientURLs: ['x'] },
        members[n],
      ),
    );
  const responder =
    (n: number): Responder =>
    () => {
      const header = { cluster_id: '9', member_id: `${n + 10}`, raft_term: '2', revision: '5' };
      const log = { raftTerm: '2', raftIndex: '20', raftAppliedIndex: '20', hash: 1 };
      const self = { ID: header.member_id, name: `db-${n}`, peerURLs: [`http://db-${n}.db:2380`], clientURLs: ['x'] };
      if (n === store.apart) return [200, { header, version: '3.6.0', ...log, members: [self] }];
      return [200, { header, version: '3.6.0', leader: '10', ...log, members: listed, errors: alarm ? [alarm] : [] }];
    };
  const env = Object.entries(store.env ?? {}).map(([name, value]) => ({ name, value }));
  const containers = [
    { name: 'etcd', image: 'etcd', command: starts[start], env, volumeMounts: [{ name: 'data', mountPath: '/data' }] },
  ];
  const spec = { containers, nodeName: 'node' };
  const running = (n: number) => ({
    phase: 'Running',
    podIP: `127.0.0.${n + 1}`,
    conditions: [{ type: 'Ready', status: store.unready?.includes(n) ? 'False' : 'True' }],
  });
  const set = {
    replicas: 3,
    podManagementPolicy: 'Parallel',
    template: { spec },
    volumeClaimTemplates: [claim('data')],
  };
  const condition = {
    type: 'QuorumHealthy',
    reason: 'Healthy',
    message: 'The cause.',
    observedGeneration: 1,
    lastTransitionTime: '2027-01-01T00:00:00Z',
  };
  const objects = {
    statefulsets: [
      {
        metadata: metadataOf('db'),
        spec: { ...set, ...store.set },
        status: { replicas: 3, observedGeneration: 1, updateRevision: store.revision ?? 'one' },
      },
    ],
    pods: ordinals.map((n) => ({
      metadata: {
        ...metadataOf(`db-${n}`),
        labels: { 'controller-revision-hash': 'one' },
        ownerReferences: [{ kind: 'StatefulSet', name: 'db', uid: 'db', controller: true }],
        ...(n === 1 && store.metadata),
      },
      spec: {
        ...spec,
        volumes: ['data', 'audit'].map((name) => ({ name, persistentVolumeClaim: { claimName: `${name}-db-${n}` } })),
      },
      status: down.includes(n) ? { phase: 'Pending' } : running(n),
    })),
    persistentvolumeclaims: ordinals.map((n) => ({
      metadata: metadataOf(`data-db-${n}`),
      spec: { volumeName: `pv-${n}` },
    })),
    persistentvolumes: ordinals.map((n) => ({ metadata: metadataOf(`pv-${n}`) })),
    storageclasses: ['standard', 'fast'].map((name) => ({
      metadata: {
        ...metadataOf(name),
        annotations: { 'storageclass.kubernetes.io/is-default-class': String(name === 'standard') },
      },
      provisioner: 'disks.example.com',
    })),
    nodes: [
      {
        metadata: metadataOf('node'),
        status: { conditions: [{ type: 'Ready', status: store.isNodeDown ? 'Unknown' : 'True' }] },
      },
    ],
    raftclusters: [raftCluster ?? []].flat().map(({ spec: own, health = 'True', status: stored }) => ({
      metadata: metadataOf('main'),
      spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], ...own },
      status: { observedGeneration: 1, conditions: [{ ...condition, status: health }], ...stored },
    })),
  };
  const cluster = { containers, pods: ordinals.map(responder), objects, forbidden: store.forbidden ?? [] };
  const fake = await fakeCluster({ ...cluster, ...(store.isText !== true && { output: 'json' }) });
  const get = async () => ({ metadata: metadataOf('pvc') });
  return { ...fake, session: { ...fake.session, api: Object.assign(fake.session.api, { get }) } };
}

export function claim(name: string, spec: object = {}) {
  return { metadata: { name }, spec };
}

export const statefulSet: Targets = { kind: 'StatefulSet', names: ['db'] };
export const raftCluster: Targets = { kind: 'RaftCluster', names: ['main'] };

export async function previewIn(
  { session, written }: { readonly session: Session; readonly written: { readonly out: string } },
  flags: StatusFlags,
  targets = statefulSet,
): Promise<Replacement> {
  const verdict = await status(session, targets, flags);
  const { replacement } = JSON.parse(written.out) as { replacement: Replacement };
  expect(verdict).toBe(replacement.verdict);
  return replacement;
}
