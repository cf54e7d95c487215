import { isGuardLifted } from '../../api/annotations.ts';
import { membersOfInterest, podsOfInterest, setsOfInterest } from '../../membership/assess/absences.ts';
import type { Reading } from '../../membership/model/evidence.ts';
import { asNamed } from '../../membership/model/identity.ts';
import type { Named } from '../../membership/model/identity.ts';
import { exceededReplicaLimit } from '../../membership/model/replica-limit.ts';
import type { ClusterFacts, Facts, OtherCluster, PodFacts } from '../../membership/model/observation.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import type { Settings } from '../../membership/model/settings.ts';
import { withPodNames } from '../../membership/views/anonymous-members.ts';
import { withoutExternal } from '../../membership/views/external-members.ts';
import { requestedAt } from '../cache/annotation-keys.ts';
import type { Caches } from '../cache/caches.ts';
import type { CachedCluster } from '../cache/projections.ts';

const unpolled = { mayRemove: 'unknown', latencyFactor: 1 } as const;

/** Builds the facts about a RaftCluster from the caches and the responses of a poll. */
export function factsOf(
  caches: Caches,
  cluster: CachedCluster,
  readings: readonly Reading[],
  { mayRemove, latencyFactor }: Required<Pick<Facts, 'mayRemove' | 'latencyFactor'>> = unpolled,
  isSteady: Facts['isSteady'] = false,
): Facts {
  const facts = clusterFacts(caches, cluster);
  const { settings } = facts;
  const { namespace } = cluster;
  if ('invalid' in settings)
    return { cluster: facts, otherClusters: [], sets: new Map(), pods: new Map(), readings, mayRemove };
  const sets: Facts['sets'] = new Map(
    [...setsOfInterest(settings, facts.status)].map((name) => [name, caches.set(namespace, name) ?? 'absent']),
  );
  const named = withoutExternal(withPodNames(readings, facts.status, settings), { sets }, settings);
  return {
    cluster: facts,
    otherClusters: rivalsOf(caches, cluster, settings),
    sets,
    pods: podFacts(caches, facts, settings, named),
    readings: named,
    mayRemove,
    isSteady,
    latencyFactor,
  };
}

/** The settings of a RaftCluster, or why its spec or the size of one of its StatefulSets is refused. */
export function usableSettings(caches: Caches, { namespace, spec }: CachedCluster): ClusterFacts['settings'] {
  if ('invalid' in spec) return spec;
  const settings = settingsOf(namespace, spec);
  return exceededReplicaLimit(settings, (name) => caches.set(namespace, name)) ?? settings;
}

function clusterFacts(caches: Caches, cluster: CachedCluster): ClusterFacts {
  const { metadata, status, name, uid } = cluster;
  return {
    name,
    uid,
    generation: metadata.generation,
    createdAt: metadata.creationTimestamp,
    deleting: metadata.deletionTimestamp !== undefined,
    requestedAt: requestedAt(metadata.annotations),
    ...(isGuardLifted(metadata.annotations) && { isGuardLifted: true }),
    settings: usableSettings(caches, cluster),
    status: 'invalid' in status ? {} : status,
  };
}

/** The other RaftClusters that name a StatefulSet of this one. */
function rivalsOf(
  caches: Caches,
  { namespace, name }: CachedCluster,
  { statefulSets }: Settings,
): readonly OtherCluster[] {
  const others = new Map<string, OtherCluster>();
  for (const { set } of statefulSets) {
    for (const { name: other, metadata, spec } of caches.clustersOf(namespace, set)) {
      if (other === name || 'invalid' in spec) continue;
      const sets = spec.members.map(({ statefulSet }) => statefulSet);
      others.set(other, { name: other, createdAt: metadata.creationTimestamp, sets });
    }
  }
  return [...others.values()];
}

/**
 * The pods of the StatefulSets, and the presence of every pod that a removal may require to be absent. They come from
 * the watch, which sees every pod that a StatefulSet labelled. Before a removal, the pod is also read by name.
 */
function podFacts(
  caches: Caches,
  cluster: ClusterFacts,
  settings: Settings,
  readings: readonly Reading[],
): ReadonlyMap<string, PodFacts | 'absent'> {
  const { namespace, statefulSets } = settings;
  const pods = new Map<string, PodFacts | 'absent'>();
  for (const { set: name } of statefulSets) {
    const set = caches.set(namespace, name);
    for (const pod of set ? caches.podsOf(set) : []) pods.set(pod.name, pod);
  }
  for (const name of podsOfInterest(membersIn(readings, membersOfInterest({ cluster }, settings, undefined)), settings))
    if (!pods.has(name)) pods.set(name, caches.pod(namespace, name) ?? 'absent');
  return pods;
}

/** The distinct members in `known` and in the responses. Every node lists the same few members twice. */
function membersIn(readings: readonly Reading[], known: readonly Named[]): Iterable<Named> {
  const members = new Map<string, Named>();
  const ids = new Set<string>();
  const add = (member: Named): void => {
    ids.add(member.id);
    members.set(member.id === member.name ? member.id : `${member.id} ${member.name}`, member);
  };
  const addRecord = (_: unknown, id: string): void => {
    if (!ids.has(id)) add(asNamed(id));
  };
  known.forEach(add);
  let last: readonly Named[] = [];
  for (const { result } of readings) {
    if (result.kind !== 'view') continue;
    const { configuration, records } = result.view;
    // Drivers that cache parsed responses return the same array for the same text.
    if (configuration !== last) configuration.forEach(add);
    last = configuration;
    records.forEach(addRecord);
  }
  return members.values();
}
