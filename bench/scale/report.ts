import { median, printTable } from '../table.ts';
import type { Contestant } from './lane/contestants.ts';
import type { Lane } from './play-lane.ts';

/** What is printed, in this order; the names are those of lane/phases.ts. */
const rows: readonly (readonly [title: string, of: (lane: Lane) => number, unit: string])[] = [
  ['start until all are looked at', figure('start'), 's'],
  ['at rest: processor time a minute', figure('processor'), 's'],
  ['at rest: requests to the store a minute', figure('requests'), ''],
  ['at rest: new connections a minute', figure('connections'), ''],
  ['longest that a member was not asked', figure('pause'), 's'],
  ['at rest: memory (RSS)', figure('memory'), 'MB'],
  ['memory at most until then', figure('peak'), 'MB'],
  ['slowest /livez', figure('livez'), 'ms'],
  ['/metrics', figure('scrape'), 'ms'],
  ['slowest /livez meanwhile', figure('livezScraped'), 'ms'],
  ['due to removal, median', ({ late }) => median(late), 'ms'],
  [
    'due to removal, 99 of 100 within',
    ({ late }) => late.toSorted((a, b) => a - b)[Math.floor(late.length * 0.99)] ?? Number.NaN,
    'ms',
  ],
  ['removals sent early', figure('early'), ''],
  ['at once: removals', figure('removals'), ''],
  ['at once: due to the last one done', figure('seconds'), 's'],
  ['at once: due to the last one proven', figure('proven'), 's'],
  ['at once: writes of the status', figure('writes'), ''],
  ['at once: removals missing', figure('missing'), ''],
  ['at once: two under way in one cluster', figure('overlaps'), ''],
  ['live voters removed', figure('wrong'), ''],
  ['a removal: processor time', figure('processorEach'), 'ms'],
  ['a removal: requests to the store', figure('requestsEach'), ''],
  ['a removal: writes of the status', figure('writesEach'), ''],
  ['events of removals lost', figure('untold'), ''],
  ['memory at most, with the removals', figure('highest'), 'MB'],
  ['load average of the machine, 5 minutes', figure('load'), ''],
];

function figure(name: string): (lane: Lane) => number {
  return ({ figures }) => figures[name] ?? Number.NaN;
}

/** Medians, with the lowest and the highest where there were several rounds; the ratio is to the first peer. */
export function printFigures(run: string, lanes: ReadonlyMap<Contestant, readonly Lane[]>): void {
  const [ours = [], peer] = lanes.values();
  const title = `${run}: ${[...lanes.keys()].join(' | ')}`;
  printTable(
    title,
    rows
      .filter(([, of]) => ours.some((lane) => !Number.isNaN(of(lane))))
      .map(([name, of, unit]) => {
        const each = [...lanes.values()].map((found) => said(found.map(of), unit)).join(' | ');
        const ratio = peer ? median(ours.map(of)) / median(peer.map(of)) : Number.NaN;
        return [name, Number.isFinite(ratio) ? `${each} | ratio ${ratio.toFixed(2)}` : each];
      }),
  );
}

function said(values: readonly number[], unit: string): string {
  if (values.every(Number.isNaN)) return '-';
  const short = (value: number): string => String(value < 100 ? Number(value.toPrecision(3)) : Math.round(value));
  const spread = values.length > 1 ? ` (${short(Math.min(...values))} to ${short(Math.max(...values))})` : '';
  return `${short(median(values))}${spread} ${unit}`.trim();
}
