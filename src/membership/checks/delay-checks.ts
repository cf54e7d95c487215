/** The removal delay: a member has been observed to be undesired and silent for all of it, while the store was awake. */
import { evidence, sentences, text } from '../../api/advice/text.ts';
import { labelOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { symptom } from '../model/explanation.ts';
import { viewLabel } from '../model/identity.ts';
import { isDesired } from '../model/observation.ts';
import type { RemovalContext } from '../state/context.ts';
import { isDeletedByLastStep } from '../state/planned-removal.ts';
import { longestSilence, silenceIn } from '../state/signs-of-life.ts';
import { delayStartOf, silenceTimerOf } from '../state/silence-timers.ts';
import { storedSilenceOf } from '../state/stored-silence.ts';
import type { Target } from '../state/target.ts';
import { inNoOtherPod } from './anonymous-checks.ts';
import { decommissionSpent } from './identity-checks.ts';

/** Passes unless the member was seen to run a whole delay after its pod was deleted. Only `spec.decommission` overrides it. */
export function notOutlived(target: Target, context: RemovalContext): Refusal | undefined {
  const { id, podOrdinal, decommission } = target;
  if (context.memory.outlivedPods?.has(id) !== true || decommission === 'open') return undefined;
  if (decommission === 'honoured') return decommissionSpent;
  const message = sentences(
    `Member ${labelOf(target)} kept running for longer than spec.removal.delay after its pod was deleted, so it may`,
    'run in another cluster or on a lost node. The operator does not remove it, even if it stops.',
    symptom({ kind: 'OutlivedPod', member: id, isDesired: isDesired(podOrdinal, context.facts) }),
  );
  return refuse('Blocked', 'StillAlive', message);
}

/** Passes if no pod responds as this member, and the leader has not heard from it just now. */
export function notHeard(target: Target, { facts, memory, now }: RemovalContext): Refusal | undefined {
  const label = labelOf(target);
  const self = facts.readings.find(({ result }) => result.kind === 'view' && result.view.memberId === target.id);
  if (self) return refuse('Blocked', 'StillAlive', `Pod ${self.pod} still responds as member ${label}.`);
  const until = (silenceTimerOf(target, memory)?.heardAt ?? -Infinity) + longestSilence;
  if (now.monotonic >= until) return undefined;
  const message =
    `The leader still hears from ${label}, so its process runs on a lost node or in another cluster. The removal ` +
    'delay starts once it is silent.';
  return refuse('Blocked', 'StillAlive', message, until);
}

/** The delay if the operator's own step deleted the pod. It leaves time to revert `spec.replicas`. Milliseconds. */
const plannedDelay = 5000;

/** The silence after a break in which any member that runs reaches the leader: three heartbeats. Milliseconds. */
const freshSilence = 15_000;

/**
 * Passes once the member's silence timer has run for the removal delay, and for `freshSilence` since the last break. During
 * a break, this passes when the delay would have ended, and `leaderAccepts` or `noHeartbeat` names the cause.
 */
export function delayElapsed(target: Target, context: RemovalContext): Refusal | undefined {
  const { memory, settings, now } = context;
  const since = delayStartOf(target, memory);
  if (since === undefined) return refuse('Waiting', 'Settling', 'The absence timer has not started yet.');
  const isPlanned = isPlannedDeletion(target, context);
  const delay = isPlanned ? Math.min(settings.delay, plannedDelay) : settings.delay;
  const end = since + delay;
  const afterBreak = (silenceTimerOf(target, memory)?.resumedAt ?? -Infinity) + freshSilence;
  const until = Math.max(end, afterBreak, isPlanned ? -Infinity : watchedSince(target, context) + freshSilence);
  if (now.monotonic >= until) return undefined;
  const message = afterBreak > end ? describeFreshSilence(target) : describeWait(target, delay, context);
  return refuse('Waiting', 'Settling', message, until);
}

/** A member may have been absent before its timer began, and a break in that time needs fresh silence too. */
function watchedSince(
  { absenceKey, formerDisk }: Target,
  { memory: { absenceTimers, awake } }: RemovalContext,
): number {
  const absence = absenceTimers.get(absenceKey);
  if (!awake) return -Infinity;
  // Lost disks are removed only on etcd, whose term shows every election between two polls.
  if (formerDisk) return awake.leadership.since;
  return absence?.mayBeOlder ? Math.max(awake.since, absence.since) : awake.since;
}

function describeFreshSilence(target: Target): string {
  return `${causeOf(target)}. Waiting for ${freshSilence / 1000}s of uninterrupted silence before removing its member.`;
}

function causeOf({ formerDisk }: Target): string {
  return formerDisk ? 'Volume was lost' : 'Pod was deleted';
}

/** Adds that the removal delay is paused, if the member waits for it or for the store. A pause has no known end. */
export function withPause(refusal: Refusal, target: Target, context: RemovalContext): Refusal {
  const { memory, settings, state } = context;
  const { verdict, reason, message } = refusal;
  // A moment without a verified leader may turn out to be no break.
  const isPaused = state.leader ? state.leader.view.recordsError !== undefined : !memory.awake;
  if (!isPaused || !memory.absenceTimers.has(target.absenceKey)) return refusal;
  const stored = (storedSilenceOf(target, context)?.seconds ?? 0) * 1000;
  if ((silenceTimerOf(target, memory)?.observed ?? stored) >= settings.delay) return refusal;
  const paused = (rest: string) => refuse(verdict, reason, sentences(message, `The removal delay is paused ${rest}.`));
  if (reason === (state.problem?.reason ?? 'AdminUnreachable')) return paused('meanwhile');
  if (reason !== 'Settling') return refusal;
  if (state.leader) return paused('until the leader reports which members it hears from');
  return paused(`until the store has a verified leader (${state.problem.reason})`);
}

function describeWait(target: Target, delay: number, { memory, settings, raft }: RemovalContext): string {
  if (raft.configuration.some(({ id, neverRan }) => id === target.id && neverRan === true))
    return `The pod has not been created yet. Keeping its member for ${delay / 1000}s.`;
  const cause = causeOf(target);
  const wait = `${delay / 1000}s${delay === settings.delay ? ' (spec.removal.delay)' : ''}`;
  return silenceTimerOf(target, memory)?.heardAt === undefined
    ? `${cause}. Waiting ${wait} before removing its member.`
    : `${cause}, but the leader has heard from its member since. Waiting for ${wait} of silence before removing it.`;
}

/** Whether the operator's own scaling step deleted the member's pod, and the member stopped with it. */
export function isPlannedDeletion(target: Target, { facts, settings, memory }: RemovalContext): boolean {
  const { podOrdinal } = target;
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  return (
    typeof set === 'object' &&
    isDeletedByLastStep(set, podOrdinal?.ordinal, settings.size, facts.cluster.status.scaling) &&
    silenceTimerOf(target, memory)?.heardAt === undefined
  );
}

/** Milliseconds until a failed read of the leader's records is repeated. */
const retryAfter = 5000;

/** Passes if the current leader's own records show that the member has stopped, as far as the store keeps any. */
export function noHeartbeat(target: Target, context: RemovalContext): Refusal | undefined {
  const { state, memory, traits } = context;
  const { leader } = state;
  if (!leader) return undefined; // `leaderAccepts` reports this.
  const label = labelOf(target);
  const { recordsError } = leader.view;
  if (recordsError !== undefined) {
    const reporter = viewLabel(leader.view);
    const message = sentences(
      `Cannot verify that ${label} has stopped, because the leader ${reporter} did not report which members it hears from.`,
      text`${evidence(`pod ${leader.pod}`, recordsError)}.`,
      symptom({ kind: 'RecordsUnreadable' }),
    );
    return refuse('Blocked', 'AdminUnreachable', message, leader.respondedAt + retryAfter);
  }
  const timer = silenceTimerOf(target, memory);
  const silence = timer && silenceIn(timer.report, traits.heartbeatInterval);
  if (silence?.kind === 'verified') return inNoOtherPod(target, true, context);
  if (silence?.kind === 'unsupported') return withoutRecords(target, viewLabel(leader.view), context);
  const message = `Pod was deleted. Checking whether the store still receives heartbeats from ${label}.`;
  return refuse('Waiting', 'Settling', message, silence?.at);
}

/** Without any record, only the absence of the member's own pod shows that it has stopped. */
function withoutRecords(target: Target, leader: string, context: RemovalContext): Refusal | undefined {
  const { id, pod, formerDisk } = target;
  const label = labelOf(target);
  if (isConfusable(target, context.raft)) {
    const message = sentences(
      `Another member has the same name as ${label}, so the operator cannot tell which one is dead.`,
      symptom({ kind: 'NameShared', member: id }),
    );
    return refuse('Blocked', 'StillAlive', message);
  }
  if (pod !== undefined && context.facts.pods.get(pod) === 'absent') return inNoOtherPod(target, false, context);
  const message = formerDisk
    ? `The leader ${leader} does not report whether it receives heartbeats from ${label}.`
    : `Cannot verify that ${label} is dead: its pod is unknown and the store reports no heartbeat information.`;
  return refuse('Blocked', 'StillAlive', message);
}

/** If another member has the same name, it is unknown which one lost its pod, unless `spec.decommission` says so. */
function isConfusable({ id, name, decommission }: Target, { configuration }: RemovalContext['raft']): boolean {
  return decommission !== 'open' && configuration.some((other) => other.name === name && other.id !== id);
}
