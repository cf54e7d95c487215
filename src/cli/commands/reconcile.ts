import { requestAnnotation } from '../../api/annotations.ts';
import { requestedAt } from '../../controller/cache/annotation-keys.ts';
import { sh } from '../../api/shell.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import { changeEach, conditionResult, isReconciled, isSuspended } from '../change/raft-clusters.ts';
import type { Change, Selected, WaitFlags } from '../change/raft-clusters.ts';
import { CommandError } from '../io/outcome.ts';
import type { Verdict } from '../io/outcome.ts';
import { textAt } from '../kube/api.ts';
import type { Session } from '../kube/session.ts';

export async function reconcile(session: Session, clusters: readonly Selected[], flags: WaitFlags): Promise<Verdict> {
  const request: Change = async ({ key, object }) => {
    const resume = sh`kubectl raft resume ${key.name} -n ${key.namespace}`;
    if (isSuspended(object)) throw new CommandError(`The RaftCluster is suspended. Run \`${resume}\`.`);
    const annotations = { [requestAnnotation]: formatMilliTime(session.clock.now().wall) };
    await session.api.patch(raftClusters, key, { metadata: { annotations } });
    return (current) => {
      // A later request by another client replaces this one.
      const latest = requestedAt(current.metadata.annotations);
      const isHandled = latest !== undefined && textAt(current, 'status', 'lastHandledReconcileAt') === latest;
      return isHandled && isReconciled(current) ? conditionResult(current, 'Ready', 'Reconciled.') : undefined;
    };
  };
  return changeEach(session, clusters, request, flags);
}
