/** Keeps the progress of a removal delay in the status, for the next operator leader. It holds no time, so clocks may differ. */
import type { StoredSilence } from '../../api/status-members.ts';
import type { RemovalFacts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { shortHash } from '../model/short-hash.ts';
import { idKey } from './absence-timers.ts';
import type { LeaderReport } from './signs-of-life.ts';

/** Silence is stored in multiples of this, which limits both the writes and what a failover loses. Milliseconds. */
const step = 10_000;

interface Subject {
  readonly id: string;
  readonly absenceKey: string;
}

interface Inputs {
  readonly facts: RemovalFacts;
  readonly settings: Settings;
}

/** The record of `observed` milliseconds of silence. It stops growing once it covers the delay. */
export function toStoredSilence(
  subject: Subject,
  observed: number,
  { podUid, stamps }: LeaderReport,
  inputs: Inputs,
): StoredSilence | undefined {
  const steps = Math.min(Math.floor(observed / step), Math.ceil(inputs.settings.delay / step));
  if (steps < 1) return undefined;
  return {
    seconds: (steps * step) / 1000,
    ...scopeOf(subject, inputs),
    reporterUid: podUid,
    lastHeard: shortHash(stamps.get(podUid) ?? ''),
  };
}

/**
 * The stored record, with the current generations. Undefined unless it belongs to the member's current absence. A pod
 * that is desired and scaled away again takes two generations of its StatefulSet, and so does a hibernation.
 */
export function storedSilenceOf(subject: Subject, inputs: Inputs): StoredSilence | undefined {
  const stored = inputs.facts.cluster.status.members?.find(({ id }) => id === subject.id)?.silence;
  if (!stored) return undefined;
  const scope = scopeOf(subject, inputs);
  const skipsNone = scope.generations.every((now, index) => [now, now - 1].includes(stored.generations[index] ?? NaN));
  return stored.absence === scope.absence && skipsNone ? { ...stored, ...scope } : undefined;
}

/** The milliseconds of stored silence that `report` does not contradict. */
export function restoredSilence(subject: Subject, { stamps, record }: LeaderReport, inputs: Inputs): number {
  const stored = storedSilenceOf(subject, inputs);
  if (!stored) return 0;
  const stamp = stamps.get(stored.reporterUid);
  if (stamp && shortHash(stamp) !== stored.lastHeard) return 0;
  const age = record && 'silentFor' in record && !record.isPresumed ? record.silentFor : Infinity;
  return Math.min(stored.seconds * 1000, age);
}

function scopeOf(
  { id, absenceKey }: Subject,
  { facts, settings }: Inputs,
): Pick<StoredSilence, 'absence' | 'generations'> {
  const sets = settings.statefulSets.map(({ set }) => facts.sets.get(set)).filter((set) => typeof set === 'object');
  // An entry of `spec.decommission` can be withdrawn and added again too.
  const objects = absenceKey === idKey(id) ? [...sets, facts.cluster] : sets;
  return {
    absence: shortHash([absenceKey, facts.cluster.uid, ...sets.map(({ uid }) => uid)].join()),
    generations: objects.map(({ generation }) => generation),
  };
}
