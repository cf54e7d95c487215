/**
 * A store may refuse a removal for a moment, as etcd does for 5 s after a member connects. The operator then retries.
 * Scenarios cannot predict that, so they count a removal and its refused attempts as one.
 */
import type { RaftClusterStatus } from '../../../../src/api/raftcluster.ts';
import type { StoreType } from '../../../../src/api/stores.ts';
import type { Deletion } from './deletions.ts';

type Removal = Omit<NonNullable<RaftClusterStatus['removals']>[number], 'startedAt' | 'finishedAt' | 'evidence'>;
type Request = Pick<Deletion, 'member' | 'status' | 'fault'>;

interface Refusals {
  /** In the request log, which has no response bodies. */
  readonly statuses: readonly (number | undefined)[];
  /** In `status.removals`. */
  readonly answer: RegExp;
}

/** The other stores refuse only invalid requests. */
const temporary: Readonly<Partial<Record<StoreType, Refusals>>> = {
  Etcd: {
    statuses: [500, 503],
    answer: /^rejected: .*(unhealthy cluster|not enough started members)|^the node is no longer the leader/,
  },
  // Another membership change is in progress.
  Nats: { statuses: [400], answer: /^rejected: .*\(error 10202\)/ },
};

/**
 * The requests, without refusals that a successful retry followed. That success shows that they had no effect. A failure
 * that the scenario injected is not a refusal.
 */
export function withoutRefusedRequests<T extends Request>(store: StoreType, requests: readonly T[]): readonly T[] {
  return mergeRetries(
    requests,
    ({ status, fault }) => fault === undefined && temporary[store]?.statuses.includes(status) === true,
    ({ status }) => status === 200,
  );
}

/** The same for the entries of `status.removals`. */
export function withoutRefusedRemovals<T extends Removal>(store: StoreType, removals: readonly T[]): readonly T[] {
  return mergeRetries(
    removals,
    (removal) => wasRefused(store, removal),
    ({ result }) => result === 'Removed',
  );
}

export function wasRefused(store: StoreType, removal: Removal): boolean {
  return removal.result === 'NotRemoved' && temporary[store]?.answer.test(removal.answer) === true;
}

/** A retry takes the position of the first refusal, because the operator may remove other members during its backoff. */
function mergeRetries<T extends { readonly member: string }>(
  attempts: readonly T[],
  isRefusal: (attempt: T) => boolean,
  isSuccess: (attempt: T) => boolean,
): readonly T[] {
  const outcomes = attempts.map((attempt, index) => {
    const next = attempts.slice(index).find((later) => later.member === attempt.member && !isRefusal(later));
    return next && isSuccess(next) ? next : attempt;
  });
  return [...new Set(outcomes)];
}
