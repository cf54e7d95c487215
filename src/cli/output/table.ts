import { escapeText } from './escape.ts';
import type { Line, Span } from './terminal.ts';

/** Rows with aligned columns. */
export function table(rows: readonly (readonly Span[])[]): readonly Line[] {
  const widthOf = (cell: Span = '') => escapeText(typeof cell === 'string' ? cell : cell.text).length;
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => widthOf(row[column]))));
  return rows.map((row) =>
    row.flatMap((cell, column) => [cell, ' '.repeat((widths[column] ?? 0) - widthOf(cell) + 2)]),
  );
}
