import { RunFolder } from '../../testbed/run-folder.ts';
import { buildPrograms } from '../build/programs.ts';
import type { Cluster } from '../cluster.ts';
import { imageArchive } from '../image/archive.ts';
import { withBusybox } from '../image/busybox.ts';
import { startCluster } from '../start.ts';
import { APPLETS, IMAGE } from './containers.ts';
import type { Stage } from './record.ts';

/** A cluster whose kubelets back off as they do by default. The second one also enforces storage limits. */
export async function startRecordingCluster(log: (line: string) => void): Promise<Cluster> {
  const scratch = new RunFolder('raftcluster-recorder-');
  try {
    const root = scratch.folder('busybox');
    withBusybox(root, (await buildPrograms(log)).busybox, APPLETS);
    const cluster = await startCluster({ log, images: [imageArchive(root, IMAGE, { Env: ['PATH=/bin'] })] });
    const [first, second] = cluster.nodes;
    await first?.reconfigure({ crashLoopBackOff: {} });
    await second?.reconfigure({ localStorageCapacityIsolation: true, volumeStatsAggPeriod: '5s' });
    return cluster;
  } finally {
    scratch.remove();
  }
}

export async function stageOn(cluster: Cluster, signal: AbortSignal): Promise<Stage> {
  return {
    kube: cluster.kube,
    namespace: await cluster.namespace('recorded'),
    signal,
    nodeOf: ({ isOnSecondNode }) => (isOnSecondNode ? 'node-2' : 'node-1'),
    loseNode: async () => cluster.nodes[1]?.stopKubelet(),
  };
}
