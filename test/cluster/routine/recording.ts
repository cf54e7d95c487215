import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const FILE = join(import.meta.dirname, 'recording.jsonl');

/** Seconds between two samples. */
export const STEP = 5;

/** One run of the operations. */
export interface Recording {
  /** The time of the first sample, in milliseconds since the epoch. */
  readonly start: number;
  readonly samples: number;
  /** The sample before the pods of the outage were deleted. */
  readonly outage: number;
  readonly series: readonly Series[];
  readonly changes: readonly Change[];
}

/** In the notation of `promtool test rules`. */
export interface Series {
  readonly series: string;
  readonly values: string;
}

/** A pod or a StatefulSet, from this sample on. */
export interface Change {
  readonly sample: number;
  readonly namespace: string;
  readonly name: string;
  /** Absent once it is deleted. */
  readonly object?: object | undefined;
}

/** One line for each series and change, which keeps the file small and its differences readable. */
export function writeRecording({ series, changes, ...head }: Recording): void {
  writeFileSync(FILE, [head, ...series, ...changes].map((line) => `${JSON.stringify(line)}\n`).join(''));
}

export function readRecording(): Recording {
  const [head, ...lines] = readFileSync(FILE, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown) as [Recording, ...(Series | Change)[]];
  return {
    ...head,
    series: lines.filter((line) => 'series' in line),
    changes: lines.filter((line) => 'sample' in line),
  };
}

/** `values` has one entry for each sample, which is undefined while the series does not exist. */
export function seriesOf(
  metric: string,
  labels: Readonly<Record<string, string>>,
  values: readonly (number | undefined)[],
): Series {
  const runs: { readonly value: number | undefined; length: number }[] = [];
  for (const value of values) {
    const last = runs.at(-1);
    if (last && last.value === value) last.length++;
    else runs.push({ value, length: 1 });
  }
  const words = runs.map(({ value, length }) => {
    if (value !== undefined) return `${value}x${length - 1}`;
    return length > 1 ? `stale _x${length - 1}` : 'stale';
  });
  const pairs = Object.entries(labels).map(([label, value]) => `${label}="${value}"`);
  return { series: `${metric}{${pairs.join(',')}}`, values: words.join(' ') };
}
