/** What the scheduler and the kubelet say about a pod whose store is not running. */
import { sh } from '../../api/shell.ts';
import { isContainerCrashLooping } from '../../controller/cache/projections.ts';
import type * as k8s from '../../kube/models.ts';
import { desiredPodsOf } from '../../membership/model/observation.ts';
import { nodeLost } from '../../membership/model/pod-problem.ts';
import type { Settings } from '../../membership/model/settings.ts';
import { whyNotRunning } from '../../membership/views/not-running.ts';
import { at, listAt, textAt } from '../kube/api.ts';
import type { Pod, Snapshot } from '../kube/snapshot.ts';
import { grouped } from './members.ts';

export interface PodFailure {
  /** Does not name the pod, so that pods with the same cause can share a line. */
  readonly cause: string;
  /** A command that shows more. Absent while the pod is only starting or stopping. */
  readonly details?: string;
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
  const describe = sh`kubectl describe pod ${name} -n ${namespace}`;
  if (notRunning.reason === nodeLost) return { cause: `Node ${node} is not Ready.`, details: describe };
  if (terminating) return { cause: 'The pod is terminating.' };
  if (at(status, 'phase') === 'Failed') return { cause: `The pod has failed${reasonIn(status)}`, details: describe };
  const scheduled = listAt(status, 'conditions').find((each) => at(each, 'type') === 'PodScheduled');
  if (at(scheduled, 'status') === 'False')
    return { cause: `The pod is not scheduled${reasonIn(scheduled)}`, details: describe };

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
    return { cause: `${subject} cannot start${reasonIn(waiting)}`, details: describe };
  // The termination message is left out: it can be the end of the log, with whatever the store printed.
  const how = `exited with code ${Number(at(exit, 'exitCode'))} (${textAt(exit, 'reason') ?? 'Error'})`;
  const logs = sh`kubectl logs -n ${namespace} ${name} -c ${textAt(container, 'name') ?? ''}`;
  return at(container, 'state', 'terminated') === undefined
    ? { cause: `${subject} is crash-looping: it ${how}.`, details: `${logs} --previous` }
    : { cause: `${subject} ${how}.`, details: logs };
}

/** What a report says about pods that are down: one line for each cause, and the command for the first pod. */
export function failureNotes(down: ReadonlyMap<string, PodFailure>) {
  const causes = grouped([...down].map(([pod, { cause }]) => [pod, cause]));
  const looks = [...down].flatMap(([pod, { details }]) =>
    details ? `To see why ${pod} fails, run \`${details}\`.` : [],
  );
  return { causes, look: looks.slice(0, 1) };
}

/** A member's message without the reason why it is kept, and for a pod that is down without what its cause implies. */
export function withoutImplied(message: string, isDown: boolean): string {
  return message.replaceAll(isDown ? implied : kept, '').trim();
}

const kept = /^Pod is desired by StatefulSet \S+ \([^)]*\)\. /g;

/** The sentences of a member's message that the cause makes redundant. */
const implied =
  /(Pod is desired by StatefulSet \S+ \([^)]*\)|The member (is unreachable|does not respond|has a pod that (has not started|is not running \(\w+\))))\. ?/g;

/** The cause and the command, before the operator's message if there is one. That may have a command already. */
export function describePodFailure({ cause, details }: PodFailure, message = ''): string {
  const isNeeded = details !== undefined && !/kubectl (logs|describe)/.test(message);
  return [cause, isNeeded && `For details, run \`${details}\`.`, withoutImplied(message, true)]
    .filter(Boolean)
    .join(' ');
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
function reasonIn(state: Pick<k8s.PodCondition, 'reason' | 'message'> | undefined): string {
  const [reason, message] = [textAt(state, 'reason'), textAt(state, 'message')];
  // The scheduler appends an account of every node that preemption would not free.
  const text = message?.replace(/,? *preemption: .*/s, '').replace(/[.\s]+$/, '');
  return `${reason ? ` (${reason})` : ''}${text ? `: ${text.slice(0, 400)}` : ''}.`;
}
