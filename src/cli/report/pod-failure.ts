/** What the scheduler and the kubelet say about a pod whose store is not running. */
import { wholeMessage } from '../../api/advice/finding.ts';
import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import type { CommandKind, OtherCommand } from '../../api/advice/command.ts';
import type { Step } from '../../api/advice/step.ts';
import { evidence, sentences, text } from '../../api/advice/text.ts';
import { isContainerCrashLooping } from '../../controller/cache/projections.ts';
import type * as k8s from '../../kube/models.ts';
import { setNameOf } from '../../membership/diagnose/pods/not-running.ts';
import { desiredPodsOf } from '../../membership/model/observation.ts';
import { nodeLost } from '../../membership/model/pod-problem.ts';
import type { Settings } from '../../membership/model/settings.ts';
import { whyNotRunning } from '../../membership/views/not-running.ts';
import { at, listAt, textAt } from '../kube/api.ts';
import type { Pod, Snapshot } from '../kube/snapshot.ts';
import { found, merged } from './findings.ts';
import type { ReportFinding } from './findings.ts';

export interface PodFailure {
  /** Does not name the pod, so that pods with the same cause can share a line. */
  readonly cause: Message;
  /** A command that shows more. Absent while the pod is only starting or stopping. */
  readonly details?: OtherCommand;
  /** For a failure that says nothing about the store's data. */
  readonly crash?: 'OutOfMemory' | 'InitContainerFails' | undefined;
}

/** By name, the desired pods of a store that are down. */
export function podFailures(snapshot: Snapshot, settings: Settings): ReadonlyMap<string, PodFailure> {
  return new Map(
    [...snapshot.sets.values()].flatMap(desiredPodsOf).flatMap((name) => {
      const failure = podFailure(snapshot.pods.get(name), settings);
      return failure ? [[name, failure] as const] : [];
    }),
  );
}

/** The operator's rule decides whether the pod is down. This adds what its cache leaves out, such as exit codes. */
export function podFailure(pod: Pod | undefined, settings: Settings): PodFailure | undefined {
  if (!pod) return undefined;
  const { name, namespace, status, terminating, node } = pod;
  const facts = { sets: new Map(), pods: new Map([[name, pod]]) };
  const notRunning = whyNotRunning(name, { facts, settings, raft: { newest: new Map() } });
  if (!notRunning) return undefined;
  const describe = { kind: 'DescribePod', namespace, pods: [name] } satisfies OtherCommand;
  if (notRunning.reason === nodeLost) return { cause: `Node ${node} is not Ready.`, details: describe };
  if (terminating) return { cause: 'The pod is terminating.' };
  if (at(status, 'phase') === 'Failed')
    return { cause: text`The pod has failed${reasonIn(status, 'the kubelet')}`, details: describe };
  const scheduled = listAt(status, 'conditions').find((each) => at(each, 'type') === 'PodScheduled');
  if (at(scheduled, 'status') === 'False')
    return { cause: text`The pod is not scheduled${reasonIn(scheduled, 'the scheduler')}`, details: describe };

  const unfinished = listAt(status, 'initContainerStatuses').filter(
    (each) => at(each, 'state', 'terminated', 'exitCode') !== 0,
  );
  const container = [...unfinished, ...serverStatuses(pod, settings.adminPort)].find(hasFailed);
  // Otherwise only a sidecar fails.
  if (container === undefined) return notRunning.isStuck ? undefined : { cause: 'The pod has not started yet.' };
  const subject = `Container ${textAt(container, 'name')}`;
  const waiting = at(container, 'state', 'waiting');
  const exit = at(container, 'state', 'terminated') ?? at(container, 'lastState', 'terminated');
  if (exit === undefined || (waiting !== undefined && at(waiting, 'reason') !== 'CrashLoopBackOff'))
    return { cause: text`${subject} cannot start${reasonIn(waiting, 'the kubelet')}`, details: describe };
  // The termination message is left out: it can be the end of the log, with whatever the store printed.
  const how = `exited with code ${Number(at(exit, 'exitCode'))} (${textAt(exit, 'reason') ?? 'Error'})`;
  const isPrevious = at(container, 'state', 'terminated') === undefined;
  const ofInit = unfinished.includes(container) ? 'InitContainerFails' : undefined;
  return {
    crash: at(exit, 'reason') === 'OOMKilled' ? 'OutOfMemory' : ofInit,
    cause: isPrevious ? `${subject} is crash-looping: it ${how}.` : `${subject} ${how}.`,
    details: { kind: 'ShowContainerLog', namespace, pod: name, container: textAt(container, 'name') ?? '', isPrevious },
  };
}

/**
 * One finding for each cause, and one with the command for the first pod, which comes after any repair of a member. A crash
 * has its steps at once, unless one of the operator's `repairs` has them.
 */
export function failureFindings(down: ReadonlyMap<string, PodFailure>, repairs: readonly Finding[]) {
  const stepsFor = (pod: string): readonly Step[] => {
    const { crash, details } = down.get(pod) ?? {};
    if (!details || !crash || repairs.some(({ cause, subjects }) => cause === crash && subjects.includes(pod)))
      return [];
    if (crash === 'InitContainerFails') return [lookAt(pod, details)];
    const statefulSet = setNameOf(pod);
    const lead = `Raise the memory limit of that container in the pod template of StatefulSet ${statefulSet}`;
    return [step({ kind: 'RaiseMemoryLimit', statefulSet }, { lead }), { ...lookAt(pod, details), isSequel: true }];
  };
  const causes: readonly ReportFinding[] = merged(
    [...down].map(([pod, { cause, crash }]) => [pod, found('Container', crash ?? 'PodDown', cause, pod)]),
  ).map((finding) => ({ ...finding, steps: stepsFor(finding.subjects[0] ?? '') }));
  const looks = [...down].flatMap(([pod, { details }]) =>
    details ? found('Member', 'PodDown', text`${lookAt(pod, details)}`, pod) : [],
  );
  return { causes, look: causes.some(({ steps }) => steps.length > 0) ? [] : looks.slice(0, 1) };
}

function lookAt(pod: string, details: OtherCommand): Step {
  return step(details, { lead: `To see why ${pod} fails, run` });
}

/** The cause and the command, before the operator's finding if there is one. That may have such a command already. */
export function describePodFailure({ cause, details }: PodFailure, finding?: Finding): Message {
  const looks = new Set<string>(['DescribePod', 'ShowLog', 'ShowPreviousLog', 'ShowInitLog'] satisfies CommandKind[]);
  const hasLook = finding?.steps.some(({ command }) => looks.has(command.kind)) === true;
  return sentences(
    cause,
    details && !hasLook && step(details, { lead: 'For details, run' }),
    finding && wholeMessage(finding),
  );
}

/** If no container declares the port, any of them may be the store. */
function serverStatuses({ spec, status }: Pod, adminPort: number): readonly k8s.ContainerStatus[] {
  const server = listAt(spec, 'containers').find((container) =>
    listAt(container, 'ports').some((port) => at(port, 'containerPort') === adminPort),
  );
  return listAt(status, 'containerStatuses').filter((each) => !server || at(each, 'name') === at(server, 'name'));
}

/** A container that waits for its turn has not failed. One that crash-loops also runs for moments. */
function hasFailed(container: k8s.ContainerStatus): boolean {
  const waiting = textAt(container, 'state', 'waiting', 'reason');
  if (waiting !== undefined) return !['ContainerCreating', 'PodInitializing'].includes(waiting);
  return at(container, 'state', 'terminated') !== undefined || isContainerCrashLooping(container);
}

/** ` (Unschedulable): 0/3 nodes are available.` */
function reasonIn(state: Pick<k8s.PodCondition, 'reason' | 'message'> | undefined, source: string): Message {
  const [reason, said] = [textAt(state, 'reason'), textAt(state, 'message')];
  // The scheduler appends an account of every node that preemption would not free.
  const words = said?.replace(/,? *preemption: .*/s, '').replace(/[.\s]+$/, '');
  const named = reason ? text` (${evidence(source, reason)})` : '';
  return text`${named}${words ? text`: ${evidence(source, words.slice(0, 400))}` : ''}.`;
}
