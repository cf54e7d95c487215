import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { requestAnnotation } from '../../api/annotations.ts';
import { requestedAt } from '../../controller/cache/annotation-keys.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import { changeEach, conditionResult, isReconciled, isSuspended } from '../change/raft-clusters.ts';
import type { Change, SelectedRaftCluster, WaitFlags } from '../change/raft-clusters.ts';
import { CommandError } from '../io/outcome.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import { textAt } from '../kube/api.ts';
import type { Session } from '../kube/session.ts';

export async function reconcile(
  session: Session,
  clusters: readonly SelectedRaftCluster[],
  flags: WaitFlags,
): Promise<CommandOutcome> {
  const request: Change = async ({ key, object }) => {
    const resume = step({ kind: 'Resume', namespace: key.namespace, raftCluster: key.name }, { lead: 'Run' });
    if (isSuspended(object)) throw new CommandError(text`The RaftCluster is suspended. ${resume}`);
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
