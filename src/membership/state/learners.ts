import type { Context } from './context.ts';
import { placeOf } from '../model/identity.ts';
import type { Memory } from './memory.ts';
import { fenceWindow } from './verify-removal.ts';
import { podName } from '../model/observation.ts';
import type { SizeRecord } from '../model/records.ts';

/**
 * How the admission that the status records stands: it is over once its effect is seen, the store has refused it, or it can
 * take effect no more. Until then nothing else is sent, even if the record vanishes.
 */
export function admissionIn(
  scene: Omit<Context, 'life' | 'inFlight' | 'pendingRemovals' | 'memory'>,
  before: Memory,
): Memory['admission'] {
  const { facts, traits, now } = scene;
  const record = facts.cluster.status.scaling?.admission;
  const until = now.monotonic + fenceWindow + traits.longestAct;
  const isNew = record !== undefined && record.startedAt !== before.admission?.startedAt;
  const found = isNew ? { startedAt: record.startedAt, until, isOver: false } : before.admission;
  if (!found || found.isOver) return found;
  const isOver = now.monotonic >= found.until || (record !== undefined && isDone(record, scene));
  return isOver ? { ...found, isOver } : found;
}

/** Since when members have been awaited; while nobody tells who is one, those of before. */
export function awaitedIn(
  { judgement: { configuration }, now }: Pick<Context, 'judgement' | 'now'>,
  { awaited }: Memory,
): Memory['awaited'] {
  if (configuration.length === 0) return awaited;
  const places = configuration.filter(({ neverRan, suffrage }) => neverRan === true && suffrage !== 'Voter');
  return new Map(places.map(({ id }) => [id, awaited.get(id) ?? now.monotonic]));
}

function isDone(
  { pod, member }: NonNullable<SizeRecord['admission']>,
  { settings, judgement, state }: Pick<Context, 'settings' | 'judgement' | 'state'>,
): boolean {
  if (!state.admitting) return false;
  return judgement.configuration.some(({ id, name, suffrage }) => {
    if (member !== undefined) return id === member && suffrage === 'Voter';
    const place = placeOf(name, settings);
    return place !== undefined && podName(place.set, place.ordinal) === pod;
  });
}
