import { inRange, podName } from '../model/observation.ts';
import type { PodDisk, PodFacts, SetFacts, UnknownDisk } from '../model/observation.ts';

/**
 * Since when an ordinal has been out of range with its pod 404, without a break (removal rule §2): from Kubernetes facts
 * alone, by the monotonic clock, bound to the StatefulSet's UID. Watch events end it at once through `afterSetEvent` and
 * `afterPodEvent`; `continueAbsenceTimers` begins it, and ends it when an observation does not show it any more. One that is
 * older than the observation at hand therefore rests on two.
 */
export interface AbsenceTimer extends Absence {
  readonly since: number;
}

/** What is out of range and absent now. */
export interface Absence {
  /** The pod that is gone; undefined where an id names none. */
  readonly pod: string | undefined;
  /** The StatefulSet that does not want it; undefined where an id names none. */
  readonly set: string | undefined;
  /** Undefined: the set did not exist when it was sighted. */
  readonly setUid: string | undefined;
  readonly ordinal: number | undefined;
}

/** By `ordinalKey`; for a decommissioned id by `idKey`, for a lost disk by `diskKey`. */
export type AbsenceTimers = ReadonlyMap<string, AbsenceTimer>;

export function ordinalKey(set: string, ordinal: number): string {
  return `place:${set}/${ordinal}`;
}

export function idKey(id: string): string {
  return `id:${id}`;
}

/** Of a member whose pod is wanted, and whose disk is lost: as long as the pod has this one, which may be restored. */
export function diskKey(id: string, disk: PodDisk | UnknownDisk | undefined): string {
  const volumes = disk && 'volumes' in disk ? disk.volumes : [];
  return `disk:${id}/${volumes.map(({ uid }) => uid).join()}`;
}

/** Keeps what is still sighted, begins what is new, and drops all else. */
export function continueAbsenceTimers(
  before: AbsenceTimers,
  absences: ReadonlyMap<string, Absence>,
  now: number,
): AbsenceTimers {
  return new Map(
    [...absences].map(([key, found]) => {
      const known = before.get(key);
      const isSame = known !== undefined && known.setUid === found.setUid && known.pod === found.pod;
      return [key, { ...found, since: isSame ? known.since : now }];
    }),
  );
}

/**
 * A watch event of a StatefulSet: ends the absence timers of ordinals that are in range now, and all of them when the set is
 * another one, appears, goes, or skipped a generation, since meanwhile they may have been wanted.
 */
export function afterSetEvent(
  absenceTimers: AbsenceTimers,
  name: string,
  before: SetFacts | undefined,
  after: SetFacts | undefined,
): AbsenceTimers {
  const continues = before && after && !after.deleting && before.uid === after.uid && isNextOf(before, after);
  return keep(
    absenceTimers,
    ({ set, setUid, ordinal }) =>
      set !== name || (continues === true && setUid === after.uid && ordinal !== undefined && !inRange(after, ordinal)),
  );
}

function isNextOf(before: SetFacts, after: SetFacts): boolean {
  return after.generation === before.generation || after.generation === before.generation + 1;
}

/** A watch event that shows a pod, in any phase, ends its absence timer; so does a place that is given to it. */
export function afterPodEvent(absenceTimers: AbsenceTimers, { name }: Pick<PodFacts, 'name'>): AbsenceTimers {
  return keep(absenceTimers, ({ pod }) => pod !== name);
}

function keep(absenceTimers: AbsenceTimers, holds: (absenceTimer: AbsenceTimer) => boolean): AbsenceTimers {
  const kept = [...absenceTimers].filter(([, absenceTimer]) => holds(absenceTimer));
  return kept.length === absenceTimers.size ? absenceTimers : new Map(kept);
}

/** Whether `ordinal` of `set` is out of range and its pod is known to be absent. */
export function isGone(
  set: SetFacts | 'absent' | undefined,
  ordinal: number,
  pods: ReadonlyMap<string, PodFacts | 'absent'>,
): set is SetFacts {
  if (set === undefined || set === 'absent' || set.deleting || inRange(set, ordinal)) return false;
  return pods.get(podName(set.name, ordinal)) === 'absent';
}
