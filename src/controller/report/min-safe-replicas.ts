import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { provisionalStatus } from '../../membership/status/provisional.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Caches } from '../cache/caches.ts';
import { isReadable } from '../cache/projections.ts';
import type { Observer } from '../observe/observer.ts';
import { reportTimeout } from './status-store.ts';
import type { StatusStore } from './status-store.ts';

interface Ports {
  readonly caches: Pick<Caches, 'cluster'>;
  readonly isLeading: () => boolean;
  readonly observer: Pick<Observer, 'withoutPoll'>;
  readonly statuses: Pick<StatusStore, 'amend'>;
  readonly clock: Clock;
}

export interface RaiseOptions {
  readonly signal: AbortSignal;
  /** A reconcile is about to poll the members, so only a change of `minSafeReplicas` is worth an earlier write. */
  readonly isReconcileImminent: boolean;
}

/**
 * Raises the published `minSafeReplicas` from Kubernetes state alone, even while a reconcile is running. `suspectPods`
 * are pods whose voter may be gone and has not been queried yet. Returns false if a part of the update was left to a
 * reconcile. Throws `KubeError`, with code `conflict` if the status was just written.
 */
export async function raiseMinSafeReplicas(
  { caches, isLeading, observer, statuses, clock }: Ports,
  key: string,
  suspectPods: ReadonlySet<string>,
  { signal, isReconcileImminent }: RaiseOptions,
): Promise<boolean> {
  const [namespace = '', name = ''] = key.split('/');
  const cluster = caches.cluster(namespace, name);
  if (!cluster || !isReadable(cluster) || cluster.spec.suspend || !isLeading()) return true;
  const facts = observer.withoutPoll(cluster);
  const { settings, deleting } = facts.cluster;
  if ('invalid' in settings || deleting) return true;
  const status = provisionalStatus(facts, settings, suspectPods, clock.now());
  if (!status) return true;
  if (isReconcileImminent && isSafe(cluster.status, status)) return false;
  await statuses.amend(cluster, status, { timeout: reportTimeout, signal });
  return true;
}

/** Whether no published `minSafeReplicas` is too low, and the published PVC retention policies are current. */
function isSafe(
  { statefulSets: published = [] }: RaftClusterStatus,
  { statefulSets = [] }: RaftClusterStatus,
): boolean {
  return statefulSets.every(
    (row, index) =>
      row.minSafeReplicas === published[index]?.minSafeReplicas &&
      row.scaleDownDeletesPVCs === published[index].scaleDownDeletesPVCs,
  );
}
