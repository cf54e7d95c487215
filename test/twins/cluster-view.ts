import type { StoredFinding } from '../../src/api/status-findings.ts';
import type { KubeClient } from '../testbed/kube-client.ts';
import type { KubeObject } from '../testbed/kube-object.ts';
import { watch } from '../testbed/kube-watch.ts';
import type { StatefulSet } from './stateful-set.ts';

export interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
}

interface ContainerStatus {
  readonly restartCount: number;
  readonly state?: { readonly waiting?: object };
  readonly lastState?: { readonly terminated?: { readonly startedAt: string } };
}

export interface Pod extends KubeObject {
  readonly spec?: { readonly containers: readonly { readonly image: string }[] };
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly containerStatuses?: readonly ContainerStatus[];
  };
}

interface RaftCluster extends KubeObject {
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly members?: readonly { readonly message?: string }[];
    readonly disruptionGuard?: { readonly rollouts?: readonly { readonly bypassRisk?: string }[] };
    readonly findings?: readonly StoredFinding[];
    readonly absentees?: readonly { readonly message?: string }[];
  };
}

/** The objects of a namespace, sorted by name. */
type Lister<T> = (namespace: string) => readonly T[];

export interface ClusterView {
  readonly pods: Lister<Pod>;
  readonly sets: Lister<StatefulSet>;
  readonly raftClusters: Lister<RaftCluster>;
}

/** Three watches serve all twins. */
export function watchCluster(kube: KubeClient, signal: AbortSignal): ClusterView {
  function cached<T extends KubeObject>(apiVersion: string, kind: string): Lister<T> {
    const objects = new Map<string | undefined, T>();
    const handlers = {
      changed: (object: T) => void objects.set(object.metadata.uid, object),
      gone: (object: T) => void objects.delete(object.metadata.uid),
    };
    void watch(kube, { apiVersion, kind }, handlers, signal);
    return (namespace) =>
      [...objects.values()]
        .filter(({ metadata }) => metadata.namespace === namespace)
        .toSorted((a, b) => a.metadata.name.localeCompare(b.metadata.name));
  }
  return {
    pods: cached('v1', 'Pod'),
    sets: cached('apps/v1', 'StatefulSet'),
    raftClusters: cached('raftcluster.dev/v1alpha1', 'RaftCluster'),
  };
}

export function isReady({ metadata, status }: Pod): boolean {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return ready?.status === 'True' && metadata.deletionTimestamp === undefined;
}
