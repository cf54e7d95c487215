import type { Command } from '../../../api/advice/command.ts';
import type { Context } from '../../state/context.ts';

/**
 * The command that brings a StatefulSet to `replicas`, through `spec.replicas` where that applies. If the spec has that
 * value already, another client has scaled the StatefulSet, and only a requested reconcile makes the operator scale it back.
 */
export function scaleTo(
  statefulSet: string,
  replicas: number,
  { facts, settings: { size, namespace } }: Pick<Context, 'facts' | 'settings'>,
): Command<'ScaleStatefulSet' | 'Reconcile' | 'ScaleRaftCluster'> {
  const raftCluster = facts.cluster.name;
  if (size?.set !== statefulSet) return { kind: 'ScaleStatefulSet', namespace, statefulSet, replicas };
  if (size.replicas === replicas) return { kind: 'Reconcile', namespace, raftCluster };
  return { kind: 'ScaleRaftCluster', namespace, raftCluster, replicas };
}
