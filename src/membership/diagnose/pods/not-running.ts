import { diagnosed } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import type { Step, Wording } from '../../../api/advice/step.ts';
import { detail, sentences, text } from '../../../api/advice/text.ts';
import { crashLoop, nodeLost } from '../../model/pod-problem.ts';
import type { FailingContainer } from '../../model/pod-problem.ts';
import { whyNotRunning } from '../../views/not-running.ts';
import type { NotRunning, PodEvidence } from '../../views/not-running.ts';

type Pods = Pick<PodEvidence, 'facts' | 'settings'>;

/** The cause as far as Kubernetes reports it, with the first step. `lead` precedes a command that shows more. */
export function notRunningAdvice(
  found: Pick<NotRunning, 'pod' | 'reason'>,
  lead: string,
  evidence: PodEvidence,
): Message {
  const { pod } = found;
  return (
    containerAdvice(pod, evidence) ?? text`${diagnosed('PodNotRunning', [pod])}${detailsAdvice(found, lead, evidence)}`
  );
}

/** The container that fails in a pod whose status is current. A lost node reports nothing, and a terminating pod stops them all. */
export function failingIn(name: string, { facts }: Pick<Pods, 'facts'>): FailingContainer | undefined {
  const pod = facts.pods.get(name);
  return typeof pod === 'object' && pod.problem !== nodeLost && !pod.terminating ? pod.failing : undefined;
}

/** The cause of a container's failure, if that says nothing about the store's data. */
export function containerCause({ role, state, killer }: FailingContainer) {
  if (killer === 'memory') return 'OutOfMemory';
  if (state === 'slow') return 'PodNotStarted';
  if (role === 'store') return undefined;
  return role === 'init' ? 'InitContainerFails' : 'SidecarFails';
}

const nouns = { store: 'Container', init: 'Init container', sidecar: 'Sidecar' } as const;

/** For a failure that the store's own log does not explain. Undefined after a single exit, which the kubelet repairs. */
export function containerAdvice(pod: string, evidence: PodEvidence): Message | undefined {
  const failing = failingIn(pod, evidence);
  const cause = failing && failing.state !== 'exited' && containerCause(failing);
  if (!failing || !cause) return undefined;
  const { name, role, state } = failing;
  // The plugin describes a pod that is down in its own words.
  const say = whyNotRunning(pod, evidence) ? detail : (words: string) => words;
  const { namespace } = evidence.settings;
  const subject = `${nouns[role]} ${name} of pod ${pod}`;
  const about = diagnosed(cause, [pod]);
  if (cause === 'OutOfMemory') {
    const killed = say(`${role === 'store' ? `Pod ${pod}` : subject} was OOMKilled. `);
    return text`${about}${killed}${memoryLimitStep(pod, name)}`;
  }
  const describe = step({ kind: 'DescribePod', namespace, pods: [pod] }, { lead: 'Check' });
  if (state === 'slow') return text`${about}${say(`Pod ${pod} has been starting for over 2 minutes. `)}${describe}`;
  if (state === 'blocked') return text`${about}${say(`${subject} cannot start (${failing.problem}). `)}${describe}`;
  const log = step({ kind: 'ShowInitLog', namespace, pods: [pod], values: [name] }, { lead: 'Check' });
  return text`${about}${say(`${subject} ${state === 'unready' ? 'is not Ready' : 'fails'}. `)}${log}`;
}

export function memoryLimitStep(pod: string, container: string): Step {
  const statefulSet = setNameOf(pod);
  const lead = `Raise the memory limit of container ${container} in the pod template of StatefulSet ${statefulSet}`;
  return step({ kind: 'RaiseMemoryLimit', statefulSet }, { lead });
}

/** For a pod whose store runs. A failing mesh proxy cuts the store off, and any failing sidecar makes the pod unready. */
export function sidecarAdvice(pod: string, evidence: PodEvidence): Message | undefined {
  return failingIn(pod, evidence)?.role === 'sidecar' ? containerAdvice(pod, evidence) : undefined;
}

/** The steps that show why the pod does not run. */
export function detailsAdvice({ pod, reason }: Pick<NotRunning, 'pod' | 'reason'>, lead: string, pods: Pods): Message {
  const { namespace } = pods.settings;
  return reason === crashLoop
    ? crashLogAdvice(pod, { lead }, pods)
    : text`${step({ kind: 'DescribePod', namespace, pods: [pod] }, { lead })}`;
}

/** The log of a store that crash-loops. A probe that kills it leaves no error there. */
export function crashLogAdvice(pod: string, wording: Wording, evidence: Pods): Message {
  const about = { namespace: evidence.settings.namespace, pods: [pod] };
  const { name = '', needsName = false, killer } = failingIn(pod, evidence) ?? {};
  const log: Step = step({ kind: 'ShowPreviousLog', ...about, ...(needsName && { values: [name] }) }, wording);
  const probe = { condition: 'If it shows no error', lead: 'look for a failing probe in' };
  return sentences(log, killer === 'probe' && step({ kind: 'DescribePod', ...about }, probe));
}

export function setNameOf(pod: string): string {
  return pod.slice(0, pod.lastIndexOf('-'));
}
