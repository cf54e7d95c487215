import type { Reason } from '../../api/reasons.ts';
import type { Context } from '../state/context.ts';
import type { Trouble } from '../state/memory.ts';
import type { Absentee } from './absentees.ts';
import type { Assessment } from './assessment.ts';

/** Why a member stays whose pod is to be there. */
const wanted: ReadonlySet<Reason> = new Set(['InRange', 'MayHaveLostDisk']);

/**
 * What is not as it should be, and may mend itself without an event: looked at soon at first, then ever more seldom.
 * A member that goes from silence to an answer, say, is something new: it may be live a moment later.
 */
export function unsettledIn(
  { state, judgement, pendingRemovals, memory, now }: Context,
  assessments: readonly Assessment[],
  absentees: readonly Absentee[],
): Trouble | undefined {
  const notLive = assessments
    .filter(({ target, refusal }) => wanted.has(refusal.reason) && !judgement.live.has(target.id))
    .map(({ target: { id } }) => `${id} ${judgement.dissents.get(id) ?? 'silent'}`);
  const mayJoin = absentees
    .filter(({ inRange, why }) => inRange && !['NotClustered', 'OtherId', 'Leaving'].includes(why))
    .map(({ pod, why }) => `${pod} ${why}`);
  const pending = pendingRemovals.map(({ member }) => `${member} pending`);
  const wrong = [state.problem?.reason, state.disagreement?.reason, ...notLive, ...mayJoin, ...pending].filter(Boolean);
  if (wrong.length === 0) return undefined;
  const what = wrong.join(', ');
  return memory.unsettled?.what === what ? memory.unsettled : { what, since: now.monotonic };
}
