import type { StartedPod } from '../kubernetes/workload.ts';

/** A node's identity and addresses, derived from its pod. */
export interface Identity {
  readonly id: string;
  readonly role: string;
  readonly ip: string;
  /** The stable host name. The IP can change. */
  readonly host: string;
  /** Bootstraps a single-node cluster if its disk is empty. */
  readonly bootstraps: boolean;
  /** If false, the node is standalone and always responds with `enabled:false`. */
  readonly isClustered: boolean;
}

/** As in the Helm chart, the ID is the pod name and writer 0 bootstraps (arc-admin-api §3, §5). */
export function identityOf(pod: StartedPod): Identity {
  const role = pod.labels['app.kubernetes.io/component'] ?? 'writer';
  return {
    id: pod.name,
    role,
    ip: pod.ip,
    host: pod.host ?? hostOf(pod.name, pod.namespace),
    bootstraps: role === 'writer' && pod.ordinal === 0,
    isClustered: true,
  };
}

/** `arc-writer-0.arc-writer-headless.arc.svc.cluster.local` */
export function hostOf(pod: string, namespace: string): string {
  return `${pod}.${pod.slice(0, pod.lastIndexOf('-'))}-headless.${namespace}.svc.cluster.local`;
}

export function raftAddressOf({ host }: Identity): string {
  return `${host}:9200`;
}

export function coordinatorAddressOf({ host }: Identity): string {
  return `${host}:9100`;
}
