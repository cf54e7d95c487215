import type { RaftClusterObject } from '../../controller/cache/resource.ts';
import { deletingPvcsWarning } from '../../membership/views/volumes.ts';
import { listAt, textAt } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';
import { listPods } from '../kube/snapshot.ts';
import { pvcsInUse } from '../diagnosis/deleting-pvcs.ts';
import { unlessForbidden } from './result.ts';
import type { CheckResult } from './result.ts';

/** Fails if a pod of the RaftCluster uses one of the `deleting` PVCs. */
export async function checkPvcs(
  api: Api,
  raftCluster: RaftClusterObject,
  deleting: ReadonlySet<string>,
): Promise<readonly CheckResult[]> {
  if (deleting.size === 0) return [];
  const { name, namespace = '' } = raftCluster.metadata;
  const check = `RaftCluster ${namespace}/${name}, PVCs`;
  const sets = listAt(raftCluster, 'spec', 'members').flatMap((member) => textAt(member, 'statefulSet') ?? []);
  return unlessForbidden(check, async () => {
    const names = pvcsInUse(deleting, sets, await listPods(api, namespace));
    return names.length === 0 ? [] : { check, verdict: 'findings', message: deletingPvcsWarning(names) };
  });
}
