import type { Deletion } from '../invariants/deletions.ts';
import type { Timing } from './timings.ts';

/** One scenario's contribution to the summary. */
export interface SceneResult {
  readonly title: string;
  readonly seconds: number;
  readonly deletions: readonly Deletion[];
  readonly unexpected: number;
  readonly timings: readonly Timing[];
  /** One for each store that counts its data. */
  readonly data: readonly DataCounts[];
}

/** What a store acknowledged, and how much of it was read back unchanged. */
export interface DataCounts {
  readonly messagesWritten: number;
  readonly messagesRead: number;
  readonly positionsWritten: number;
  readonly positionsRead: number;
}

/** The results of a run as a table. The last line is JSON, for scripts. */
export function summarize(results: readonly SceneResult[]): string {
  const rows = results.map(({ title, seconds, deletions, unexpected }) => [
    title,
    seconds.toFixed(0),
    String(deletions.length),
    String(unexpected),
  ]);
  const timings = results.flatMap((result) =>
    result.timings.map((timing) => ({ ...timing, where: `${result.title}: ${timing.member}` })),
  );
  const figures = { toSendMs: spread(timings, 'toSend'), toProofMs: spread(timings, 'toProof') };
  const deletes = results.reduce((sum, { deletions }) => sum + deletions.length, 0);
  const unexpected = results.reduce((sum, result) => sum + result.unexpected, 0);
  return [
    ...aligned([['scenario', 'seconds', 'DELETEs', 'unexpected'], ...rows]),
    '',
    ...results.flatMap(readBackLines),
    `allowed → received by the store:  ${formatSpread(figures.toSendMs)}`,
    `received by the store → verified: ${formatSpread(figures.toProofMs)}`,
    JSON.stringify({ scenarios: results.length, deletes, unexpected, ...figures }),
  ].join('\n');
}

function readBackLines({ title, seconds, data }: SceneResult): readonly string[] {
  return data.map(
    ({ messagesRead, messagesWritten, positionsRead, positionsWritten }) =>
      `read back ${messagesRead}/${messagesWritten} messages, ${positionsRead}/${positionsWritten} positions, ${seconds.toFixed(0)} s: ${title}`,
  );
}

interface Spread {
  readonly count: number;
  readonly median: number;
  readonly worst: number;
  readonly worstOf: string;
}

function spread(timings: readonly (Timing & { readonly where: string })[], which: 'toSend' | 'toProof'): Spread {
  const known = timings.flatMap(({ where, [which]: value }) => (value === undefined ? [] : [{ where, value }]));
  const sorted = known.toSorted((a, b) => a.value - b.value);
  const [median, worst] = [sorted[sorted.length >> 1], sorted.at(-1)];
  return {
    count: sorted.length,
    median: Math.round(median?.value ?? 0),
    worst: Math.round(worst?.value ?? 0),
    worstOf: worst?.where ?? '',
  };
}

function formatSpread({ count, median, worst, worstOf }: Spread): string {
  return `median ${median} ms, worst ${worst} ms (${worstOf}) over ${count} removals`;
}

function aligned(rows: readonly (readonly string[])[]): readonly string[] {
  const width = Math.max(...rows.map(([title = '']) => title.length));
  return rows.map(
    ([title = '', ...numbers]) => `${title.padEnd(width)} ${numbers.map((number) => number.padStart(11)).join('')}`,
  );
}
