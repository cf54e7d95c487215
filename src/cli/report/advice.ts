/** Chooses the one next step among the commands in a report's messages. */
import { render } from '../../api/advice/message.ts';
import { sh } from '../../api/shell.ts';
import { spreadingAdvice } from './failure-domains.ts';
import { firstStepIn } from './first-step.ts';
import { responds } from './members.ts';
import { guardMessage } from './operation.ts';
import type { Report } from './report.ts';

/** Only `step` has a command. */
interface Advice {
  readonly summary: string;
  /** What has to be read before `step`, or without one the first cause. */
  readonly causes: readonly string[];
  readonly otherCauses: readonly string[];
  readonly remarks: readonly string[];
  readonly step: string | undefined;
  /** The message of `step` has further commands. */
  readonly hasLaterSteps: boolean;
  /** Nothing but the members is missing. */
  readonly isComplete: boolean;
}

/** The first causes and the table name these pods already. */
const notRunning = / Not running: \S+ \(\w+\)(, \S+ \(\w+\))*( and \d+ more)?\./;

/** The end of the message on a waiting rollout, which repeats the state of the members. */
const budget = /(?<=\.) PodDisruptionBudget \S+ (refuses|selects|allows) .*/;

/** The step is the first command of the most important message that has one. Each message starts with its safest. */
export function adviceOf(report: Report): Advice {
  const { causes: ofStore, notes, operation, deletionGuard } = report;
  const guard = operation?.disruptionGuard;
  // A guard that refuses evictions beside a broken store only repeats that.
  const isImplied = guard?.state === 'EvictionsBlocked' && ofStore.length > 0 && guard.waiting === undefined;
  const ofGuard = guard && !isImplied ? guardMessage(guard) : undefined;
  const summary = firstStepIn(report.summary);
  const causes = [...ofStore.map((cause) => cause.replace(notRunning, '')), ofGuard ?? []].flat().map(firstStepIn);
  const remarks = [
    ...(deletionGuard?.state === 'inactive' ? [`Deletion guard inactive: ${render(deletionGuard.message ?? '')}`] : []),
    ...notes.filter((note) => !ofStore.includes(note)),
    ...(ofStore.length === 0 ? spreadingAdvice(report) : []),
  ].map(firstStepIn);

  const source = causes.findIndex(({ step }) => step !== undefined);
  // No log has more to say about an expired certificate.
  const look =
    report.certificates?.some(({ state }) => state === 'Expired') === true ? undefined : lookAtMember(report);
  const step = summary.step ?? causes[source]?.step ?? look;
  const required = summary.step === undefined ? Math.max(source, 0) + 1 : 0;
  const statesOf = (some: typeof causes) => some.map(({ state }) => state).filter((state) => state !== '');
  return {
    summary: summary.state,
    causes: statesOf(causes.slice(0, required)),
    otherCauses: statesOf(causes.slice(required)).map((state) => state.replace(budget, '')),
    remarks: statesOf(remarks),
    step,
    hasLaterSteps: summary.step === undefined && causes[source]?.hasMore === true,
    isComplete:
      // The settings of a RaftCluster are always left out.
      operation === undefined &&
      (ofStore.length === 0 || report.criticalDomain === undefined) &&
      [...causes, ...remarks].every((each) => !each.hasMore && (each.step === undefined || each.step === step)),
  };
}

/** A step that is safe in any state: to look at a pod that does not run, or else at one whose member does not work. */
export function lookAtMember({ members, otherPods = [], namespace }: Report): string | undefined {
  const podsOf = (some: Report['members']) =>
    some.flatMap(({ pod, podStatus }) => (pod === undefined ? [] : { name: pod, podStatus }));
  const candidates = [
    ...podsOf(members.filter((member) => member.replicaProblem !== undefined || !responds(member))),
    ...otherPods,
    ...podsOf(members.filter(({ state }) => state === 'responding')),
  ].filter(({ podStatus }) => podStatus !== 'scaled away');
  const pod = candidates.find(({ podStatus }) => podStatus !== 'Running') ?? candidates[0];
  if (!pod) return undefined;
  const { name, podStatus } = pod;
  const logs = sh`kubectl logs -n ${namespace} ${name}`;
  if (podStatus === 'Running') return `To see what ${name} reports, run \`${logs} --tail=50\`.`;
  if (podStatus === 'CrashLoopBackOff') return `To see why ${name} fails, run \`${logs} --previous\`.`;
  const object = podStatus === 'missing' ? ['statefulset', name.replace(/-\d+$/, '')] : ['pod', name];
  return `To see why ${name} does not run, run \`${sh`kubectl describe ${object} -n ${namespace}`}\`.`;
}
