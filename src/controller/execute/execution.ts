import type { Action, Confirmed } from '../../membership/model/action.ts';
import type { Log } from '../../ports/log.ts';
import type { AdminAccess } from '../admin/admin-access.ts';
import type { ReportableCluster } from '../report/status-store.ts';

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
