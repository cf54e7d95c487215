import type { Message } from '../../api/advice/message.ts';
import { text } from '../../api/advice/text.ts';
import { isGuardLifted } from '../../api/annotations.ts';
import { requestedAt } from '../../controller/cache/annotation-keys.ts';
import { projectCluster } from '../../controller/cache/projections.ts';
import { raftClusters } from '../../controller/cache/resource.ts';
import { readOwnBudget } from '../../controller/observe/own-budget.ts';
import { podDisruptionBudgets } from '../../kube/resource.ts';
import type { CopyDifference } from '../../membership/model/copies.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import type { OperatorFacts } from '../../membership/plan/disruption/restart/request.ts';
import { isResizing } from '../../membership/state/memory.ts';
import { quoteCondition } from '../io/conditions.ts';
import { RefusedError } from '../io/outcome.ts';
import { listAt, textAt } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { readRaftCluster } from '../diagnosis/stored-cluster.ts';
import type { StoredCluster } from '../diagnosis/stored-cluster.ts';
import { conditionOf } from '../diagnosis/report.ts';

export interface ManagingOperator extends OperatorFacts {
  /** Why the RaftCluster is stalled, if it is. */
  readonly stall?: Message;
  /** It has recorded a membership change that may still take effect. */
  readonly isSending?: boolean;
  /** The StatefulSet whose pods it adds as learners. */
  readonly addsMembersOf?: string | undefined;
  /** The copies that it has seen to differ, and not to be equal since. */
  readonly differences?: readonly CopyDifference[] | undefined;
}

/** What the operator does with these StatefulSets. Undefined only if it is verified that no RaftCluster names one. */
export async function readOperator(api: Api, { namespace, sets }: Snapshot): Promise<ManagingOperator | undefined> {
  const objects = (await api.serves(raftClusters)) ? await api.list(raftClusters, { namespace }) : [];
  const [object, rival] = objects.filter((each) =>
    listAt(each, 'spec', 'members').some((member) => sets.has(textAt(member, 'statefulSet') ?? '')),
  );
  if (!object) return undefined;
  const stored = readRaftCluster(object);
  const { name, spec, status } = stored;
  if (rival)
    throw new RefusedError(`RaftClusters ${name} and ${rival.metadata.name} both cover the store. Delete one.`);
  const cluster = projectCluster(object);
  const { size, disruptionGuard, suspend, automatic } = settingsOf(namespace, spec);
  const set = size && sets.get(size.set);
  const isOverruled =
    conditionOf(status, 'Scaled')?.reason === 'ScalingOverruled' &&
    isHandled(stored, requestedAt(cluster.metadata.annotations)) &&
    // At either size the operator takes over again, before its status shows that.
    ![size?.replicas, status.scaling?.replicas].includes(set?.replicas);
  const isScaling =
    size !== undefined && !isOverruled && (set?.replicas !== size.replicas || isResizing(status.scaling));
  const stalled = conditionOf(status, 'Stalled');
  return {
    name,
    budget: await readOwnBudget(cluster, async (key) => api.find(podDisruptionBudgets, key)),
    spareVoters: isGuardLifted(cluster.metadata.annotations) ? 0 : (disruptionGuard?.spareVoters ?? 0),
    isSuspended: suspend,
    isChanging: status.removal !== undefined || (status.pendingRemovals ?? []).length > 0 || (isScaling && !suspend),
    isSending: status.removal !== undefined || status.scaling?.admission !== undefined,
    addsMembersOf: size?.addsMembers === true && automatic && !suspend ? size.set : undefined,
    differences: status.copyCheck?.differences,
    ...(stalled?.status === 'True' && {
      stall: text`RaftCluster ${name} is stalled (${stalled.reason}), and may continue to change members. ${quoteCondition(stalled, { ...stored, namespace })}`,
    }),
  };
}

/** Whether the status reflects the spec and the last requested reconcile. Either makes the operator scale again. */
function isHandled({ generation, status }: StoredCluster, request: string | undefined): boolean {
  return (
    status.observedGeneration === generation && (request === undefined || request === status.lastHandledReconcileAt)
  );
}

/** Whatever else a restart waits for, it cannot continue before the user has dealt with this. */
export function stalledChange({ operator }: { readonly operator: ManagingOperator | undefined }): Message | undefined {
  return operator?.isChanging === true ? operator.stall : undefined;
}
