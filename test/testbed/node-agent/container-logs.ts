import { readFileSync } from 'node:fs';

import type { Managed } from '../processes.ts';

/** A kubelet's `/containerLogs`, given the runs of the container, oldest first. Undefined if there is no such run. */
export function containerLog(runs: readonly Managed[], query: URLSearchParams): Buffer | undefined {
  const index = query.get('previous') === 'true' ? runs.findLastIndex(({ over }) => over) : runs.length - 1;
  const run = runs[index];
  if (!run) return undefined;
  const output = readFileSync(run.log).subarray(run.logStart, runs[index + 1]?.logStart);
  return served(output.toString(), run.startedAt, query);
}

/** Applies `timestamps`, `tailLines` and `limitBytes`, which cuts off the end. `startedAt` is wall time in milliseconds. */
export function served(output: string, startedAt: number, query: URLSearchParams): Buffer {
  let time = startedAt;
  const lines = (output.match(/.*\n|.+/g) ?? []).map((line) => {
    time = timeIn(line) ?? time;
    return query.get('timestamps') === 'true' ? `${new Date(time).toISOString()} ${line}` : line;
  });
  const tail = lines.slice(Math.max(0, lines.length - Number(query.get('tailLines') ?? Infinity)));
  return Buffer.from(tail.join('')).subarray(0, Number(query.get('limitBytes') ?? Infinity));
}

/** A process writes straight to its file, so only the line itself can tell when. Without a zone, the time is local. */
function timeIn(line: string): number | undefined {
  const [, date, time] =
    /^(?:.{0,30}?|\{.*"time":")(\d{4}[-/]\d\d[-/]\d\d)[T ]([\d:.]+(?:Z|[+-][\d:]+)?)/.exec(line) ?? [];
  return Date.parse(`${date?.replaceAll('/', '-')}T${time}`) || undefined;
}
