import { waitUntil } from '../../../testbed/wait-until.ts';
import type { SceneBed } from '../scene-bed.ts';

/**
 * Resolves when RaftClusters can be created. `kubectl wait` is not enough: it fails on a CRD that has no status yet,
 * and Established is set too early.
 */
export async function raftClustersServed(bed: Pick<SceneBed, 'kubectl'>): Promise<void> {
  await waitUntil('RaftClusters to be served', { timeout: 30_000 }, async () => {
    const { code, stderr } = await bed.kubectl(['get', 'raftclusters.raftcluster.dev', '--all-namespaces']);
    if (code !== 0) throw new Error(stderr);
    return true;
  });
}
