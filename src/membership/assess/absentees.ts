import { sentences, text } from '../../api/advice/text.ts';
import { formatTime, parseTime } from '../../ports/wall-time.ts';
import { expectedNames, ordinalIn } from '../views/responses.ts';
import type { Reading } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import { podOrdinalOf } from '../model/identity.ts';
import { isCrashLooping, isDesired, podName } from '../model/observation.ts';
import type { PodOrdinal } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import type { Context } from '../state/context.ts';
import { leavingPod } from '../state/planned-removal.ts';
import { isInOwnConfiguration } from '../views/leadership.ts';
import { failureOf, whyNotRunning } from '../views/not-running.ts';
import { asSentence, quotation, withFact } from '../views/quotation.ts';
import { selfReportOf } from '../views/self-report.ts';
import { isStarting } from './non-members.ts';
import { rejoiningOf } from './rejoining.ts';
import { describeMissingSeed } from './seeds.ts';

/** A pod that exists but is not known to run its expected member, and why. */
export interface Absentee {
  readonly pod: string;
  readonly why:
    | 'NotClustered'
    | 'Unreachable'
    | 'Unauthorized'
    | 'Joining'
    | 'OtherId'
    | 'NotAsked'
    | 'OldData'
    | 'CrashLooping'
    | 'Leaving'
    | 'Removed'
    | 'RejoinDelay';
  readonly message: Explanation;
  readonly inRange: boolean;
}

/** `members` holds the names in the configuration, or the last known ones if no configuration was read. */
export function absenteesIn(context: Context, members: ReadonlySet<string>): readonly Absentee[] {
  const { facts, settings, raft } = context;
  const next = leavingPod(facts, settings);
  const absentees: Absentee[] = [];
  expectedNames(facts, settings).forEach((name, pod) => {
    if (facts.pods.get(pod) === 'absent') return;
    const found = pod === next ? leaving : whyAbsent(name, raft.newest.get(pod));
    const isMember = members.has(name);
    if (isMember && found.why !== 'OtherId') return;
    const podOrdinal = ordinalOfPod(pod, settings);
    const inRange = isDesired(podOrdinal, facts);
    const cause =
      podOrdinal && inRange && !isMember
        ? (afterRemoval(pod, context) ??
          withoutSeed(found, podOrdinal, context) ??
          withRestart(withCause(found, podOrdinal, context), pod, context))
        : found;
    absentees.push({ pod, ...cause, inRange });
  });
  return absentees.toSorted((a, b) => (a.pod < b.pod ? -1 : 1));
}

type Found = Pick<Absentee, 'why' | 'message'>;

/** Such a pod was queried. If it hangs, the poll ended without its response. */
function hasRunForLong(name: string, context: Context): boolean {
  const pod = context.facts.pods.get(name);
  return typeof pod === 'object' && pod.ip !== null && !isStarting(name, context);
}

export function hasMemberSiblings(pod: string, { raft, settings }: Pick<Context, 'raft' | 'settings'>): boolean {
  const own = ordinalOfPod(pod, settings)?.set;
  return raft.configuration.some(({ name }) => podOrdinalOf(name, settings)?.set === own);
}

/** A member that was removed while it ran tries to join only when it starts. */
function withRestart(found: Found, pod: string, context: Context): Found {
  const isRunning = whyNotRunning(pod, context) === undefined;
  const isStray = isRunning && ['Joining', 'Unreachable'].includes(found.why) && !isStarting(pod, context);
  if (!isStray || !context.traits.rejoins || !context.state.leader || !hasMemberSiblings(pod, context)) return found;
  const suspicion = symptom({ kind: 'RemovedWhileRunning', pod, isReported: false });
  return { ...found, message: sentences(asSentence(found.message), suspicion) };
}

const leaving: Found = {
  why: 'Leaving',
  message: 'Its member was removed for a planned scale-down. The pod is deleted next.',
};

function whyAbsent(name: string, reading: Reading | undefined): Found {
  if (!reading) return { why: 'NotAsked', message: 'The pod has not been queried yet.' };
  const { pod, result } = reading;
  if (result.kind === 'notClustered')
    return { why: 'NotClustered', message: withFact(quotation(pod, result.message), result.fact) };
  if (result.kind === 'failed') {
    const isRefused = result.failure === 'unauthorized' || result.failure === 'forbidden';
    return {
      why: isRefused ? 'Unauthorized' : 'Unreachable',
      message: withFact(quotation(pod, result.message), result.fact),
    };
  }
  return result.view.name === name
    ? { why: 'Joining', message: 'The pod has clustering enabled, but the leader does not list it as a member.' }
    : { why: 'OtherId', message: text`The pod reports the ID ${quotation(pod, result.view.name)}, not ${name}.` };
}

/** How long a member takes to join once the store accepts it again. Milliseconds. */
const joinTime = 30_000;

/** What keeps a pod out of a store that accepts removed members again. */
function afterRemoval(pod: string, context: Context): Found | undefined {
  const { facts, settings, raft, traits, now } = context;
  const result = raft.newest.get(pod)?.result;
  if (traits.rejoins && result?.kind === 'failed' && result.failure === 'removed') {
    return {
      why: 'Removed',
      message: text`The member was removed while it was running. ${symptom({ kind: 'RemovedWhileRunning', pod, isReported: true })}`,
    };
  }
  if (traits.rejoinDelay === undefined || result?.kind !== 'view') return undefined;
  const removal = facts.cluster.status.removals?.findLast(
    ({ member, result: outcome }) => member === result.view.memberId && outcome === 'Removed',
  );
  const from = Number(removal && parseTime(removal.finishedAt)) + traits.rejoinDelay;
  if (!(now.wall < from + joinTime)) return undefined;
  const refusal = `${settings.store.name} refuses a removed member for ${traits.rejoinDelay / 60_000} minutes.`;
  return { why: 'RejoinDelay', message: `${refusal} The pod joins by itself at about ${formatTime(from)}.` };
}

function withoutSeed({ why }: Found, { set, ordinal }: PodOrdinal, context: Context): Found | undefined {
  if (why !== 'Joining') return undefined;
  const message = describeMissingSeed(set, podName(set, ordinal), context);
  return message === undefined ? undefined : { why: 'Joining', message };
}

/** A desired pod that does not respond may be unable to start. One that responds may be running on a removed member's data. */
function withCause(found: Found, podOrdinal: PodOrdinal, context: Context): Found {
  const pod = podName(podOrdinal.set, podOrdinal.ordinal);
  const isSilent = found.why === 'Unreachable' || found.why === 'NotAsked';
  if (!isSilent && !(found.why === 'Joining' && isLeftOut(context.raft.newest.get(pod)))) return found;
  const rejoining = rejoiningOf(podOrdinal, context);
  if (rejoining && rejoining.cause !== 'Unverified') {
    // A pod on an empty volume joins only once it is unsealed, which the advice would hide.
    const isWaiting = rejoining.cause === 'Joining' && isSealed(context.raft.newest.get(pod));
    const sealed = isWaiting && 'The pod is sealed, and joins once it is unsealed.';
    return { why: rejoining.cause, message: sentences(sealed, symptom({ kind: 'CannotRejoin', rejoining })) };
  }
  if (!isSilent) return found;
  if (rejoining && selfReportOf(pod, context.raft).selfReport === 'Removed') {
    const removed = symptom({ kind: 'RemovedForGood', pod, isReported: true });
    return { why: 'Removed', message: text`Its member was removed, and cannot restart on the old data. ${removed}` };
  }
  if (!isCrashLooping(pod, context.facts)) return withPodProblem(found, pod, context);
  const crashes = symptom({ kind: 'CrashesOutside', pod, rejoining });
  return { why: 'CrashLooping', message: text`The pod is crash-looping and is not a member. ${crashes}` };
}

/** The error of the query would blame the address or the network. */
function withPodProblem(found: Found, pod: string, context: Context): Found {
  const notRunning = whyNotRunning(pod, context);
  const isHanging = failureOf(pod, context) === 'timeout';
  if (!notRunning && isHanging && hasRunForLong(pod, context) && context.state.leader) {
    const remedy = !context.traits.rejoins && symptom({ kind: 'RemovedForGood', pod, isReported: false });
    return { why: 'Unreachable', message: sentences('The pod does not respond, and is not a member.', remedy) };
  }
  if (notRunning?.isStuck !== true) return found;
  const { reason } = notRunning;
  return {
    ...found,
    message: text`The pod is not running (${reason}) and is not a member. ${symptom({ kind: 'PodNotRunning', pod, reason })}`,
  };
}

function isSealed(reading: Reading | undefined): boolean {
  return reading?.result.kind === 'failed' && reading.result.failure === 'sealed';
}

/** The node considers itself a member, but has no leader. */
function isLeftOut(reading: Reading | undefined): boolean {
  const result = reading?.result;
  return result?.kind === 'view' && result.view.leaderId === null && isInOwnConfiguration(result.view);
}

export function ordinalOfPod(pod: string, { statefulSets }: Settings): PodOrdinal | undefined {
  return statefulSets
    .map(({ set }) => ({ set, ordinal: ordinalIn(set, pod) }))
    .find((podOrdinal): podOrdinal is PodOrdinal => podOrdinal.ordinal !== undefined);
}
