import type { StoreType } from '../../world/world.ts';
import type { Report } from './reports.ts';
import { longestGap } from './sources.ts';
import type { Span } from './spans.ts';

/** The periods that the reports to one process cover without a break, oldest first. */
export function observedIn(reports: readonly Report[], store: StoreType | undefined): readonly Span[] {
  const spans: { readonly from: number; to: number }[] = [];
  for (const [index, report] of reports.entries()) {
    const [span, last] = [spans.at(-1), reports[index - 1]];
    if (span && last && continues(last, report, store)) span.to = Math.max(span.to, report.deliveredAt);
    else spans.push({ from: report.at, to: report.deliveredAt });
  }
  return spans;
}

function continues(last: Report, next: Report, store: StoreType | undefined): boolean {
  // The records of every simulated store are cumulative, so no gap within one reign is a break.
  if (last.reign === next.reign) return true;
  // Vault reports no term.
  return store === 'Vault' && last.leader === next.leader && next.sentAt - last.deliveredAt <= longestGap;
}

/** The latest time since which the spans cover `duration` milliseconds, if they do. An overlap counts once. */
export function startOfLast(duration: number, spans: readonly Span[]): number | undefined {
  let [left, reached] = [duration, Infinity];
  for (const { from, to } of spans.toSorted((one, other) => other.to - one.to)) {
    const end = Math.min(to, reached);
    if (end - from >= left) return end - left;
    left -= Math.max(end - from, 0);
    reached = Math.min(reached, from);
  }
  return undefined;
}
