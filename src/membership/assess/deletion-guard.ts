import { limits } from '../../api/limits.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Member } from '../model/evidence.ts';
import { knownMembers, podOfMember } from '../model/identity.ts';
import { desiredPodsOf, inRange } from '../model/observation.ts';
import type { Context } from '../state/context.ts';
import { hasUnknownPod } from '../views/anonymous-members.ts';
import { pvcsOf, pvcsOfMember } from '../views/volumes.ts';

type Lists = NonNullable<RaftClusterStatus['deletionGuard']>;
type Unpolled = Pick<Context, 'facts' | 'settings'>;
type Polled = Pick<Context, 'facts' | 'settings' | 'raft' | 'state'>;

const noLists: Lists = { persistentVolumeClaims: [], pods: [] };

/**
 * `status.deletionGuard`: the PVCs of all members, and the pods of live voters. The lists only grow, unless a committed
 * configuration of the same cluster shows that an entry is no longer needed. Both are kept whichever field is enabled,
 * because the pods identify that cluster.
 */
export function deletionGuardAfter(context: Polled | Unpolled): Lists | undefined {
  if (!context.settings.deletionGuard) return undefined;
  const before = context.facts.cluster.status.deletionGuard ?? noLists;
  if (!('state' in context)) return joined(before, unverified([], context));
  if (!context.state.leader) return joined(before, unverified(context.raft.configuration, context));
  const now = verified(before, context);
  return joined(context.state.committed && isSameCluster(before, now, context) ? noLists : before, now);
}

/** Those of these pods and PVCs whose deletion the guard would refuse: the `overrides` of a step that deletes them. */
export function guardedAmong(
  { pods = [], pvcs = [] }: { readonly pods?: readonly string[]; readonly pvcs?: readonly string[] },
  context: Polled,
): string[] {
  const { deletionGuard } = context.settings;
  const lists = deletionGuardAfter(context) ?? noLists;
  return [
    ...pvcs.filter((name) => deletionGuard?.volumes === true && lists.persistentVolumeClaims.includes(name)),
    ...pods.filter((name) => deletionGuard?.pods === true && lists.pods.includes(name)),
  ];
}

/** Without a verified leader any known voter may be live. Until a member is known, any PVC may hold data. */
function unverified(configuration: readonly Member[], context: Unpolled): Lists {
  const { facts, settings } = context;
  const members = [...configuration, ...knownMembers(facts, [])];
  return {
    persistentVolumeClaims: [
      ...members.flatMap((member) => pvcsOfMember(member, facts, settings)),
      ...(members.length === 0 || members.some(hasUnknownPod) ? desiredPvcs(context) : []),
    ],
    pods: voterPods(members, context),
  };
}

function verified(before: Lists, context: Polled): Lists {
  const { facts, settings, raft } = context;
  // The pods of a missing StatefulSet may run unobserved, as after `--cascade=orphan`.
  const isUnobserved = (pod: string) => typeof facts.sets.get(pod.slice(0, pod.lastIndexOf('-'))) !== 'object';
  return {
    persistentVolumeClaims: [
      ...raft.configuration.flatMap((member) => pvcsOfMember(member, facts, settings)),
      ...(raft.configuration.some(hasUnknownPod) ? desiredPvcs(context) : []),
      ...before.persistentVolumeClaims.filter((pvc) => mayBeMountedAgain(pvc, context)),
    ],
    pods: [...liveVoterPods(context), ...voterPods(raft.configuration, context).filter(isUnobserved)],
  };
}

function desiredPvcs({ facts, settings }: Unpolled): readonly string[] {
  return settings.statefulSets
    .map(({ set }) => facts.sets.get(set))
    .filter((set) => typeof set === 'object')
    .flatMap((set) => desiredPodsOf(set).flatMap((pod) => pvcsOf(set, pod)));
}

/** Some members leave the configuration whenever their pod stops, so a PVC also stays until its pod is scaled away. */
function mayBeMountedAgain(pvc: string, { facts, settings }: Unpolled): boolean {
  const dash = pvc.lastIndexOf('-');
  return settings.statefulSets.some(({ set: name }) => {
    const set = facts.sets.get(name);
    const isScaledAway = typeof set === 'object' && !inRange(set, Number(pvc.slice(dash + 1)));
    return pvc.slice(0, dash).endsWith(`-${name}`) && !isScaledAway;
  });
}

/**
 * An empty pod that starts a cluster of its own is a verified leader too, so the live voters must include half of the
 * listed pods. That is one pod if only two were live, so half of the PVCs must then stay as well.
 */
function isSameCluster(before: Lists, now: Lists, context: Polled): boolean {
  const margin = marginOf(before.pods, liveVoterPods(context));
  return margin > 0 || (margin === 0 && marginOf(before.persistentVolumeClaims, now.persistentVolumeClaims) >= 0);
}

/** Positive if more than half of `listed` are in `found`, and 0 for exactly half. */
function marginOf(listed: readonly string[], found: readonly string[]): number {
  return listed.filter((name) => found.includes(name)).length * 2 - listed.length;
}

function liveVoterPods(context: Polled): readonly string[] {
  const { configuration, live } = context.raft;
  const members = configuration.filter(({ id }) => live.has(id));
  return voterPods(members, context);
}

function voterPods(members: readonly Member[], { settings }: Unpolled): string[] {
  return members
    .filter(({ suffrage }) => suffrage === 'Voter')
    .flatMap(({ name }) => podOfMember(name, settings) ?? []);
}

function joined(first: Lists, second: Lists): Lists {
  return {
    persistentVolumeClaims: fitted([...first.persistentVolumeClaims, ...second.persistentVolumeClaims], limits.pvcs),
    pods: fitted([...first.pods, ...second.pods], limits.members),
  };
}

/** One entry too many, or too long to name an object, would make the API server reject the whole status. */
function fitted(names: readonly string[], limit: number): string[] {
  return [...new Set(names)]
    .filter((name) => name.length <= limits.objectName)
    .slice(0, limit)
    .toSorted();
}
