import { etcdCluster } from '../../testbed/etcd-cluster.ts';
import type { Pod } from '../../testbed/node-agent/pod.ts';
import { bind } from '../../testbed/node-agent/scheduler.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { etcdVersion } from '../harness/run/etcd-version.ts';
import type { User } from './user.ts';

const waitOptions = { timeout: 90_000, interval: 250 };

/** Starts etcd with one pod for each entry of `nodes`, and binds the pod to that node as a scheduler would. */
export async function placeEtcd(user: User, name: string, nodes: readonly string[]): Promise<void> {
  const { namespace } = user;
  const { kube } = user.site.bed;
  const manifests = etcdCluster({ namespace, name, replicas: nodes.length, version: etcdVersion });
  // No node has this name, so that no node agent binds the pods.
  const nodeSelector = { 'kubernetes.io/hostname': 'none' };
  Object.assign((manifests[1]?.['spec'] as { template: { spec: object } } | undefined)?.template.spec ?? {}, {
    nodeSelector,
  });
  await user.apply(manifests);
  for (const [ordinal, node] of nodes.entries()) {
    const ref = { apiVersion: 'v1', kind: 'Pod', namespace, name: `${name}-${ordinal}` };
    const pod = await waitUntil(`pod ${ref.name}`, waitOptions, async () => kube.find<Pod>(ref));
    await bind(kube, pod, node, AbortSignal.timeout(waitOptions.timeout));
  }
  await user.ready(name, nodes.length);
}
