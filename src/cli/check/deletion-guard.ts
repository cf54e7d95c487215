import { sentences, text } from '../../api/advice/text.ts';
import { counted } from '../../api/text.ts';
import type { Api } from '../kube/api.ts';
import type { StoredCluster } from '../diagnosis/stored-cluster.ts';
import type { DeletionGuard } from '../diagnosis/report.ts';
import { cachedReads } from '../kube/cached-reads.ts';
import { checkDeletionGuards } from './guards.ts';

/** The verdict of `check` on `spec.deletionGuard`, as `status` shows it. The operator reads no policy, so no condition has it. */
export async function deletionGuardOf(api: Api, namespace: string, cluster: StoredCluster): Promise<DeletionGuard> {
  const result = await checkDeletionGuards({ ...cluster, api: cachedReads(api), namespace, operator: undefined });
  if (!result) return { state: 'off' };
  const { verdict, isGuarded, message, fix } = result;
  if (verdict === 'findings') return { state: 'inactive', message: sentences(message, fix) };
  if (verdict === 'unknown') return { state: 'unverified', message: text`Lists ${listedIn(cluster)}. ${message}` };
  return { state: 'active', message: sentences(`Protects ${listedIn(cluster)}.`, isGuarded !== true && message) };
}

function listedIn({ spec, status }: StoredCluster): string {
  const { volumes = false, pods = false, raftCluster = false } = spec.deletionGuard ?? {};
  const { persistentVolumeClaims: pvcNames = [], pods: podNames = [] } = status.deletionGuard ?? {};
  const pvcCount = counted(volumes ? pvcNames.length : 0, 'PVC');
  const podCount = counted(pods ? podNames.length : 0, 'pod');
  return `${raftCluster ? 'the RaftCluster, ' : ''}${pvcCount} and ${podCount}`;
}
