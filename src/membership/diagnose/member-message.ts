import { detail, sentences } from '../../api/advice/text.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import type { Assessment } from '../assess/assessment.ts';
import { describeVerdict } from '../assess/member-assessment.ts';
import { whyNotLive } from '../assess/member-liveness.ts';
import type { Draft } from './advice/explain.ts';
import { memberAdvice } from './pods/member.ts';

/** For a member that is kept, the message also says why it is not live, and the remedy. */
export function memberMessage(assessment: Assessment, cluster: ClusterAssessment): Draft {
  const { target, suffrage, refusal } = assessment;
  const { verdict, reason } = refusal;
  // Keep the `Settling` message constant, so that events count it as a repeat. `removableAt` has the time.
  const message = reason === 'Settling' ? refusal.message : describeVerdict(assessment);
  const why = verdict === 'Keep' ? whyNotLive({ ...target, suffrage }, cluster.context) : undefined;
  const advice = memberAdvice(assessment, cluster);
  if (why === undefined && advice === undefined) return message;
  const isInRange = (reason === 'InRange' || reason === 'MayHaveLostDisk') && target.decommission !== 'open';
  // The table of members shows that a pod is desired, and that it is down.
  const state = isInRange && typeof message === 'string' ? detail(message) : message;
  return sentences(state, why && detail(`The member ${why}.`), advice);
}
