import { labelOf } from '../../api/text.ts';
import { RecentCache } from '../../api/recent-cache.ts';
import type { Member, View } from './evidence.ts';
import { podName } from './observation.ts';
import type { Facts, PodOrdinal } from './observation.ts';
import type { MemberSet, Settings } from './settings.ts';

const largestOrdinal = 2 ** 31 - 1;

/** The name of the member that runs in the pod of `podOrdinal`, as `template` gives it. */
export function memberNameFor(template: string, { set, ordinal }: PodOrdinal, namespace: string): string {
  // What nearly every template is, and asked for many times over.
  if (template === '{pod}') return podName(set, ordinal);
  return withNames(template, set, namespace).replaceAll('{ordinal}', String(ordinal));
}

function withNames(template: string, set: string, namespace: string): string {
  return template
    .replaceAll('{pod}', `${set}-{ordinal}`)
    .replaceAll('{statefulSet}', set)
    .replaceAll('{namespace}', namespace);
}

/** The places of the spec's sets to which a member's name maps, by exact comparison with what the templates give. */
export function podOrdinalsOf(name: string, settings: Settings): readonly PodOrdinal[] {
  const known = ordinalCache.get(settings, () => new RecentCache(maxCachedNames));
  return known.get(name, () =>
    settings.statefulSets
      .map((target) => ordinalInSet(target, name, settings.namespace))
      .filter((podOrdinal) => podOrdinal !== undefined),
  );
}

/** Every round asks the same few names, many times over. */
const ordinalCache = new RecentCache<Settings, RecentCache<string, readonly PodOrdinal[]>>(500);
const maxCachedNames = 200;

/** The place of this set whose member has that name. */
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

/** The only place to which a member's name maps, if it is one. */
export function podOrdinalOf(name: string, settings: Settings): PodOrdinal | undefined {
  const podOrdinals = podOrdinalsOf(name, settings);
  return podOrdinals.length === 1 ? podOrdinals[0] : undefined;
}

/**
 * The places that the name of a decommissioned member may mean: those of the spec's sets; if there is none, those that the templates
 * give when they are read without regard to their own set, which may be outside the spec and need not exist.
 */
export function candidateOrdinalsOf(name: string, settings: Settings): readonly PodOrdinal[] {
  const own = podOrdinalsOf(name, settings);
  if (own.length > 0) return own;
  const anywhere = settings.statefulSets.flatMap(
    ({ template }) => readTemplate(template, name, settings.namespace) ?? [],
  );
  return [...new Map(anywhere.map((podOrdinal) => [podName(podOrdinal.set, podOrdinal.ordinal), podOrdinal])).values()];
}

/** What `template` must have been given to yield `text`. */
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

/** The pod of the spec's sets that a member's address names by its first DNS label, if it names one. */
export function podInAddress(member: Pick<Member, 'address'>, settings: Settings): string | undefined {
  const label = /^[^.:/[\]]+/.exec(member.address)?.[0] ?? '';
  const set = /^(.+)-(?:0|[1-9]\d*)$/.exec(label)?.[1];
  return set !== undefined && settings.statefulSets.some((target) => target.set === set) ? label : undefined;
}

/** What to do about a pod whose member has this name. Every template contains the ordinal, so without it none can fit. */
export function namingAdvice(pod: string, name: string): string {
  const dash = pod.lastIndexOf('-') + 1;
  return name.includes(pod.slice(dash)) || name.startsWith(pod.slice(0, dash))
    ? 'Correct the template.'
    : 'No template can match that, and the peer address does not name the pod. Name each member after its pod, or ' +
        'advertise the DNS name of the pod as its peer address.';
}

/** What identifies a member, and what tells whose pod it is. */
export type Named = Pick<Member, 'id' | 'name'>;

/** What the member with this id is called; of one that is not among `members` nothing but its id is known. */
export function nameOf(id: string, members: readonly Named[]): string {
  return members.find((member) => member.id === id)?.name ?? id;
}

/** What people call the member with this id, which `members` may list. */
export function labelIn(members: readonly Named[], id: string): string {
  return labelOf({ id, name: nameOf(id, members) });
}

/** The node that gave a view, for people. */
export function viewLabel({ memberId, name }: Pick<View, 'memberId' | 'name'>): string {
  return labelOf({ id: memberId, name });
}

/** Whether a person who writes `entry` down may mean this member. */
export function matchesEntry(entry: string, { id, name }: Named): boolean {
  return entry === id || entry === name;
}

/** Somebody of whom nothing but an id is known. */
export function asNamed(id: string): Named {
  return { id, name: id };
}

/** The members as the store lists them or, while nobody does, as the status did last. */
export function knownMembers({ cluster }: Pick<Facts, 'cluster'>, configuration: readonly Member[]): readonly Member[] {
  if (configuration.length > 0) return configuration;
  const rows = cluster.status.members ?? [];
  return rows.map(({ id, name = id, suffrage }) => ({ id, name, suffrage, address: '' }));
}
