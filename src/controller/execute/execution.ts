import type { Action, Confirmed } from '../../membership/model/action.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { AdminAccess } from '../admin/admin-access.ts';
import type { ReportableCluster } from '../cache/projections.ts';

/** What the executor gives a handler once the action is recorded and has passed the fence. */
export interface Execution<A extends Action> {
  readonly action: Confirmed<A>;
  /** With the action's record in its status. */
  readonly cluster: ReportableCluster;
  readonly log: Log;
}

/** The execution of an action that is sent to the store's leader. */
export interface StoreExecution<A extends Action> extends Execution<A> {
  readonly access: AdminAccess;
  readonly leader: Parameters<AdminAccess['removeNode']>[0];
  /** Checks the fence again. The driver calls it in the turn in which it writes the request. */
  readonly mayStillSend: () => boolean;
  /** Aborts when the operator stops. */
  readonly signal: AbortSignal;
}

/** Admission webhooks may take 30 s, and the API server ends a write after 34 s. Milliseconds. */
export const admissionTimeout = 35_000;
/** How long a reconcile waits for such a write. Short, because a removal or the status may be waiting. Milliseconds. */
const foregroundWait = 1000;

/**
 * Whether `request` succeeded within a second. Throws if it failed by then. Otherwise it continues in the background, and
 * `onLate` is called when it ends, so the request has to report its own failure.
 */
export async function finishesSoon(request: Promise<void>, clock: Clock, onLate: () => void): Promise<boolean> {
  const late = Promise.withResolvers<boolean>();
  const timer = clock.after(foregroundWait, () => {
    late.resolve(false);
    void request.then(onLate, onLate);
  });
  try {
    return await Promise.race([request.then(() => true), late.promise]);
  } finally {
    timer.cancel();
  }
}
