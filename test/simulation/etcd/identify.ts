import type { StartedPod } from '../kubernetes/workload.ts';
import type { Configuration } from '../store/raft/configuration.ts';
import type { Disk } from '../store/raft/disk.ts';
import type { Runtime } from '../store/runtime.ts';
import { addressOf } from './address.ts';
import type { EtcdCluster } from './etcd-cluster.ts';
import type { EtcdNode } from './etcd-node.ts';

interface Newcomer {
  readonly runtime: Runtime;
  readonly disk: Disk;
  /** Starts etcd, once the disk has a member ID. */
  readonly begin: () => void;
  readonly exit: () => void;
}

/** Milliseconds between attempts of the start script. */
const retry = 1_000;

/**
 * Decides, as `config/samples/etcd.yaml` does, whether a pod without data is a listed member, a founder or a new
 * member.
 */
export function identify(cluster: EtcdCluster, pod: StartedPod, newcomer: Newcomer): void {
  const { runtime, disk, begin, exit } = newcomer;
  const address = addressOf(pod.name, pod.host);
  const peer = [...cluster.nodes.values()].find((node) => node.canServe && !node.isStray);
  const listed = peer?.raft.configurations.latest.find((server) => server.address === address);
  // The pod has lost its data, so its old member must be removed before it can rejoin.
  if (listed !== undefined && peer?.started.has(listed.id)) {
    if (!cluster.settings.startsAsExisting) return exit();
    disk.member = listed.id;
    return begin();
  }
  const own = foundersOf(cluster).find((server) => server.address === address);
  if (own !== undefined && (peer === undefined || listed?.id === own.id)) {
    disk.initialize(cluster.founding);
    disk.appliedIndex = 1;
    disk.member = own.id;
    return begin();
  }
  if (listed !== undefined) {
    disk.member = listed.id;
    return begin();
  }
  // No operator adds a member for a pod of another Kubernetes cluster, so a user does.
  if (peer !== undefined && (cluster.settings.joins !== 'announced' || pod.host !== undefined))
    announce(cluster, peer, pod);
  runtime.after(retry, () => identify(cluster, pod, newcomer));
}

function foundersOf({ settings, founding: { payload } }: EtcdCluster): Configuration {
  return settings.founders.length > 0 && payload.kind === 'configuration' ? payload.configuration : [];
}

function announce(cluster: EtcdCluster, peer: EtcdNode, { name, host }: StartedPod): void {
  const { leader } = peer;
  if (leader === undefined || !leader.raft.isLeader || !leader.mayAdd) return;
  const kind = cluster.settings.joins === 'voting' ? 'addVoter' : 'addNonvoter';
  leader.raft.change({ kind, id: cluster.ids.next(name), address: addressOf(name, host) }, () => {});
}
