import type { Line } from '../engine/trace.ts';
import type { AnyObject, ClusterObject } from '../kubernetes/storage/objects-of.ts';
import { runScenario } from '../scenarios/run-scenario.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import type { Stage } from '../scenarios/stage.ts';
import type { StoreType } from '../world/world.ts';

/** Everything that the operator reported in one run of a scenario. */
export interface Recording {
  readonly scenario: Scenario;
  /** In its final state. */
  readonly stage: Stage;
  /** Every stored version of each RaftCluster, by name. */
  readonly versions: ReadonlyMap<string, readonly Version[]>;
  /** By event time, as `kubectl events` sorts them. */
  readonly events: readonly RecordedEvent[];
  readonly log: readonly LogLine[];
  readonly failures: readonly string[];
}

export interface Version {
  readonly object: ClusterObject;
  /** Until the next write. Virtual milliseconds. */
  readonly duration: number;
}

/** An event as it was created. Repeats only update its series. */
export interface RecordedEvent extends AnyObject {
  readonly type: string;
  readonly eventTime: string;
  readonly reason: string;
  readonly note: string;
  readonly regarding: { readonly name: string };
}

export interface LogLine {
  /** Virtual milliseconds. */
  readonly at: number;
  readonly message: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

/** Runs a scenario with a fixed seed. */
export async function record(scenario: Scenario, store: StoreType): Promise<Recording> {
  const writes = new Map<string, { readonly object: ClusterObject; readonly at: number }[]>();
  const created: RecordedEvent[] = [];
  const { stage, failures } = await runScenario(scenario, {
    seed: 1,
    store,
    prepare: ({ world }) => {
      const { objects } = world.kubernetes;
      objects.watch('raftclusters', ({ after, shown, at }) => {
        if (after) writes.set(shown.name, [...(writes.get(shown.name) ?? []), { object: after.object, at }]);
      });
      objects.watch('events', ({ before, after }) => {
        if (before === undefined && after) created.push(after.object as RecordedEvent);
      });
    },
  });
  const { now, trace } = stage.world;
  const versions = new Map(
    Array.from(writes, ([name, written]) => [
      name,
      written.map(({ object, at }, index) => ({ object, duration: (written[index + 1]?.at ?? now) - at })),
    ]),
  );
  const events = created.toSorted((a, b) => (a.eventTime < b.eventTime ? -1 : 1));
  return { scenario, stage, versions, events, log: trace.lines.flatMap(parseLogLine), failures };
}

/** Simulated operators trace their log as `info: Removal response: removed {"raftCluster":"arc/arc"}`. */
function parseLogLine({ at, who, what }: Line): readonly LogLine[] {
  const { message, fields } = /^(?:info|warn|error): (?<message>.*?) (?<fields>\{.*\})$/s.exec(what)?.groups ?? {};
  if (!who.startsWith('operator-') || message === undefined || fields === undefined) return [];
  return [{ at, message, fields: JSON.parse(fields) as LogLine['fields'] }];
}
