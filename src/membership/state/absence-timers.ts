import { inRange, podName } from '../model/observation.ts';
import type { PodDisk, UnknownDisk } from '../model/disks.ts';
import type { PodFacts, SetFacts } from '../model/observation.ts';

/**
 * Since when an ordinal has been out of range with its pod deleted, without interruption. It uses only Kubernetes facts
 * and the monotonic clock, and is bound to the StatefulSet's UID. `continueAbsenceTimers` starts it, and stops it when
 * an observation no longer shows the absence. Watch events stop it at once, through `afterSetEvent` and
 * `afterPodEvent`. A timer that is older than the current observation therefore rests on two.
 */
export interface AbsenceTimer extends Absence {
  readonly since: number;
}

/** A pod that is out of range and absent now. */
export interface Absence {
  /** The absent pod. Undefined if the ID maps to none. */
  readonly pod: string | undefined;
  /** The StatefulSet that does not desire it. Undefined if the ID maps to none. */
  readonly set: string | undefined;
  /** Undefined if the StatefulSet did not exist when the timer started. */
  readonly setUid: string | undefined;
  readonly ordinal: number | undefined;
  /** It may have begun before its timer, because only a poll shows a lost disk, or a member that the status lacks. */
  readonly mayBeOlder?: true;
}

/** Keyed by `ordinalKey`, by `idKey` for a decommissioned ID, or by `diskKey` for a lost disk. */
export type AbsenceTimers = ReadonlyMap<string, AbsenceTimer>;

export function ordinalKey(set: string, ordinal: number): string {
  return `ordinal:${set}/${ordinal}`;
}

export function idKey(id: string): string {
  return `id:${id}`;
}

/** The key for a lost disk. It includes the pod's current volumes, so restoring the old ones resets the timer. */
export function diskKey(id: string, disk: PodDisk | UnknownDisk | undefined): string {
  const volumes = disk && 'volumes' in disk ? disk.volumes : [];
  return `disk:${id}/${volumes.map(({ uid }) => uid).join()}`;
}

/** Keeps the timers of continuing absences, starts new ones, and drops the rest. */
export function continueAbsenceTimers(
  before: AbsenceTimers,
  absences: ReadonlyMap<string, Absence>,
  now: number,
): AbsenceTimers {
  return new Map(
    [...absences].map(([key, found]) => {
      const known = before.get(key);
      const isSame = known !== undefined && known.setUid === found.setUid && known.pod === found.pod;
      return [key, isSame ? known : { ...found, since: now }];
    }),
  );
}

/**
 * Applies a StatefulSet's watch event. It stops the timers of ordinals that are in range now. It stops all of them if
 * the StatefulSet was created, replaced or deleted, or skipped a generation, since they may have been desired
 * meanwhile.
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

/** Stops a pod's timer, when a watch event shows the pod in any phase. */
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
