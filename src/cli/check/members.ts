import { describeReplicaProblems } from '../../api/replica-problems.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import { podName } from '../../membership/model/observation.ts';
import type { Api } from '../kube/api.ts';
import { listPods } from '../kube/snapshot.ts';
import type { StoredCluster } from '../report/from-raft-cluster.ts';
import { grouped } from '../report/members.ts';
import { describePodFailure, podFailure } from '../report/pod-failure.ts';
import { conditionOf } from '../report/report.ts';
import { unlessForbidden } from './result.ts';
import type { CheckResult } from './result.ts';

/** Fails for members of desired pods that are not live, or whose streams are unhealthy. The Ready condition stays True while quorum holds. */
export async function checkMembers(
  api: Api,
  namespace: string,
  { generation, spec, status }: StoredCluster,
): Promise<readonly CheckResult[]> {
  // Otherwise the line of the RaftCluster itself reports the fault.
  if (spec.suspend || status.observedGeneration !== generation || conditionOf(status, 'Ready')?.status !== 'True')
    return [];
  const isManaged = (set: string | undefined) => spec.members.some(({ statefulSet }) => statefulSet === set);
  const rows = (status.members ?? []).filter(
    ({ live, verdict, statefulSet }) => !live && verdict === 'Keep' && isManaged(statefulSet),
  );
  const check = 'members';
  const streams = describeReplicaProblems(status.members ?? []);
  const unhealthy: readonly CheckResult[] =
    streams === undefined ? [] : [{ check, verdict: 'findings', message: streams }];
  if (rows.length === 0) return unhealthy;
  return unlessForbidden(check, async () => {
    const pods = await listPods(api, namespace);
    const causes = rows.map(({ id, name = id, statefulSet = '', ordinal = -1, message }) => {
      const failure = podFailure(pods.get(podName(statefulSet, ordinal)), settingsOf(namespace, spec));
      return [name, `Not live. ${failure ? describePodFailure(failure, message) : message}`] as const;
    });
    return [...grouped(causes).map((message) => ({ check, verdict: 'findings', message }) as const), ...unhealthy];
  });
}
