import { waitKinds } from '../../api/deadlines.ts';
import { podName } from '../model/observation.ts';
import { groupCountOf, holdingsOf } from '../views/replicas.ts';
import type { RemovalContext } from '../state/context.ts';
import type { Evacuation, Memory } from '../state/memory.ts';
import { memberTarget } from '../state/target.ts';
import type { Target } from '../state/target.ts';

type Inputs = Pick<RemovalContext, 'facts' | 'settings' | 'raft' | 'traits' | 'now'>;

/** How long an evacuation may go without moving a group before it is reported as blocked. Milliseconds. */
export const evacuationDeadline = waitKinds.Evacuation.after;

/** Tracks the progress of every leaving member that may hold replicas. Undefined if there is none. */
export function evacuationsIn(
  context: Inputs,
  { absenceTimers, evacuations: before, lastEvacuation }: Memory,
): Memory['evacuations'] {
  const { facts, settings, raft, now } = context;
  if (!settings.automatic) return undefined;
  // An outage hides the members, but does not restart their deadlines.
  if (raft.configuration.length === 0) return before;
  const entries = raft.configuration.flatMap((member): [string, Evacuation][] => {
    const target = memberTarget(member, facts, settings);
    const absentSince = absenceTimers.get(target.absenceKey)?.since;
    const count = groupCountOf(member.id, facts);
    if (count === 0 || (absentSince === undefined && !stopsNext(target, context))) return [];
    const known = before?.get(member.id);
    const same = known?.absentSince === absentSince ? known : undefined;
    const wasRequested = same !== undefined && (same.wasRequested || isRequested(member.id, same, lastEvacuation));
    if (same && count >= same.fewest && wasRequested === same.wasRequested) return [[member.id, same]];
    const since = Math.max(now.monotonic, (absentSince ?? -Infinity) + settings.delay);
    const startedAt = same?.startedAt ?? now.monotonic;
    const fewest = Math.min(count, same?.fewest ?? count);
    const original = same?.original ?? groupNamesOf(member.id, facts);
    return [[member.id, { absentSince, startedAt, since, fewest, wasRequested, original }]];
  });
  return entries.length > 0 ? new Map(entries) : undefined;
}

function groupNamesOf(id: string, facts: Inputs['facts']): ReadonlySet<string> | undefined {
  const holdings = holdingsOf(id, facts);
  return holdings.kind === 'known' ? new Set(holdings.groups.map(({ name }) => name)) : undefined;
}

/** The groups that the store has placed on the member since its evacuation began. */
export function arrivalsOn(
  { id }: Target,
  { facts, memory }: Pick<RemovalContext, 'facts' | 'memory'>,
): readonly string[] {
  const evacuation = memory.evacuations?.get(id);
  const held = groupNamesOf(id, facts);
  return evacuation?.wasRequested === true && evacuation.original && held
    ? [...held.difference(evacuation.original)]
    : [];
}

function isRequested(id: string, { startedAt }: Evacuation, last: Memory['lastEvacuation']): boolean {
  return last?.member === id && last.at >= startedAt;
}

/** Whether the next step towards `spec.replicas` deletes the member's pod. */
function stopsNext({ pod }: Target, { facts, settings: { size } }: Inputs): boolean {
  const set = size && facts.sets.get(size.set);
  if (!size || typeof set !== 'object' || size.replicas >= set.replicas) return false;
  return pod === podName(set.name, set.start + set.replicas - 1);
}

/** When the member's evacuation counts as stuck, in monotonic milliseconds. Infinity if none is tracked. */
export function evacuationDueAt({ id }: Target, { evacuations }: Memory): number {
  return (evacuations?.get(id)?.since ?? Infinity) + evacuationDeadline;
}
