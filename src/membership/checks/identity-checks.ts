import { ordinalIn } from '../views/responses.ts';
import { candidateOrdinalsOf, memberNameFor, namingAdvice, podInAddress, podOrdinalsOf } from '../model/identity.ts';
import type { Facts, PodOrdinal } from '../model/observation.ts';
import { podName } from '../model/observation.ts';
import { refuse } from './check.ts';
import type { Refusal } from './check.ts';
import type { Context } from '../state/context.ts';
import type { Settings, MemberSet } from '../model/settings.ts';
import type { Target } from '../state/target.ts';
import { labelOf } from '../../api/text.ts';

/** T's name maps to exactly one place, its address does not say otherwise, and the set's pods confirm how ids are formed. */
export function identity(target: Target, context: Context): Refusal | undefined {
  const { name, decommission } = target;
  const { settings } = context;
  const podOrdinals = decommission === 'open' ? candidateOrdinalsOf(name, settings) : podOrdinalsOf(name, settings);
  const podOrdinal = podOrdinals[0];
  if (podOrdinals.length > 1) return ambiguous(target, podOrdinals);
  if (decommission === 'open') return uniqueName(target, context);
  const refusal = podOrdinal
    ? (addressMismatch(target, podOrdinal, settings) ?? templateMismatch(podOrdinal, context))
    : unmanaged(target);
  return refusal && decommission === 'honoured' ? decommissionSpent : refusal;
}

/** Of two members with one name a person has to say which. */
function uniqueName({ id, name }: Target, { settings, raft: { configuration } }: Context): Refusal | undefined {
  const others = configuration.filter((member) => member.name === name && member.id !== id);
  if (others.length === 0 || settings.decommission.includes(id)) return undefined;
  const ids = [id, ...others.map((other) => other.id)].toSorted().join(' and ');
  const message = `Members ${ids} are both named ${name}. Add the ID of the dead one to spec.decommission.`;
  return refuse('Blocked', 'IdentityAmbiguous', message);
}

function unmanaged(target: Target): Refusal {
  const remedy = 'Add its StatefulSet to spec.members, or its ID to spec.decommission if it is permanently gone';
  return refuse(
    'Unmanaged',
    'Unmanaged',
    `Member ${labelOf(target)} does not belong to any StatefulSet in spec.members. ${remedy}.`,
  );
}

/** An entry that was honoured is no intent any more. */
export const decommissionSpent = refuse(
  'Blocked',
  'DecommissionSpent',
  'The spec.decommission entry for this member was already applied. Remove the entry, and add it again only if ' +
    'the member is gone again.',
);

/** Not even a person's word helps: it would not say which of the pods has to be unwanted and gone. */
function ambiguous(target: Target, podOrdinals: readonly PodOrdinal[]): Refusal {
  const pods = podOrdinals.map(({ set, ordinal }) => podName(set, ordinal)).join(' and ');
  return refuse(
    'Blocked',
    'IdentityAmbiguous',
    `Member ${labelOf(target)} matches pods ${pods}. Make the spec.members[].memberId templates unique.`,
  );
}

function addressMismatch(target: Target, { set, ordinal }: PodOrdinal, settings: Settings): Refusal | undefined {
  const named = podInAddress(target, settings);
  if (named === undefined || named === podName(set, ordinal)) return undefined;
  const message = `Member ${labelOf(target)} has the address ${target.address}, which belongs to pod ${named}.`;
  return refuse('Blocked', 'IdentityAmbiguous', message);
}

/** Whether the template is wrong for this set, or has never been seen to be right. */
function templateMismatch(podOrdinal: PodOrdinal, { settings, raft, acceptedSets }: Context): Refusal | undefined {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a place is always one in a set of the spec
  const { template } = settings.statefulSets.find(({ set }) => set === podOrdinal.set) as MemberSet;
  const stranger = raft.misnamed.find(({ pod }) => ordinalIn(podOrdinal.set, pod) !== undefined);
  if (stranger) {
    return refuse('Blocked', 'IdentityMismatch', describeMisnamed(stranger.pod, stranger.view.name, template));
  }
  if (acceptedSets.get(podOrdinal.set)?.confirmedMemberId === template) return undefined;
  const example = memberNameFor(template, podOrdinal, settings.namespace);
  const message = `No pod of StatefulSet ${podOrdinal.set} has reported an ID like ${example} yet. If none will, use spec.decommission.`;
  return refuse('Blocked', 'IdentityMismatch', message);
}

/** What is wrong, and the cure: no template gives an id that ends in the number of a process. */
export function describeMisnamed(pod: string, name: string, template: string): string {
  const message = `Pod ${pod} reports the ID ${name}, which does not match spec.members[].memberId "${template}". ${namingAdvice(pod, name)}`;
  if (!name.startsWith(`${pod}-`) || !/^\d+$/.test(name.slice(pod.length + 1))) return message;
  return (
    `${message} If the trailing number changes on every start, no template can match: set the node ID of the store to ` +
    'the pod name (metadata.name, through the downward API).'
  );
}

/**
 * No older RaftCluster names a StatefulSet of this one. The rule asks that of T's set; two clusters that share one set are
 * one store, in which there must never be two removals in flight, so the younger waits with all of them. Explicit intent
 * does not help: the older one can be told.
 */
export function soleOwner(_: Target, { facts, settings }: Context): Refusal | undefined {
  const conflict = conflictIn(facts, settings);
  return conflict === undefined ? undefined : refuse('Blocked', 'TargetConflict', conflict);
}

/** Which older RaftCluster names a set of this one, for people; of equal age the smaller name is the older. */
export function conflictIn({ cluster, otherClusters }: Facts, { statefulSets }: Settings): string | undefined {
  if (otherClusters.length === 0) return undefined;
  const [oldest] = otherClusters
    .filter((rival) => isOlder(rival, cluster) && statefulSets.some(({ set }) => rival.sets.includes(set)))
    .toSorted((a, b) => (isOlder(a, b) ? -1 : 1));
  if (!oldest) return undefined;
  const shared = statefulSets.filter(({ set }) => oldest.sets.includes(set)).map(({ set }) => set);
  return (
    `StatefulSet ${shared.join(', ')} is already managed by the older RaftCluster ${oldest.name}. Delete one of ` +
    'the two RaftClusters, or remove the StatefulSet from one.'
  );
}

interface Named {
  readonly name: string;
  readonly createdAt: string;
}

function isOlder(a: Named, b: Named): boolean {
  return a.createdAt < b.createdAt || (a.createdAt === b.createdAt && a.name < b.name);
}
