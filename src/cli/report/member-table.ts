/** The table of members, in full and as it fits on one screen. */
import { counted } from '../../api/text.ts';
import { textOf } from '../io/layout.ts';
import type { Span } from '../io/layout.ts';
import type { CommandOutcome } from '../io/outcome.ts';
import { screenSize, table } from '../io/terminal.ts';
import type { Line } from '../io/terminal.ts';
import type { MemberReport } from '../diagnosis/members.ts';
import type { Report } from '../diagnosis/report.ts';

/** A member, or a pod that is not known to be one. */
type Row = Pick<MemberReport, 'name' | 'podStatus'> & Partial<MemberReport>;

const tones: Readonly<Record<MemberReport['state'], CommandOutcome>> = {
  live: 'healthy',
  dead: 'findings',
  'not live': 'findings',
  responding: 'findings',
  sealed: 'findings',
  unknown: 'unknown',
};

const cells = {
  MEMBER: ({ name }) => name,
  ROLE: ({ role = '-' }) => role,
  POD: ({ podStatus }) => podStatus,
  STATE: ({ state }) => (state === undefined ? 'not listed' : { text: state, tone: tones[state] }),
  NODE: ({ node = '' }) => node,
  ZONE: ({ zone = '' }) => zone,
  VERSION: ({ version = '' }) => version,
  TEMPLATE: ({ isOutdated }) => (isOutdated === undefined ? '' : isOutdated ? 'outdated' : 'current'),
  REASON: ({ reason = '' }) => reason,
} satisfies Record<string, (row: Row) => Span>;

type Column = keyof typeof cells;

const columns: readonly Column[] = ['MEMBER', 'ROLE', 'POD', 'STATE', 'NODE', 'ZONE', 'VERSION', 'TEMPLATE', 'REASON'];

/** Nodes and zones get a table of their own if they do not fit, as the node names of cloud providers often do not. */
export function fullTable(report: Report): readonly Line[] {
  const rows = rowsOf(report);
  if (rows.length === 0) return [];
  const used = usedColumns(rows);
  const places = used.filter((column) => column === 'NODE' || column === 'ZONE');
  if (places.length === 0 || fits(rows, used)) return tableOf(rows, used);
  const scheduled = rows.filter(({ node }) => node !== undefined);
  const nodes = [...Map.groupBy(scheduled, ({ node }) => node).values()].map((group) =>
    group
      .slice(0, 1)
      .flatMap((row) => places.map((column) => cells[column](row)))
      .concat(group.map(({ name }) => name).join(', ')),
  );
  const others = used.filter((column) => column !== 'NODE' && column !== 'ZONE');
  return [...tableOf(rows, others), '', ...table([[...places, 'MEMBERS'], ...nodes])];
}

/** A larger store shows the members that need attention. */
const maxRows = 7;

/** Leaves out the columns that do not fit, and first those in which all members agree. */
export function briefTable(report: Report): { readonly lines: readonly Line[]; readonly isComplete: boolean } {
  const all = rowsOf(report);
  if (all.length === 0) return { lines: [], isComplete: true };
  const urgent = all.toSorted((a, b) => Number(isUnremarkable(a)) - Number(isUnremarkable(b)));
  const hidden = all.length > maxRows ? urgent.slice(maxRows - 1) : [];
  const rows = all.filter((row) => !hidden.includes(row));
  const used = usedColumns(rows);
  const differs = (column: Column) => new Set(rows.map((row) => cells[column](row)).filter(Boolean)).size > 1;
  const optional = (['TEMPLATE', 'VERSION', 'NODE', 'ZONE'] as const).toSorted(
    (a, b) => Number(differs(b)) - Number(differs(a)),
  );
  let shown = used.filter((column) => columns.indexOf(column) <= columns.indexOf('STATE'));
  for (const column of ['REASON', ...optional]) {
    const wider = used.filter((each) => each === column || shown.includes(each));
    if (fits(rows, wider)) shown = wider;
  }
  const live = hidden.filter(({ state }) => state === 'live').length;
  const rest = hidden.length > 0 ? [`${counted(hidden.length, 'more member')}, ${live} of them live.`] : [];
  return { lines: [...tableOf(rows, shown), ...rest], isComplete: hidden.length === 0 && shown.length === used.length };
}

function isUnremarkable({ state, role, replicaProblem }: Row): boolean {
  return state === 'live' && role !== 'leader' && replicaProblem === undefined;
}

function rowsOf({ members, otherPods = [] }: Report): readonly Row[] {
  return [...members, ...otherPods];
}

function usedColumns(rows: readonly Row[]): readonly Column[] {
  const hasMembers = rows.some(({ role }) => role !== undefined);
  return columns
    .filter((column) => hasMembers || (column !== 'ROLE' && column !== 'STATE'))
    .filter((column) => rows.some((row) => cells[column](row) !== ''));
}

function tableOf(rows: readonly Row[], shown: readonly Column[]): readonly Line[] {
  // The empty last column keeps a terminal from wrapping the one before it.
  return table([[...shown, ''], ...rows.map((row) => [...shown.map((column) => cells[column](row)), ''])]);
}

function fits(rows: readonly Row[], shown: readonly Column[]): boolean {
  const widths = shown.map((column) =>
    Math.max(column.length, ...rows.map((row) => textOf(cells[column](row)).length)),
  );
  return widths.reduce((sum, width) => sum + 2 + width) <= screenSize.columns;
}
