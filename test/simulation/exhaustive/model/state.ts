/** A pod's phase: running, terminating or absent (404). A pod name cycles through them in this order. */
export type PodPhase = 'r' | 't' | 'a';

/**
 * One StatefulSet `arc` with `pods.length` ordinals, its Raft nodes and one operator, between two 10 s ticks. A state
 * holds only what a later step can distinguish: times are relative and capped at the longest delay, and terms,
 * generations and UIDs are kept only as equal or different. It is therefore its own canonical form. Sets of ordinals
 * are bit masks, and per-ordinal values are strings with one character each.
 */
export interface State {
  /** `spec.replicas` of the StatefulSet. */
  readonly replicas: number;
  /** The StatefulSet controller has observed the latest spec. */
  readonly observed: boolean;
  /** Undelivered StatefulSet watch events, in order. Each is one digit: the new replica count. */
  readonly setEvents: string;
  readonly knownReplicas: number;
  /** Phases, by ordinal. */
  readonly pods: string;
  /** Undelivered pod watch events, in order. Each is the ordinal of a pod that entered its next phase. */
  readonly podEvents: string;
  readonly knownPods: string;
  /** The running processes. On a lost node, a process can outlive its pod object. */
  readonly alive: number;
  /** The committed voters. */
  readonly members: number;
  /** The voter whose removal is in the log but not committed. */
  readonly pending: number | undefined;
  readonly leader: number | undefined;
  /** Ordinals from this one up have been undesired for at least a tick. Ground truth, for the oracle only. */
  readonly undesiredFrom: number;
  /** The operator's absence and silence timers, by ordinal (`compact-memory.ts`). */
  readonly absenceTimers: string;
  /** The member of `status.removal`. */
  readonly removal: number | undefined;
  readonly flight: Flight;
  /** The operator has verified that the member in `status.removal` is removed. */
  readonly isVerified: boolean;
  /**
   * By ordinal. 0: no failed removal. 1: a removal failed. 2 and 3: it failed, with one or two ticks of backoff left.
   */
  readonly failures: string;
  readonly progress: Progress;
  readonly wire: OnTheWire | undefined;
  /** The remaining budgets. */
  readonly scales: number;
  readonly faults: number;
}

/**
 * What the operator knows about `status.removal`: not seen yet, sent by this process or found in the status (in this
 * tick or the one before), or timed out.
 */
export type Flight = 'none' | 'unseen' | 'sent' | 'sent before' | 'found' | 'found before' | 'overdue';

/** The operator's progress with one removal. */
export type Progress =
  | { readonly kind: 'idle' }
  /** The operator intends to remove `target`, and has polled the store again. */
  | { readonly kind: 'polled'; readonly target: number; readonly truth: TruthOfTarget; readonly poll: Poll }
  /** It has also read the StatefulSet, whose generation matched the cache. */
  | {
      readonly kind: 'read';
      readonly target: number;
      readonly truth: TruthOfTarget;
      readonly poll: Poll;
      readonly replicas: number;
      readonly observed: boolean;
      /** Whether the target had been undesired for the whole delay by then. Ground truth, for the oracle only. */
      readonly undesired: boolean;
    }
  /** The record is written, and the request will go to `leader`. `late`: the fence has expired. */
  | { readonly kind: 'begun'; readonly target: number; readonly leader: number; readonly late: boolean };

/**
 * The target's true state during the poll, for the oracle only. `present`: its pod existed, so the cache was stale.
 * `gone`: the pod was gone. `alive`: the pod was gone, but its process was still running.
 */
export type TruthOfTarget = 'present' | 'gone' | 'alive';

/** The result of a poll of the store. */
export interface Poll {
  /** The poll is at least a tick old. */
  readonly late: boolean;
  readonly leader: number;
  readonly members: number;
  /** The pods whose responses count. Excludes those that the operator has since seen deleted or replaced. */
  readonly responding: number;
  /** An uncommitted removal in the leader's log. While there is one, nothing can be confirmed. */
  readonly pending: number | undefined;
  /** The polled leader has been the leader ever since. */
  readonly isSameLeader: boolean;
}

/** A DELETE that has neither arrived nor timed out, and its age in ticks. */
export interface OnTheWire {
  readonly target: number;
  readonly leader: number;
  readonly ticks: number;
}

export interface Scope {
  readonly voters: number;
  readonly scales: number;
  readonly faults: number;
  /** Whether the store reports each member's last heartbeat. */
  readonly hasHeartbeats: boolean;
  /** Reads are confirmed by a quorum, and show a configuration only once it is committed (etcd). */
  readonly linearizable: boolean;
  /** The maximum number of events by which a watch may lag. */
  readonly lag: number;
}

export const idle: Progress = { kind: 'idle' };

/** A healthy cluster that the operator has already reconciled. */
export function initial({ voters, scales, faults }: Scope): State {
  const all = 2 ** voters - 1;
  return {
    replicas: voters,
    observed: true,
    setEvents: '',
    knownReplicas: voters,
    pods: 'r'.repeat(voters),
    podEvents: '',
    knownPods: 'r'.repeat(voters),
    alive: all,
    members: all,
    pending: undefined,
    leader: 0,
    undesiredFrom: voters,
    absenceTimers: '-'.repeat(voters),
    removal: undefined,
    flight: 'none',
    isVerified: false,
    failures: '0'.repeat(voters),
    progress: idle,
    wire: undefined,
    scales,
    faults,
  };
}

/** Clears the fields that can no longer affect anything. */
export function canonical(state: State): State {
  const isInFlight = state.removal !== undefined;
  const flight = isInFlight ? state.flight : 'none';
  const isVerified = isInFlight && state.isVerified;
  const isCanonical = flight === state.flight && isVerified === state.isVerified;
  return isCanonical ? state : { ...state, flight, isVerified };
}
