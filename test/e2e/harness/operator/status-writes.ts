import type { RaftClusterStatus } from '../../../../src/api/raftcluster.ts';
import type { Write } from './api-proxy.ts';

/** The RaftCluster status in a write. Undefined for any other write. */
export function statusIn({ path, body }: Write): RaftClusterStatus | undefined {
  if (!path.includes('/raftclusters/')) return undefined;
  return (body as { readonly status?: RaftClusterStatus }).status;
}

/** The in-flight removal in a status write. */
export function removalIn(write: Write): RaftClusterStatus['removal'] {
  return statusIn(write)?.removal;
}
