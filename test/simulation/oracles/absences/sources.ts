import type { KubeHistory } from '../kube-history.ts';
import type { Reports } from './reports.ts';
import type { Watches } from './watches.ts';

/** What happened in Kubernetes, and what of the world has reached each operator process. */
export interface Sources {
  readonly history: KubeHistory;
  readonly reports: Reports;
  readonly watches: Watches;
}

/** The real length of a second on an operator's clock, which may be 10% fast or slow. */
export const second = { shortest: 0.9, longest: 1 / 0.9 } as const;

/** An operator may bridge 15 s between two reports, which covers an election. Real milliseconds. */
export const longestGap = 15_000 * second.longest;
