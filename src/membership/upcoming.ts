import { clauses } from './clauses/clauses.ts';
import { settled } from './clauses/kubernetes-clauses.ts';
import { silent } from './clauses/store-clauses.ts';
import { byTurn, memberTargets } from './clauses/target.ts';
import type { Target } from './clauses/target.ts';
import type { Context } from './context.ts';
import type { Intention } from './order.ts';

/** Whom cached reads will suggest at `at`, monotonic milliseconds, if nothing but time changes until then. */
export interface Upcoming {
  readonly intention: Intention;
  readonly at: number;
  /** The member whose removal is begun before; undefined: nobody's. */
  readonly after: string | undefined;
}

/** Those who become due so soon after each other go by turn. Milliseconds. */
export const together = 100;

/**
 * Who is next after `chosen`, if only the settling delay or the store's silence is still awaited. It saves a look whether
 * there is anything to do; what may be done only fresh reads say, of every clause.
 */
export function upcomingAfter(chosen: Target | undefined, context: Context): Upcoming | undefined {
  if (context.memory.sightings.size === 0) return undefined;
  const waiting = memberTargets(context)
    .filter(({ id, sightingKey }) => id !== chosen?.id && context.memory.sightings.has(sightingKey))
    .map((target) => ({ target, at: dueAt(target, context) }))
    .filter(({ at }) => at < Infinity);
  const earliest = Math.min(...waiting.map(({ at }) => at));
  const [next] = waiting
    .filter(({ at }) => at <= earliest + together)
    .toSorted((a, b) => byTurn(context)(a.target, b.target));
  if (!next) return undefined;
  const { id, pod } = next.target;
  return { intention: { kind: 'confirm', id, pod }, at: next.at, after: chosen?.id };
}

/** When the clauses that only time keeps from holding will hold; Infinity: others do not, or nobody knows. */
function dueAt(target: Target, context: Context): number {
  const waits = [settled, silent].map((holds) => holds(target, context));
  const isOnlyWaiting = waits.every((refusal) => refusal === undefined || refusal.reason === 'Settling');
  const others = clauses.filter(([, holds]) => holds !== settled && holds !== silent);
  if (!isOnlyWaiting || others.some(([, holds]) => holds(target, context) !== undefined)) return Infinity;
  return Math.max(context.now.monotonic, ...waits.map((refusal) => (refusal ? (refusal.until ?? Infinity) : 0)));
}
