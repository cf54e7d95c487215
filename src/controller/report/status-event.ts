import type { Reason } from '../../api/reasons.ts';
import type { EventNote } from '../../kube/event-object.ts';

/** An event about a RaftCluster, before it is known which. */
export interface StatusEvent extends Omit<EventNote, 'regarding'> {
  readonly reason: Reason;
  /** What it is about, for the log: which member, which removal. */
  readonly about?: object;
}
