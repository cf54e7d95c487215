import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import { tooFewLivePods } from '../../assess/rejoining.ts';
import type { Rejoining } from '../../model/symptoms.ts';
import { crashLogAdvice } from './not-running.ts';
import { rejoinAdvice } from './rejoin.ts';
import { deletePodsStep, otherCauseAdvice, replaceStep } from './repair.ts';

/** For a desired pod that crash-loops and is not a member. */
export function crashesOutsideAdvice(
  pod: string,
  rejoining: Rejoining | undefined,
  cluster: ClusterAssessment,
): Message {
  const { context } = cluster;
  const other = otherCauseAdvice(pod, context);
  if (other !== undefined) return other;
  const log = crashLogAdvice(pod, { lead: 'Check' }, context);
  if (!rejoining) return log;
  // A replacement would be refused.
  if (tooFewLivePods(rejoining.set, rejoining.ordinal, context))
    return sentences(rejoinAdvice(rejoining, cluster), log);
  const replace = replaceStep(pod, { condition: 'If its log says that it was removed' }, context);
  return rejoinAdvice(rejoining, cluster, sentences(replace, log));
}

/** A member that was removed while it ran tries to join only when it starts. */
export function removedWhileRunningAdvice(
  { pod, isReported }: { readonly pod: string; readonly isReported: boolean },
  cluster: ClusterAssessment,
): Message {
  const wording = isReported
    ? { lead: 'To let it join again, run' }
    : { condition: 'If its member was removed', lead: 'run' };
  const backUp = step(
    { kind: 'BackUpVolume', pods: [pod] },
    { lead: 'The pod joins again only when it restarts, which may lose its data. Back that up first' },
  );
  return text`${deletePodsStep([pod], wording, cluster) ?? backUp}`;
}
