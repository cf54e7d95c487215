import type { End } from '../scenarios/end.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import type { Stage } from '../scenarios/stage.ts';

/** Counts by member ID. */
type Counts = Readonly<Record<string, number>>;

/** The final state of a scenario, which must be the same for the baseline and every variation. */
export interface Ending extends End {
  /** How often each member left the committed configuration. */
  readonly departures: Counts;
}

/**
 * Scenarios in which users scale back up, or delete the RaftCluster, while a removal is in flight. Which members are
 * removed then depends on the operator's speed, so only the reported removals are checked against what happened.
 */
const races = new Set(['8a', '8b', '8c', '34a', '42']);

export function endingOf({ end }: Scenario, stage: Stage): Ending {
  return { ...end(stage), departures: departuresOf(stage) };
}

/** Describes each difference from the baseline. */
export function differences({ number }: Scenario, expected: Ending, shown: Ending): readonly string[] {
  const { removed, departures, ...state } = expected;
  const differing = Object.entries(state).flatMap(([part, was]) => compare(part, was, Reflect.get(shown, part)));
  const counted = [
    ...compare('removed', removed, shown.removed),
    ...compare('departures', departures, shown.departures),
  ];
  const overreported = isAtMost(shown.removed, shown.departures)
    ? []
    : ['the status reports more removals than happened'];
  return [...differing, ...(races.has(number) ? [] : counted), ...overreported];
}

function compare(part: string, was: unknown, is: unknown): readonly string[] {
  const [before, now] = [JSON.stringify(was), JSON.stringify(is)];
  return before === now ? [] : [`${part} at the end: ${now}, baseline: ${before}`];
}

function isAtMost(times: Counts, limits: Counts): boolean {
  return Object.entries(times).every(([id, count]) => count <= (limits[id] ?? 0));
}

function departuresOf({ world }: Stage): Counts {
  const counts = new Map<string, number>();
  let before: readonly string[] = [];
  for (const { payload } of world.store.ledger.real?.entries ?? []) {
    if (payload.kind !== 'configuration') continue;
    const now = payload.configuration.map(({ id }) => id);
    for (const id of before) if (!now.includes(id)) counts.set(id, (counts.get(id) ?? 0) + 1);
    before = now;
  }
  return Object.fromEntries([...counts].toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
