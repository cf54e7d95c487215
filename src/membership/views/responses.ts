import type { Member, Reading } from '../model/evidence.ts';
import { memberNameFor, nameOf } from '../model/identity.ts';
import type { PodView } from './leadership.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';

/** The responses of one poll, grouped by whether they count. Sorted by pod name, so that messages are stable. */
export interface Responses {
  /** The latest reading of each pod that has not been replaced since it was queried. */
  readonly newest: ReadonlyMap<string, Reading>;
  /** The views that count: the pod has not been replaced, and reports its expected member name. */
  readonly views: readonly PodView[];
  /** Views that report an unexpected name. */
  readonly misnamed: readonly PodView[];
  /**
   * Views of pods that were deleted or replaced since, or whose member was removed. They show no member as live, but
   * may contradict a leader.
   */
  readonly stale: readonly PodView[];
}

/** `expected` is the result of `expectedNames` for these facts. */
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

/** The expected member name for each pod of the spec's StatefulSets, whether or not the pod exists. */
export function expectedNames(facts: Pick<Facts, 'pods'>, settings: Settings): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  for (const pod of facts.pods.keys()) {
    const name = expectedName(pod, settings);
    if (name !== undefined) names.set(pod, name);
  }
  return names;
}

/** The expected member name for one pod. Undefined if it belongs to no StatefulSet of the spec. */
export function expectedName(pod: string, { statefulSets, namespace }: Settings): string | undefined {
  let name: string | undefined;
  for (const { set, template } of statefulSets) {
    const ordinal = ordinalIn(set, pod);
    if (ordinal !== undefined) name = memberNameFor(template, { set, ordinal }, namespace);
  }
  return name;
}

/** A node that shows no configuration may not know its own name. */
function withName(reading: Reading, listed: readonly Member[]): Reading {
  const { result } = reading;
  if (result.kind !== 'view' || result.view.name !== '') return reading;
  const name = nameOf(result.view.memberId, listed);
  return { ...reading, result: { ...result, view: { ...result.view, name } } };
}

/** A removed member may respond until it exits, and no configuration has its name any more. */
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
