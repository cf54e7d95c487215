import { identityOf, revisionLabel, revisionOf } from '../../kubernetes/sets/pod-of-set.ts';
import type { PodObject, SetObject } from '../../kubernetes/storage/objects-of.ts';
import { flawOf } from '../../kubernetes/workload.ts';
import { hasVote, quorumOf } from '../../store/raft/configuration.ts';
import { namespace, type World } from '../../world/world.ts';
import { lastCopyOn } from './copies.ts';

/** For each invariant, the harm that stopping a pod would do now. */
export const harms = {
  D4: lastCopyOn,
  D5: brokenByTemplate,
  D6: withoutQuorum,
} as const satisfies Record<string, (world: World, pod: PodObject) => string | undefined>;

/**
 * A voter that works, or would work again by itself, returns with a template that breaks it. The first pod of a rollout has to
 * try the template.
 */
function brokenByTemplate(world: World, pod: PodObject): string | undefined {
  const set = world.kubernetes.objects.get('statefulsets', namespace, identityOf(pod)?.set ?? '');
  const flaw = set && flawOf(set.spec.template.metadata);
  // A pod with data ignores the bootstrap settings of a twin.
  if (!set || flaw === undefined || flaw === 'twin' || !isSoundVoter(world, pod)) return undefined;
  const failed = podsWithTemplate(world, set).find((other) => other !== pod);
  return failed && `it returns with the template (${flaw}) that has failed on ${failed.metadata.name}`;
}

/** During an outage, only a user may do more than Kubernetes. No other cluster stands in for the real one. */
function withoutQuorum(world: World, pod: PodObject): string | undefined {
  return hasQuorumWithout(world, pod) ? undefined : 'the store has no quorum without it';
}

/** Neither its template nor its data keeps it from working. */
function isSoundVoter({ store, kubernetes }: World, pod: PodObject): boolean {
  const mount = kubernetes.volumes.mountOf(pod);
  if (!mount || (flawOf(pod.metadata) ?? 'twin') !== 'twin') return false;
  const { lineage, member = pod.metadata.name } = store.disk(mount.storage);
  return lineage === store.ledger.real?.lineage && hasVote(store.committed, member);
}

function podsWithTemplate({ kubernetes }: World, set: SetObject): readonly PodObject[] {
  const revision = revisionOf(set);
  return kubernetes.objects
    .list('pods', namespace)
    .filter(({ metadata, status }) => metadata.labels?.[revisionLabel] === revision && status.phase === 'Running');
}

export function hasQuorumWithout({ store }: World, { metadata: { name } }: PodObject): boolean {
  const others = store.runningVoters.filter((id) => store.podOf(id) !== name);
  return others.length >= quorumOf(store.committed);
}
