/** The table with one row for each store, which `scan` and `status` without a name print. */
import type { OtherCommand } from '../../api/advice/command.ts';
import { step } from '../../api/advice/step.ts';
import { text } from '../../api/advice/text.ts';
import { stores } from '../../api/stores.ts';
import { table } from '../io/terminal.ts';
import type { Line } from '../io/terminal.ts';
import { summaryOf } from './data.ts';
import type { Report } from '../diagnosis/report.ts';

type Row = Parameters<typeof table>[0][number];
type Named = Pick<Report, 'namespace' | 'name' | 'store'>;

const header = ['NAMESPACE', 'NAME', 'STORE', 'VOTERS', 'LIVE', 'DEAD', 'TOLERANCE', 'STATUS'];

/** The widths do not depend on results, so each row can be printed as it arrives. */
export function overviewOf(all: readonly Named[], hasNamespaces: boolean) {
  const longest = (cell: (store: Named) => string) =>
    all.map(cell).reduce((found, each) => (each.length > found.length ? each : found), '');
  const widest = [
    longest(({ namespace }) => namespace),
    longest(({ name }) => name),
    longest(({ store }) => stores[store].name),
  ];
  const aligned = (row: Row): readonly Line[] =>
    table([header, widest, row].map((cells) => cells.slice(hasNamespaces ? 0 : 1))).slice(-1);
  return { header: aligned(header), row: (report: Report) => aligned(rowOf(report)) };
}

/** The line below the table, with the command that shows one store. */
export function detailsLine(command: OtherCommand): Line {
  return text`${step(command, { lead: 'Details:', form: 'bare', tail: '' })}`;
}

function rowOf(report: Report): Row {
  const { namespace, name, store, voters, liveVoters, deadVoters, faultTolerance, verdict } = report;
  const summary = summaryOf(report);
  const counts = [voters, liveVoters, deadVoters, faultTolerance].map((count) => String(count ?? '-'));
  const status = report.usesRaft === false ? summary : { text: summary, tone: verdict };
  return [namespace, name, stores[store].name, ...counts, status];
}
