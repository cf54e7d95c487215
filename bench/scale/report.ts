import { median, printTable } from '../table.ts';
import type { OperatorName } from './run/operators.ts';
import type { RunResult } from './run-isolated.ts';

/** The printed rows, in order. The figures are named in run/phases.ts and run/guards.ts. */
const rows: readonly (readonly [title: string, of: (result: RunResult) => number, unit: string])[] = [
  ['start until all are Ready', figure('start'), 's'],
  ['start: CPU until then', figure('startCpu'), 's'],
  ['start until all budgets are open', figure('guarded'), 's'],
  ['restart until every member is polled', figure('restart'), 's'],
  ['restart: CPU until then', figure('restartCpu'), 's'],
  ['at rest: CPU per minute', figure('cpu'), 's'],
  ['at rest: store requests per minute', figure('requests'), ''],
  ['at rest: API requests per minute', figure('apiRequests'), ''],
  ['at rest: new connections per minute', figure('connections'), ''],
  ['longest interval between polls of a member', figure('pause'), 's'],
  ['at rest: memory (RSS)', figure('memory'), 'MB'],
  ['peak memory until then', figure('peak'), 'MB'],
  ['slowest /livez', figure('livez'), 'ms'],
  ['/metrics', figure('scrape'), 'ms'],
  ['slowest /livez during the scrape', figure('livezScraped'), 'ms'],
  ['removal due to request sent: median', ({ late }) => median(late), 'ms'],
  [
    'removal due to request sent: p99',
    ({ late }) => late.toSorted((a, b) => a - b)[Math.floor(late.length * 0.99)] ?? Number.NaN,
    'ms',
  ],
  ['removals sent early', figure('early'), ''],
  ['at once: removals', figure('removals'), ''],
  ['at once: due until all are done', figure('seconds'), 's'],
  ['at once: due until all are verified', figure('verified'), 's'],
  ['at once: status writes', figure('writes'), ''],
  ['at once: removals missing', figure('missing'), ''],
  ['at once: overlapping removals in a cluster', figure('overlaps'), ''],
  ['live voters removed', figure('wrong'), ''],
  ['per removal: CPU', figure('cpuEach'), 'ms'],
  ['per removal: store requests', figure('requestsEach'), ''],
  ['per removal: status writes', figure('writesEach'), ''],
  ['removal events lost', figure('lostEvents'), ''],
  ['pod lost to budget closed: median', figure('closedP50'), 'ms'],
  ['pod lost to budget closed: p99', figure('closedP99'), 'ms'],
  ['pod lost to budget closed: max', figure('closedMax'), 'ms'],
  ['of those, a poll dropped the voter first', figure('dropped'), ''],
  ['pod lost to budget open on the other pods: median', figure('reopenedP50'), 'ms'],
  ['pod lost to budget open on the other pods: p99', figure('reopenedP99'), 'ms'],
  ['per lost pod: budget writes', figure('budgetWrites'), ''],
  ['silent failure to budget tightened: median', figure('silentP50'), 'ms'],
  ['silent failure to budget tightened: p99', figure('silentP99'), 'ms'],
  ['silent failure to budget tightened: max', figure('silentMax'), 'ms'],
  ['budgets of healthy clusters that changed', figure('flapped'), ''],
  ['peak memory', figure('highest'), 'MB'],
  ['load average of the machine, 5 minutes', figure('load'), ''],
];

function figure(name: string): (result: RunResult) => number {
  return ({ figures }) => figures[name] ?? Number.NaN;
}

/** Prints medians, with the range if there were several rounds, and the ratio to the first peer. */
export function printFigures(run: string, results: ReadonlyMap<OperatorName, readonly RunResult[]>): void {
  const [ours = [], peer] = results.values();
  const title = `${run}: ${[...results.keys()].join(' | ')}`;
  printTable(
    title,
    rows
      .filter(([, of]) => ours.some((result) => !Number.isNaN(of(result))))
      .map(([name, of, unit]) => {
        const each = [...results.values()].map((found) => formatted(found.map(of), unit)).join(' | ');
        const ratio = peer ? median(ours.map(of)) / median(peer.map(of)) : Number.NaN;
        return [name, Number.isFinite(ratio) ? `${each} | ratio ${ratio.toFixed(2)}` : each];
      }),
  );
}

function formatted(values: readonly number[], unit: string): string {
  if (values.every(Number.isNaN)) return '-';
  const short = (value: number): string => String(value < 100 ? Number(value.toPrecision(3)) : Math.round(value));
  const spread = values.length > 1 ? ` (${short(Math.min(...values))} to ${short(Math.max(...values))})` : '';
  return `${short(median(values))}${spread} ${unit}`.trim();
}
