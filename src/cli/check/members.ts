import { isDeepStrictEqual } from 'node:util';

import { wholeMessage } from '../../api/advice/finding.ts';
import { text } from '../../api/advice/text.ts';
import { describeReplicaProblems } from '../../api/replica-problems.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import { podName } from '../../membership/model/observation.ts';
import type { Api } from '../kube/api.ts';
import { listPods } from '../kube/snapshot.ts';
import type { StoredCluster } from '../diagnosis/stored-cluster.ts';
import { found, merged, noteOf } from '../diagnosis/findings.ts';
import { describePodFailure, podFailure } from '../diagnosis/pod-failure.ts';
import { conditionOf } from '../diagnosis/report.ts';
import { findAmong, memberFinding, quoted, storedFindings } from '../diagnosis/stored-findings.ts';
import { unlessForbidden } from './result.ts';
import type { CheckResult } from './result.ts';

/** Fails for members of desired pods that are not live, or whose streams are unhealthy. The Ready condition stays True while quorum holds. */
export async function checkMembers(
  api: Api,
  namespace: string,
  cluster: StoredCluster,
): Promise<readonly CheckResult[]> {
  const { generation, spec, status } = cluster;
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
    const stored = storedFindings({ ...cluster, namespace });
    const failures = rows.map(({ statefulSet = '', ordinal = -1 }) =>
      podFailure(pods.get(podName(statefulSet, ordinal)), settingsOf(namespace, spec)),
    );
    const causes = rows.map((row, index) => {
      const { id, name = id, reason, message } = row;
      // Pods that fail alike share a line, with the command for the first.
      const failure =
        failures[index] && failures.find((each) => isDeepStrictEqual(each?.cause, failures[index]?.cause));
      const cause = failure
        ? describePodFailure(failure, memberFinding(stored, row, true))
        : wholeMessage(findAmong(stored, 'Member', name) ?? quoted('Member', reason, message));
      return [name, found('Member', 'MemberNotLive', text`Not live. ${cause}`)] as const;
    });
    const failed = merged(causes).map((each) => ({ check, verdict: 'findings', message: noteOf(each) }) as const);
    return [...failed, ...unhealthy];
  });
}
