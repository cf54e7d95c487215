import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { persistentVolumeClaims } from '../../kube/resource.ts';
import type { PvcFacts } from '../../membership/model/rejoin.ts';
import { parseTime } from '../../ports/wall-time.ts';

/** Milliseconds for each read. They run in parallel, within the 3 s of the fence. */
const timeout = 800;

/** Reads when these PVCs were created. PVCs are not watched. A failed read is a fact, not an error. */
export async function readPvcs(
  client: Pick<KubeClient, 'get'>,
  namespace: string,
  names: readonly string[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, PvcFacts>> {
  const read = async (name: string): Promise<PvcFacts> => {
    try {
      const { metadata } = await client.get(persistentVolumeClaims, { namespace, name }, { timeout, signal });
      const createdAt = parseTime(metadata.creationTimestamp ?? '');
      if (createdAt === undefined) return 'unreadable';
      return { createdAt, ...(metadata.deletionTimestamp !== undefined && { isDeleting: true }) };
    } catch (error) {
      if (!(error instanceof KubeError)) throw error;
      return error.code === 'notFound' ? 'absent' : 'unreadable';
    }
  };
  return new Map(await Promise.all(names.map(async (name) => [name, await read(name)] as const)));
}
