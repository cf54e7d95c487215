import { setTimeout as sleep } from 'node:timers/promises';
import type { KubeClient } from '../kube-client.ts';
import { keyOf, type Pod, podRef } from './pod.ts';
import { isGone } from './status-writer.ts';

const RETRY = 250;
const HOSTNAME = 'kubernetes.io/hostname';
const UNSCHEDULABLE = {
  type: 'PodScheduled',
  status: 'False',
  reason: 'Unschedulable',
  message:
    '0/1 nodes are available: 1 Insufficient memory. preemption: 0/1 nodes are available: 1 No preemption victims found for incoming pod.',
};

/** Whether an unbound pod belongs on this node: the node that it selects by host name, or else the default node. */
export function wants(pod: Pod, node: string, isDefault: boolean): boolean {
  if (pod.spec.nodeName !== undefined || pod.metadata.deletionTimestamp !== undefined) return false;
  const selected = pod.spec.nodeSelector?.[HOSTNAME];
  return selected === undefined ? isDefault : selected === node;
}

/** Binds a pod to a node once it is schedulable and its PVCs are usable, trying until it is bound or gone. */
export async function bind(
  kube: KubeClient,
  pod: Pod,
  node: string,
  signal: AbortSignal,
  isUnschedulable = () => false,
): Promise<void> {
  const metadata = {
    name: pod.metadata.name,
    namespace: pod.metadata.namespace ?? 'default',
    uid: pod.metadata.uid ?? '',
  };
  const target = { apiVersion: 'v1', kind: 'Node', name: node };
  const path = await kube.resources.path(podRef(pod), 'binding');
  let isReported = false;
  while (!signal.aborted) {
    try {
      if (isUnschedulable()) {
        const report = { metadata: { uid: metadata.uid }, status: { conditions: [UNSCHEDULABLE] } };
        if (!isReported) await kube.patch(podRef(pod), report, 'strategic-merge', 'status');
        isReported = true;
      } else if (await hasUsableClaims(kube, pod)) {
        await kube.connection.send('POST', path, { body: { apiVersion: 'v1', kind: 'Binding', metadata, target } });
        return;
      }
      if ((await kube.get(podRef(pod))).metadata.uid !== metadata.uid) return;
    } catch (error) {
      if (isGone(error)) return;
    }
    await sleep(RETRY, undefined, { signal }).catch(() => undefined);
  }
  throw new Error(`${keyOf(pod)} could not be bound`);
}

/** kube-scheduler refuses a pod whose PVC is missing or Terminating. Once bound, the pod would keep that PVC for ever. */
async function hasUsableClaims(kube: KubeClient, { metadata, spec }: Pod): Promise<boolean> {
  const claims = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace: metadata.namespace ?? 'default' };
  const names = (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);
  const found = await Promise.all(names.map((name) => kube.find({ ...claims, name })));
  return found.every((claim) => claim !== undefined && claim.metadata.deletionTimestamp === undefined);
}
