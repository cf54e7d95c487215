import { clauses } from '../checks/removal-checks.ts';
import { settled } from '../checks/kubernetes-checks.ts';
import { silent } from '../checks/store-checks.ts';
import { byTurn, memberTargets } from '../state/target.ts';
import type { Target } from '../state/target.ts';
import type { Context } from '../state/context.ts';
import type { Upcoming } from '../state/memory.ts';
import { intentToRemove } from '../model/action.ts';

/** Those who become due so soon after each other go by turn. Milliseconds. */
export const together = 100;

/**
 * Who is next after `chosen`, if only the settling delay or the store's silence is still awaited. It saves a look whether
 * there is anything to do; what may be done only fresh reads say, of every clause.
 */
export function upcomingAfter(chosen: Target | undefined, context: Context): Upcoming | undefined {
  if (context.memory.absenceTimers.size === 0) return undefined;
  const waiting = memberTargets(context)
    .filter(({ id, absenceKey }) => id !== chosen?.id && context.memory.absenceTimers.has(absenceKey))
    .map((target) => ({ target, at: dueAt(target, context) }))
    .filter(({ at }) => at < Infinity);
  const earliest = Math.min(...waiting.map(({ at }) => at));
  const [next] = waiting
    .filter(({ at }) => at <= earliest + together)
    .toSorted((a, b) => byTurn(context)(a.target, b.target));
  if (!next) return undefined;
  return { intent: intentToRemove(next.target), at: next.at, after: chosen?.id };
}

/** When the clauses that only time keeps from holding will hold; Infinity: others do not, or nobody knows. */
function dueAt(target: Target, context: Context): number {
  const waits = [settled, silent].map((holds) => holds(target, context));
  const isOnlyWaiting = waits.every((refusal) => refusal === undefined || refusal.reason === 'Settling');
  const others = clauses.filter(([, holds]) => holds !== settled && holds !== silent);
  if (!isOnlyWaiting || others.some(([, holds]) => holds(target, context) !== undefined)) return Infinity;
  return Math.max(context.now.monotonic, ...waits.map((refusal) => (refusal ? (refusal.until ?? Infinity) : 0)));
}
