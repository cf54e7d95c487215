import type { Finding } from '../../../api/advice/finding.ts';
import { step } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import type { Context } from '../../state/context.ts';
import { desiredPods, whyNotRunning } from '../../views/not-running.ts';
import { setNameOf } from './not-running.ts';

/** These end by themselves, or were requested. */
const needNoUser: ReadonlySet<string> = new Set(['Leaving', 'RejoinDelay', 'Hibernating']);

/** Gives a finding on quorum, a pod or a kept member for which no remedy is known the step that shows more. */
export function withLook(finding: Finding, cluster: ClusterAssessment): Finding {
  if (!finding.steps.every(isGuess) || needNoUser.has(finding.cause)) return finding;
  return {
    ...finding,
    steps: [
      ...finding.steps,
      ...podsToLookAt(finding, cluster)
        .slice(0, 1)
        .map((pod) => lookAt(pod, stateOf(pod, cluster.context), cluster.context.settings.namespace)),
    ],
  };
}

/** A setting that may be wrong is no known remedy: a pod that restarts also closes its connections. */
function isGuess({ command, condition }: Step): boolean {
  return command.kind === 'EditSpec' && condition !== undefined;
}

function podsToLookAt({ source, subjects }: Finding, { context, assessments }: ClusterAssessment): readonly string[] {
  if (source === 'Membership' || source === 'Pod') return subjects;
  if (source === 'Member') {
    return assessments
      .filter(
        ({ target: { name, id }, refusal }) =>
          refusal.verdict === 'Keep' && [name, id].some((each) => subjects.includes(each)),
      )
      .map(({ target }) => target.pod)
      .filter((pod) => pod !== undefined);
  }
  if (source !== 'QuorumLost' && source !== 'QuorumUnknown' && source !== 'StoreAlarm') return [];
  const pods = desiredPods(context);
  return [...pods.filter((pod) => context.raft.views.every((each) => each.pod !== pod)), ...pods];
}

/** A container that has not started has no log. */
export type PodStartState = 'missing' | 'unstarted' | 'started';

function stateOf(pod: string, context: Context): PodStartState {
  if (whyNotRunning(pod, context)?.reason === 'Pending') return 'unstarted';
  return typeof context.facts.pods.get(pod) === 'object' ? 'started' : 'missing';
}

/** The step for any pod for which nothing better is known. The plugin uses it too. */
export function lookAt(pod: string, state: PodStartState, namespace: string): Step {
  if (state === 'unstarted')
    return step({ kind: 'LookAtEvents', namespace, pods: [pod] }, { lead: `To see why ${pod} does not run, run` });
  return state === 'started'
    ? step({ kind: 'LookAtPod', namespace, pods: [pod] }, { lead: `To see what ${pod} reports, run` })
    : step(
        { kind: 'LookAtStatefulSet', namespace, statefulSet: setNameOf(pod) },
        { lead: `To see why ${pod} does not run, run` },
      );
}
