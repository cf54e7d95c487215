import { stalledReasons } from '../../src/api/stalled-reasons.ts';
import { withTable } from './generated-table.ts';

/** docs/runbooks/stalled.md with its table of reasons. */
export function stalledPage(page: string): string {
  const rows = Object.entries(stalledReasons).map(([reason, work]) => [`\`${reason}\``, work]);
  return withTable(page, ['Reason', 'Stops'], rows);
}
