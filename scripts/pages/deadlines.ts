import { alertDeadlines, deadlines, waitKinds } from '../../src/api/deadlines.ts';
import { withTable } from './generated-table.ts';

/** docs/reference/deadlines.md with its table. */
export function deadlinesPage(page: string): string {
  const rows = [
    ...Object.entries(waitKinds).map(([kind, { after, from, result }]) =>
      row(kind, `${duration(after)} after ${from}`, result),
    ),
    ...Object.entries(alertDeadlines).map(([alert, after]) => row(alert, duration(after), 'The alert')),
  ];
  return withTable(page, ['Wait or alert', 'Reasons', 'Deadline', 'Then'], rows);
}

function row(name: string, deadline: string, result: string): readonly string[] {
  const reasons = Object.entries(deadlines).filter(([, names]) => names.some((each) => each === name));
  return [`\`${name}\``, reasons.map(([reason]) => `\`${reason}\``).join(', '), deadline, result];
}

function duration(milliseconds: number): string {
  return milliseconds < 3_600_000 ? `${milliseconds / 60_000} min` : `${milliseconds / 3_600_000} h`;
}
