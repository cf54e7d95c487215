import { clipped } from '../../api/limits.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Context } from '../state/context.ts';
import { departureId } from '../state/departure.ts';
import { whyNotLive } from '../assess/not-live.ts';
import { memberAdvice } from '../assess/rejoin/member-advice.ts';
import { outlookOf } from '../assess/member-assessment.ts';
import type { Assessment } from '../assess/assessment.ts';

export type MemberRow = NonNullable<RaftClusterStatus['members']>[number];

export function rowOf(assessment: Assessment, context: Context): MemberRow {
  const { target, suffrage, refusal, live, since, removableAt } = assessment;
  const departure = departureId(target, context);
  const version = context.judgement.views.find(({ view }) => view.memberId === target.id)?.view.version;
  return {
    id: target.id,
    ...(target.name !== target.id && target.name !== '' && { name: target.name }),
    suffrage,
    ...(target.place && { statefulSet: target.place.set, ordinal: target.place.ordinal }),
    live,
    ...(version !== undefined && { version }),
    verdict: refusal.verdict,
    reason: refusal.reason,
    since,
    ...(removableAt !== undefined && { removableAt }),
    ...(departure !== undefined && { departure }),
    message: clipped(messageOf(assessment, context)),
  };
}

/** Of a member that stays because its pod is wanted: also why it is of no use as it is, and what would cure it. */
function messageOf(assessment: Assessment, context: Context): string {
  const { target, suffrage, refusal } = assessment;
  const { verdict, reason } = refusal;
  // Who settles says so the same way each time: `removableAt` stands beside it, and events count the repeats.
  const message = reason === 'Settling' ? refusal.message : outlookOf(assessment);
  const why = verdict === 'Keep' ? whyNotLive({ ...target, suffrage }, context) : undefined;
  return [message, why && `The member ${why}.`, memberAdvice(assessment, context)].filter(Boolean).join(' ');
}
