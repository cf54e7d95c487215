import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import { detail, text } from '../../../api/advice/text.ts';
import type { PodFacts } from '../../model/observation.ts';
import { crashLoop } from '../../model/pod-problem.ts';
import { whyNotRunning } from '../../views/not-running.ts';
import type { NotRunning, PodEvidence } from '../../views/not-running.ts';

/** The cause as far as Kubernetes reports it, with the first step. `lead` precedes a command that shows more. */
export function notRunningAdvice(
  found: Pick<NotRunning, 'pod' | 'reason'>,
  lead: string,
  evidence: PodEvidence,
): Message {
  const { pod } = found;
  return crashAdvice(pod, evidence) ?? text`${diagnosed('PodNotRunning', [pod])}${detailsStep(found, lead, evidence)}`;
}

/** For a crash loop that the store's own log does not explain. */
export function crashAdvice(pod: string, evidence: PodEvidence): Message | undefined {
  const { outOfMemory, failingInit } = crashOf(pod, evidence);
  if (outOfMemory !== undefined) {
    const statefulSet = setNameOf(pod);
    const lead = `Raise the memory limit of container ${outOfMemory} in the pod template of StatefulSet ${statefulSet}`;
    const state = detail(`Pod ${pod} was OOMKilled. `);
    return text`${diagnosed('OutOfMemory', [pod])}${state}${step({ kind: 'RaiseMemoryLimit', statefulSet }, { lead })}`;
  }
  if (failingInit === undefined) return undefined;
  const { namespace } = evidence.settings;
  const log = step({ kind: 'ShowInitLog', namespace, pods: [pod], values: [failingInit] }, { lead: 'Check' });
  return text`${diagnosed('InitContainerFails', [pod])}${detail(`Init container ${failingInit} of pod ${pod} fails. `)}${log}`;
}

/** Empty unless the pod crash-loops now: a container keeps its last exit while it waits for an image, or after its node is lost. */
export function crashOf(pod: string, evidence: PodEvidence): Pick<PodFacts, 'outOfMemory' | 'failingInit'> {
  const found = evidence.facts.pods.get(pod);
  return typeof found === 'object' && whyNotRunning(pod, evidence)?.reason === crashLoop ? found : {};
}

/** The step that shows why the pod does not run. */
export function detailsStep(
  { pod, reason }: Pick<NotRunning, 'pod' | 'reason'>,
  lead: string,
  { settings: { namespace } }: Pick<PodEvidence, 'facts' | 'settings'>,
): Step {
  return step({ kind: reason === crashLoop ? 'ShowPreviousLog' : 'DescribePod', namespace, pods: [pod] }, { lead });
}

export function setNameOf(pod: string): string {
  return pod.slice(0, pod.lastIndexOf('-'));
}
