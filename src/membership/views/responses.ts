import type { Member, Reading } from '../model/evidence.ts';
import { memberNameFor, nameOf } from '../model/identity.ts';
import type { PodView } from './leadership.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';

/** The answers of one admin round, sorted by whether they count. In the order of the pods' names, so that texts stay put. */
export interface Responses {
  /** The newest reading of each pod that still is the one that was asked. */
  readonly newest: ReadonlyMap<string, Reading>;
  /** The views that count: of a pod that still is the one that was asked, under the name that its member should have. */
  readonly views: readonly PodView[];
  /** Views under another name. */
  readonly misnamed: readonly PodView[];
  /** Views of pods that are gone or were replaced since they were asked, or whose member was removed: they prove nobody alive, but may contradict. */
  readonly stale: readonly PodView[];
}

/** `expected`: what `expectedNames` says of these facts. */
export function classifyResponses(facts: Facts, expected: ReadonlyMap<string, string>): Responses {
  const listed = listedIn(facts.readings);
  const newest = new Map<string, Reading>();
  const views: PodView[] = [];
  const misnamed: PodView[] = [];
  const stale: PodView[] = [];
  for (const each of newestOfEachPod(facts.readings)) {
    const reading = withName(each, listed);
    const { pod, podUid, queriedAt, respondedAt, result } = reading;
    const isCurrent = isSamePod(facts, reading) && !wasRemoved(each, listed, facts);
    if (isCurrent) newest.set(pod, reading);
    if (result.kind !== 'view') continue;
    const { view } = result;
    const hasExpectedName = expected.get(pod) === view.name;
    const group = !isCurrent ? stale : hasExpectedName ? views : misnamed;
    group.push({ pod, podUid, view, queriedAt, respondedAt });
  }
  return { newest, views, misnamed, stale };
}

/** Pods of the spec's sets, whether they exist or not: pod name to the name that its member has by its set's template. */
export function expectedNames(facts: Pick<Facts, 'pods'>, settings: Settings): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  for (const pod of facts.pods.keys()) {
    const name = expectedName(pod, settings);
    if (name !== undefined) names.set(pod, name);
  }
  return names;
}

/** The same of one pod; undefined: it is named like none of these sets. */
export function expectedName(pod: string, { statefulSets, namespace }: Settings): string | undefined {
  let name: string | undefined;
  for (const { set, template } of statefulSets) {
    const ordinal = ordinalIn(set, pod);
    if (ordinal !== undefined) name = memberNameFor(template, { set, ordinal }, namespace);
  }
  return name;
}

/** A node that shows no configuration may not know what the others call it. */
function withName(reading: Reading, listed: readonly Member[]): Reading {
  const { result } = reading;
  if (result.kind !== 'view' || result.view.name !== '') return reading;
  const name = nameOf(result.view.memberId, listed);
  return { ...reading, result: { ...result, view: { ...result.view, name } } };
}

/** A member that was removed may answer until it ends, and nobody can say any more what it was called. */
function wasRemoved({ result }: Reading, listed: readonly Member[], { cluster }: Facts): boolean {
  if (result.kind !== 'view' || result.view.name !== '') return false;
  const { memberId } = result.view;
  const { removal, removals = [] } = cluster.status;
  const isRemoved = removal?.member === memberId || removals.some(({ member }) => member === memberId);
  return isRemoved && !listed.some(({ id }) => id === memberId);
}

/** Needed only for nodes that do not know their names. */
function listedIn(readings: readonly Reading[]): readonly Member[] {
  if (!readings.some(({ result }) => result.kind === 'view' && result.view.name === '')) return [];
  return readings.flatMap(({ result }) => (result.kind === 'view' ? result.view.configuration : []));
}

const wholeNumber = /^(?:0|[1-9]\d*)$/;

/** The ordinal of `pod` in `set`, if it is named like a pod of it. */
export function ordinalIn(set: string, pod: string): number | undefined {
  const digits = pod[set.length] === '-' && pod.startsWith(set) ? pod.slice(set.length + 1) : '';
  return wholeNumber.test(digits) ? Number(digits) : undefined;
}

function newestOfEachPod(readings: readonly Reading[]): readonly Reading[] {
  const newest = new Map<string, Reading>();
  for (const reading of readings) {
    const known = newest.get(reading.pod);
    if (!known || reading.queriedAt >= known.queriedAt) newest.set(reading.pod, reading);
  }
  return [...newest.values()].toSorted((a, b) => (a.pod < b.pod ? -1 : 1));
}

function isSamePod({ pods }: Facts, { pod, podUid }: Reading): boolean {
  const found = pods.get(pod);
  return found !== undefined && found !== 'absent' && found.uid === podUid;
}
