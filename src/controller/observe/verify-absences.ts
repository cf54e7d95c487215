import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { pods, statefulSets } from '../../kube/resource.ts';
import type { Facts } from '../../membership/model/observation.ts';
import type { Memory } from '../../membership/state/memory.ts';
import { StaleReadError } from '../cache/changes.ts';
import type { MemoryStore } from '../cache/memory-store.ts';
import type { CachedState } from './observer.ts';

/** Milliseconds for one read. */
const timeout = 1500;

interface Options {
  readonly client: Pick<KubeClient, 'get'>;
  readonly memories: Pick<MemoryStore, 'get' | 'update'>;
}

/**
 * Reads the absent pods and their StatefulSets uncached, if a member has been found to outlive its pod since `before`.
 * That finding is permanent, and a stalled watch may hide that the pod was back. Throws `KubeError` or `StaleReadError`
 * after withdrawing the finding, which a later reconcile makes again if it is true.
 */
export async function verifyAbsences(
  { client, memories }: Options,
  { cluster, observation }: CachedState,
  before: Pick<Memory, 'outlivedPods'>,
  signal: AbortSignal,
): Promise<void> {
  const memory = memories.get(cluster);
  if (!memory?.outlivedPods || memory.outlivedPods.isSubsetOf(before.outlivedPods ?? new Set())) return;
  try {
    const absences = [...memory.absenceTimers.values()];
    const cached = { namespace: cluster.namespace, sets: observation.sets };
    await Promise.all(absences.map(async ({ set, pod }) => expectAbsent(client, cached, set, pod, signal)));
  } catch (error) {
    memories.update(cluster, { outlivedPods: before.outlivedPods });
    throw error;
  }
}

async function expectAbsent(
  client: Options['client'],
  { namespace, sets }: { readonly namespace: string } & Pick<Facts, 'sets'>,
  set: string | undefined,
  pod: string | undefined,
  signal: AbortSignal,
): Promise<void> {
  const known = set === undefined ? undefined : sets.get(set);
  if (typeof known !== 'object' || pod === undefined) return;
  const [read, found] = await Promise.all([
    client.get(statefulSets, { namespace, name: known.name }, { timeout, signal }).catch(ignoreNotFound),
    client.get(pods, { namespace, name: pod }, { timeout, signal }).catch(ignoreNotFound),
  ]);
  if (found || read?.metadata.uid !== known.uid || read.metadata.generation !== known.generation)
    throw new StaleReadError(`Pod ${namespace}/${pod} may have been back, and the cache has not caught up yet`);
}

function ignoreNotFound(error: unknown): undefined {
  if (error instanceof KubeError && error.code === 'notFound') return undefined;
  throw error;
}
