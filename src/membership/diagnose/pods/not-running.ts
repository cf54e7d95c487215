import { step } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import { crashLoop } from '../../model/pod-problem.ts';
import type { NotRunning, PodEvidence } from '../../views/not-running.ts';

/** The step that shows why the pod does not run. */
export function detailsStep(
  { pod, reason }: Pick<NotRunning, 'pod' | 'reason'>,
  lead: string,
  { settings: { namespace } }: Pick<PodEvidence, 'facts' | 'settings'>,
): Step {
  return step({ kind: reason === crashLoop ? 'ShowPreviousLog' : 'DescribePod', namespace, pods: [pod] }, { lead });
}
