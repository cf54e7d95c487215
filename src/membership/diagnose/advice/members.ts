import { text } from '../../../api/advice/text.ts';
import type { MemberSymptom } from '../../model/symptoms.ts';
import { crashesOutsideAdvice, removedWhileRunningAdvice } from '../pods/non-member.ts';
import { notRunningAdvice } from '../pods/not-running.ts';
import { quorumLostAdvice } from '../pods/quorum.ts';
import { rejoinAdvice } from '../pods/rejoin.ts';
import { replaceStep } from '../pods/repair.ts';
import { fewerPodsAdvice, templateAdvice } from '../pods/start-script.ts';
import type { AdviceTable } from './table.ts';

export const memberSymptomAdvice: AdviceTable<MemberSymptom> = {
  QuorumLost: (_, cluster) => quorumLostAdvice(cluster),
  PodNotRunning: (found, { context }) => notRunningAdvice(found, 'Check', context),
  CannotRejoin: ({ rejoining }, cluster) => rejoinAdvice(rejoining, cluster),
  CrashesOutside: ({ pod, rejoining }, cluster) => crashesOutsideAdvice(pod, rejoining, cluster),
  RemovedWhileRunning: removedWhileRunningAdvice,
  RemovedForGood: ({ pod, isReported }, { context }) =>
    text`${replaceStep(pod, isReported ? { purpose: 'To let the pod join again' } : { condition: 'If its member was removed' }, context)}`,
  TemplateCannotJoin: templateAdvice,
  TooFewLivePods: (found, { context }) => fewerPodsAdvice(found, context),
};
