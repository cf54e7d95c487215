import { isCrashLooping } from '../../model/observation.ts';
import type { Context } from '../../state/context.ts';
import type { Assessment } from '../assessment.ts';
import { leftOverOf, lostDiskOf } from '../lost-disk.ts';
import { isToReturn } from '../not-live.ts';
import { promotionAdvice, rejoinAdvice } from './rejoin-advice.ts';

/** What a user can do for a member that is kept but is not a live voter. */
export function memberAdvice({ target, suffrage, refusal, live }: Assessment, context: Context): string | undefined {
  const { id, place, pod } = target;
  if (refusal.verdict !== 'Keep') return undefined;
  if (refusal.reason === 'MayHaveLostDisk') return lostDiskOf(target, context);
  const leftOver = live ? undefined : leftOverOf(target, context);
  if (leftOver !== undefined || !place || !isToReturn(target, context)) return leftOver;
  if (live) return suffrage === 'Voter' ? undefined : promotionAdvice(id, place, context);
  const neverRan = context.judgement.configuration.some((member) => member.id === id && member.neverRan === true);
  const isCrashing = isCrashLooping(String(pod), context.facts);
  if (!neverRan)
    return isCrashing && suffrage !== 'Voter' ? `Pod ${pod} has restarted repeatedly. Check its log.` : undefined;
  const advice = rejoinAdvice(place, context);
  return advice?.cause !== 'Unverified' || isCrashing ? advice?.message : undefined;
}
