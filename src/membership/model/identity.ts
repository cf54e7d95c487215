import { labelOf } from '../../api/text.ts';
import { RecentCache } from '../../api/recent-cache.ts';
import type { Member, View } from './evidence.ts';
import { podName } from './observation.ts';
import type { Facts, PodOrdinal } from './observation.ts';
import type { MemberSet, Settings } from './settings.ts';

const largestOrdinal = 2 ** 31 - 1;

/** The member name that `template` gives for a pod. */
export function memberNameFor(template: string, { set, ordinal }: PodOrdinal, namespace: string): string {
  // Fast path: nearly every template is this one, and the function is called often.
  if (template === '{pod}') return podName(set, ordinal);
  return withNames(template, set, namespace).replaceAll('{ordinal}', String(ordinal));
}

function withNames(template: string, set: string, namespace: string): string {
  return template
    .replaceAll('{pod}', `${set}-{ordinal}`)
    .replaceAll('{statefulSet}', set)
    .replaceAll('{namespace}', namespace);
}

/** The ordinals of the spec's StatefulSets whose template gives exactly this member name. */
export function podOrdinalsOf(name: string, settings: Settings): readonly PodOrdinal[] {
  return ordinalLookups.get(settings, ordinalLookup)(name);
}

/** Every poll looks up the same few names many times, so a repeat allocates nothing. */
const ordinalLookups = new RecentCache<Settings, (name: string) => readonly PodOrdinal[]>(500);
const maxCachedNames = 200;

function ordinalLookup({ statefulSets, namespace }: Settings): (name: string) => readonly PodOrdinal[] {
  const known = new RecentCache<string, readonly PodOrdinal[]>(maxCachedNames);
  const ordinalsOf = (name: string) =>
    statefulSets
      .map((memberSet) => ordinalInSet(memberSet, name, namespace))
      .filter((podOrdinal) => podOrdinal !== undefined);
  return (name) => known.get(name, ordinalsOf);
}

/** The ordinal of this StatefulSet whose member has that name. */
function ordinalInSet({ set, template }: MemberSet, name: string, namespace: string): PodOrdinal | undefined {
  const start = template === '{pod}' ? set.length + 1 : withNames(template, set, namespace).indexOf('{ordinal}');
  const digits = name.slice(start, start + 10).replace(/\D.*$/, '');
  // A digit of the template may follow those of the ordinal.
  for (let { length } = digits; length > 0; length--) {
    const podOrdinal = { set, ordinal: Number(digits.slice(0, length)) };
    if (podOrdinal.ordinal <= largestOrdinal && memberNameFor(template, podOrdinal, namespace) === name)
      return podOrdinal;
  }
  return undefined;
}

/** The ordinal to which a member's name maps. Undefined unless there is exactly one. */
export function podOrdinalOf(name: string, settings: Settings): PodOrdinal | undefined {
  const podOrdinals = podOrdinalsOf(name, settings);
  return podOrdinals.length === 1 ? podOrdinals[0] : undefined;
}

/** The pod to which a member's name maps, whether or not it exists. */
export function podOfMember(name: string, settings: Settings): string | undefined {
  const found = podOrdinalOf(name, settings);
  return found && podName(found.set, found.ordinal);
}

/**
 * The ordinals to which a decommissioned member's name may refer. If none is in the spec's StatefulSets, the templates
 * are matched against any StatefulSet name, which may be outside the spec and need not exist.
 */
export function candidateOrdinalsOf(name: string, settings: Settings): readonly PodOrdinal[] {
  const own = podOrdinalsOf(name, settings);
  if (own.length > 0) return own;
  const anywhere = settings.statefulSets.flatMap(
    ({ template }) => readTemplate(template, name, settings.namespace) ?? [],
  );
  return [...new Map(anywhere.map((podOrdinal) => [podName(podOrdinal.set, podOrdinal.ordinal), podOrdinal])).values()];
}

/** The StatefulSet and ordinal for which `template` yields `text`. */
function readTemplate(template: string, text: string, namespace: string): PodOrdinal | undefined {
  const found = new RegExp(patternOf(template, namespace)).exec(text)?.groups;
  if (found?.['set'] === undefined) return undefined;
  const podOrdinal = { set: found['set'], ordinal: Number(found['ordinal']) };
  const isExact = podOrdinal.ordinal <= largestOrdinal && memberNameFor(template, podOrdinal, namespace) === text;
  return isExact ? podOrdinal : undefined;
}

/** A placeholder that appears again must stand for the same text. */
function patternOf(template: string, namespace: string): string {
  const parts = template.replaceAll('{pod}', '{statefulSet}-{ordinal}').split(/(\{[a-zA-Z]+\})/);
  const body = parts.map((part, index) => {
    const isRepeated = parts.indexOf(part) < index;
    switch (part) {
      case '{statefulSet}':
        return isRepeated ? '\\k<set>' : '(?<set>[a-z0-9][-a-z0-9]{0,51})';
      case '{ordinal}':
        return isRepeated ? '\\k<ordinal>' : '(?<ordinal>0|[1-9][0-9]{0,9})';
      case '{namespace}':
        return RegExp.escape(namespace);
      default:
        return RegExp.escape(part);
    }
  });
  return `^${body.join('')}$`;
}

/** The pod of the spec's StatefulSets that the first DNS label of a member's address names, if any. */
export function podInAddress(member: Pick<Member, 'address'>, settings: Settings): string | undefined {
  const match = /^([^.:/[\]]+)-(?:0|[1-9]\d*)(?=[.:/[\]]|$)/.exec(member.address);
  return match && settings.statefulSets.some(({ set }) => set === match[1]) ? match[0] : undefined;
}

/** What to do about a pod whose member has this name. Every template contains the ordinal, so without it none can fit. */
export function namingAdvice(pod: string, name: string): string {
  const dash = pod.lastIndexOf('-') + 1;
  return name.includes(pod.slice(dash)) || name.startsWith(pod.slice(0, dash))
    ? 'Correct the template.'
    : 'No template can match that, and the peer address does not name the pod. Name each member after its pod, or ' +
        'advertise the DNS name of the pod as its peer address.';
}

/** A member's ID, and the name that maps it to its pod. */
export type Named = Pick<Member, 'id' | 'name'>;

/** The name of the member with this ID, or the ID itself if `members` does not list it. */
export function nameOf(id: string, members: readonly Named[]): string {
  return members.find((member) => member.id === id)?.name ?? id;
}

/** The display name of the member with this ID, which `members` may list. */
export function labelIn(members: readonly Named[], id: string): string {
  return labelOf({ id, name: nameOf(id, members) });
}

/** The display name of the node that returned a view. */
export function viewLabel({ memberId, name }: Pick<View, 'memberId' | 'name'>): string {
  return labelOf({ id: memberId, name });
}

/** Whether an entry of `spec.decommission` matches this member. */
export function matchesEntry(entry: string, { id, name }: Named): boolean {
  return entry === id || entry === name;
}

/** A member known only by its ID. */
export function asNamed(id: string): Named {
  return { id, name: id };
}

/** The members in the store's configuration, or those in the status if no node shows one. */
export function knownMembers({ cluster }: Pick<Facts, 'cluster'>, configuration: readonly Member[]): readonly Member[] {
  if (configuration.length > 0) return configuration;
  const rows = cluster.status.members ?? [];
  return rows.map(({ id, name = id, suffrage }) => ({ id, name, suffrage, address: '' }));
}

export function memberOfPod(pod: string, members: readonly Member[], settings: Settings): Member | undefined {
  return members.find(({ name }) => podOfMember(name, settings) === pod);
}
