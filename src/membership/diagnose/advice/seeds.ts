import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import { setInRollout } from '../../plan/disruption/budget/outdated-pods.ts';
import { judgedStep } from '../pods/stop-verdict.ts';

/** Arc cannot transfer leadership, so only an election makes the pod the leader. This leaves the pod template alone. */
export function electionAdvice(pod: string, leader: string, cluster: ClusterAssessment): Message {
  const { namespace } = cluster.context.settings;
  const wording = {
    lead: `To let ${pod} win an election, restart the leader with`,
    tail: `. Repeat that with each new leader until ${pod} leads, because a leader stays a member.`,
  };
  const [statefulSet, pods] = [leader.slice(0, leader.lastIndexOf('-')), [leader]];
  // `restart` refuses to run during a rollout. The guard's budget then makes an eviction safe.
  const restart = setInRollout(cluster)
    ? judgedStep({ kind: 'EvictPod', namespace, pods }, wording, cluster)
    : step({ kind: 'RestartPods', namespace, statefulSet, pods }, wording);
  return text`${diagnosed('OnlySeed', [pod])}${sentences(restart)}`;
}

/** Nothing but another seed brings back a pod that has left. No value of Arc's chart sets one. */
export function secondSeedAdvice(
  statefulSet: string,
  seeds: readonly string[],
  { context }: ClusterAssessment,
): Message {
  const edit = step(
    { kind: 'EditPodTemplate', statefulSet },
    {
      lead: `Set ${context.settings.store.seedsVariable} of StatefulSet ${statefulSet} to ${seeds.join(',')} in your manifests`,
      tail: ', or with a Helm post-renderer. After an edit with kubectl, helm upgrade fails on a field conflict (docs/stores/arc.md#restarts).',
    },
  );
  return text`${diagnosed('OnlySeed')}${edit}`;
}
