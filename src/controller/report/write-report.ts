import { isDeepStrictEqual } from 'node:util';

import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { isSameRequest } from '../../api/request.ts';
import type { CallOptions, KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { projectCluster } from '../observe/projections.ts';
import { raftClusters } from '../resource.ts';
import { StartOver } from '../start-over.ts';
import type { ReportableCluster, StatusStore } from './status-store.ts';

/** Milliseconds for the write of a status that no request waits for. */
export const reportTimeout = 5000;
/** How often one report is written once more: whoever annotates an object more often than that has the next pass. */
const mostTries = 5;

interface Ports {
  readonly client: Pick<KubeClient, 'get'>;
  readonly statuses: Pick<StatusStore, 'write'>;
}

/**
 * Writes what a pass found; again if nothing but labels and annotations changed since it began. Tools rewrite those every
 * few seconds, and a pass that waits for a pod that hangs would not get its report written for long. Throws
 * `StartOver` after the write if such an annotation asks for a reconcile.
 */
export async function writeReport(
  { client, statuses }: Ports,
  cluster: ReportableCluster,
  status: RaftClusterStatus,
  options: CallOptions,
): Promise<void> {
  const { namespace, name } = cluster;
  let onto = cluster;
  for (let tries = 1; ; tries++) {
    try {
      await statuses.write(onto, status, options);
      break;
    } catch (error) {
      if (!(error instanceof KubeError) || error.code !== 'conflict' || tries === mostTries) throw error;
      const now = projectCluster(await client.get(raftClusters, { namespace, name }, options));
      if (!isSameButForLabels(cluster, now)) throw error;
      onto = { ...now, status: cluster.status };
    }
  }
  // The cache now has the written object, so the watch event of that change will be dropped as old.
  if (!isSameRequest(cluster.metadata.annotations, onto.metadata.annotations))
    throw new StartOver(`the annotations of RaftCluster ${namespace}/${name} have changed since it was read`);
}

function isSameButForLabels(before: ReportableCluster, now: ReturnType<typeof projectCluster>): boolean {
  return (
    before.uid === now.uid &&
    before.metadata.generation === now.metadata.generation &&
    before.metadata.deletionTimestamp === now.metadata.deletionTimestamp &&
    isDeepStrictEqual(before.status, now.status)
  );
}
