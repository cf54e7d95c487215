import { isTerminating, identityOf } from '../kubernetes/sets/pod-of-set.ts';
import type { PodObject } from '../kubernetes/storage/objects-of.ts';
import { namespace, type World } from '../world/world.ts';

/** The voters that a quorum can rely on, in truth: they run, can store entries, and their pods are to stay. */
export function availableVoters(world: World): readonly string[] {
  const { store, kubernetes } = world;
  return store.runningVoters.filter((id) => {
    const [node, pod] = [store.node(id), kubernetes.objects.get('pods', namespace, store.podOf(id))];
    const isWorking = node !== undefined && !node.isStopping && !node.raft.isStuck;
    return isWorking && pod !== undefined && !isTerminating(pod) && isDesired(world, pod);
  });
}

export function isDesired({ kubernetes }: World, pod: PodObject): boolean {
  const { set = '', ordinal = -1 } = identityOf(pod) ?? {};
  const { replicas = 0, ordinals: { start } = { start: 0 } } =
    kubernetes.objects.get('statefulsets', namespace, set)?.spec ?? {};
  return ordinal >= start && ordinal < start + replicas;
}
