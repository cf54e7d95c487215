import type { ClusterAssessment } from '../../../assess/assess.ts';
import { joinWindow } from '../../../assess/non-members.ts';
import { desiredPodsOf, hasCrashLoop } from '../../../model/observation.ts';
import type { SetFacts } from '../../../model/observation.ts';
import { nodeLost } from '../../../model/pod-problem.ts';
import type { Context } from '../../../state/context.ts';
import { isReady, runningPod, votingSets } from './guard-context.ts';
import { isOutdated, outdatedPods } from './outdated-pods.ts';

/**
 * The pods which show that an evicted pod may not come back. It would get the same template and the same ConfigMaps, and meet the
 * same scheduler and registry. A pod that failed after a good start, or with its node, shows nothing of the kind.
 */
export function failedStarts(cluster: ClusterAssessment): readonly string[] {
  const { context } = cluster;
  return votingSets(cluster).flatMap((set) =>
    desiredPodsOf(set)
      .filter((name) => !isBack(name, context))
      .filter((name) => hasNewTemplate(name, set, context) || failsAtStart(name, context)),
  );
}

function isBack(name: string, { facts, raft }: Context): boolean {
  return isReady(name, facts) && raft.views.some(({ pod, view }) => pod === name && raft.live.has(view.memberId));
}

/** The pod has or will get a template that other pods have yet to get. As in a rollout, it has to be back before they do. */
function hasNewTemplate(name: string, set: SetFacts, { facts }: Context): boolean {
  const pod = runningPod(name, facts);
  return outdatedPods(set, facts).length > 0 && (!pod || !isOutdated(pod, set));
}

export function failsAtStart(name: string, { facts, now }: Context): boolean {
  const pod = runningPod(name, facts);
  if (!pod || pod.problem === nodeLost) return false;
  const { problem, startingSince = Infinity } = pod;
  return hasCrashLoop(pod) || problem !== undefined || now.wall >= startingSince + joinWindow;
}
