import { diagnosed, stepsIn } from '../../../api/advice/message.ts';
import type { Message, MessagePart } from '../../../api/advice/message.ts';
import { trimmed } from '../../../api/advice/finding.ts';
import { step } from '../../../api/advice/step.ts';
import { fromParts, partsOf, sentences, text } from '../../../api/advice/text.ts';
import { runningPod } from '../../plan/disruption/budget/guard-context.ts';
import { podsStuckOnOldTemplate } from '../../plan/disruption/rollout/stuck-pods.ts';
import type { Context } from '../../state/context.ts';

/**
 * The message on a pod, led by its restart if nothing else will give it the current template. The other steps stay, because the
 * template may not be the cause. `kubectl raft restart` applies the stop rule itself, and needs a leader for that.
 */
export function withStuckPodAdvice(message: Message, name: string | undefined, context: Context): Message {
  // This runs for every member in every decision, and few of them have such a pod.
  if (runningPod(String(name), context.facts)?.ready !== false) return message;
  const stuck = context.state.leader && podsStuckOnOldTemplate(context).find(({ pod }) => pod.name === name);
  if (!stuck || stepsIn(message).some(({ command }) => command.kind === 'RestartPods')) return message;
  const pods = [stuck.pod.name];
  const restart = step(
    { kind: 'RestartPods', namespace: context.settings.namespace, statefulSet: stuck.set.name, pods },
    { condition: 'If the current template is the fix', lead: `replace pod ${stuck.pod.name} with` },
  );
  const parts = partsOf<MessagePart>(message);
  const firstStep = parts.findIndex((part) => stepsIn(fromParts([part])).length > 0);
  const end = firstStep === -1 ? parts.length : firstStep;
  return sentences(
    text`${diagnosed('PodBlocksRollout', pods)}${trimmed(fromParts(parts.slice(0, end)))}`,
    'Kubernetes keeps the pod on its old template until it is Ready.',
    restart,
    fromParts(parts.slice(end)),
  );
}
