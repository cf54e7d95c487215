import { budgetNameOf, bypassKey, disruptionGuardKey, liftedValue } from '../../../../src/api/disruption-guard.ts';
import { identityOf, isStopped, outdatedPods } from '../../kubernetes/sets/pod-of-set.ts';
import { flawOf } from '../../kubernetes/workload.ts';
import { cluster, namespace, type World } from '../../world/world.ts';

// The effects of the plugin's commands on Kubernetes.

/** `kubectl raft guard bypass`, as the annotation alone: the operator has to wake the controller. */
export function bypass(world: World): void {
  for (const { statefulSet } of world.status.disruptionGuard?.rollouts ?? [])
    world.kubernetes.users.annotateSet(world.set(statefulSet), bypassKey, String(world.now));
}

/** `kubectl raft restart --outdated` without a quorum: it replaces the stopped or crash-looping pods whose data survives. */
export function restartOutdated(world: World, set: string): void {
  const { objects, users, volumes } = world.kubernetes;
  const pods = outdatedPods(objects)
    .flatMap((name) => objects.get('pods', namespace, name) ?? [])
    .filter((pod) => identityOf(pod)?.set === set && volumes.mountOf(pod)?.doom === undefined)
    .filter((pod) => isStopped(pod) || flawOf(pod.metadata) === 'crash');
  for (const { metadata } of pods) users.deletePod(world.pod(metadata.name));
}

/** `kubectl raft guard lift` */
export function lift({ kubernetes: { users, objects } }: World): void {
  const budget = { namespace, name: budgetNameOf(cluster.name) };
  users.annotateCluster(cluster, liftedValue, 'user', disruptionGuardKey);
  if (objects.get('poddisruptionbudgets', namespace, budget.name))
    objects.delete('poddisruptionbudgets', budget, 'user');
}
