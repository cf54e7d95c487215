import type { RaftClusterSpec } from '../../../src/api/raftcluster.ts';
import { arcCluster, tokenSecret } from '../../testbed/arc-cluster.ts';
import { ArcNode } from '../../testbed/arc-node.ts';
import { ETCD_PORTS, etcdCluster } from '../../testbed/etcd-cluster.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import type { Manifest } from '../../testbed/kube-object.ts';

export interface StoreNode {
  /** The names of their pods. */
  voters(): Promise<readonly string[]>;
  setFaults(faults: { readonly delete?: 'hang'; readonly count?: number }): Promise<unknown>;
}

/** What differs between the stores of an installation test. The StatefulSet is always named `arc`. */
export interface StoreKind {
  readonly type: RaftClusterSpec['store']['type'];
  /** The part of `spec.admin` that reaches the store. */
  readonly admin: object;
  manifests(namespace: string, replicas: number): readonly Manifest[];
  nodeAt(address: string): StoreNode;
  /** Sends one node a removal request, as the operator would. Resolves with whether it succeeded. */
  remove(address: string, id: string): Promise<boolean>;
}

const secret = 'arc-bootstrap-token';
const token = 'a-token-of-at-least-thirty-two-characters';

export const arcKind: StoreKind = {
  type: 'Arc',
  admin: { tokenSecretRef: { name: secret, key: 'bootstrap-token' } },
  manifests: (namespace, replicas) => [
    tokenSecret(namespace, secret, token),
    ...arcCluster({ namespace, name: 'arc', replicas, tokenSecret: secret }),
  ],
  nodeAt: (address) => new ArcNode(address, { token }),
  remove: async (address, id) => (await new ArcNode(address, { token }).remove(id)).status === 200,
};

export const etcdKind: StoreKind = {
  type: 'Etcd',
  // The proxy on this port logs the requests, and injects faults.
  admin: { port: ETCD_PORTS.front },
  manifests: (namespace, replicas) => etcdCluster({ namespace, name: 'arc', replicas }),
  nodeAt: (address) => new EtcdNode(address),
  remove: (address, id) =>
    new EtcdNode(address).call('/v3/cluster/member/remove', { ID: BigInt(`0x${id}`).toString() }).then(
      () => true,
      () => false,
    ),
};
