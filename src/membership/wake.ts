import { lesserClaimGrace } from './views/cluster-state.ts';
import { stallAfter } from './status/conditions/progress.ts';
import type { Context } from './state/context.ts';
import type { InFlight } from './state/record-life.ts';
import { spacing } from './state/sign-of-life.ts';
import { together } from './plan/upcoming.ts';
import type { Assessment } from './assess/assessment.ts';

/** The end of a wait is not looked at by itself when a removal is due so soon after. Milliseconds. */
const brief = 5000;
/** How soon something that looks wrong is looked at again: a quarter of its age, within these bounds. Milliseconds. */
const soonest = 250;
const latest = 15_000;
/** The same for a removal that is being verified, until its time is up. */
const verifySoonest = 20;
const verifyLatest = 2000;

/** The next moment, monotonic milliseconds, at which something can change without an event. Always later than now. */
export function wakeAt(
  context: Context,
  assessments: readonly Assessment[],
  planned: readonly (number | undefined)[] = [],
): number {
  const now = context.now.monotonic;
  const { settings, life, memory } = context;
  // Whole milliseconds: a timer adds up fractions, and may end a trace before.
  const due = Math.ceil(memory.upcoming?.at ?? Infinity);
  const settled = [
    ...assessments
      .map(({ refusal }) => refusal.until)
      .filter((until) => until !== undefined)
      .map((until) => (until > now ? until : now + soonest)),
    ...[...memory.absenceTimers.values()].map(({ since }) => since + settings.delay),
  ];
  const moments = [
    now + settings.pollInterval,
    ...settled.filter((at) => at < due - brief || at > due),
    ...planned.filter((at) => at !== undefined),
    ...[...memory.lesserClaims.values()].map((since) => since + lesserClaimGrace),
    ...[...memory.failures.values()].map(({ firstAt }) => firstAt + stallAfter),
    ...(life.kind === 'inFlight' ? [life.until, now + pacedVerification(life, now)] : []),
    ...(memory.unsettled === undefined ? [] : [now + paced(now - memory.unsettled.since, soonest, latest)]),
    ...(lacksBaseline(context) ? [now + spacing] : []),
  ];
  return Math.min(Math.max(due, now + 1), ...moments.filter((at) => at > now && (at < due - together || at > due)));
}

function paced(age: number, least: number, most: number): number {
  return Math.min(Math.max(age / 4, least), most);
}

function pacedVerification({ flight, until }: InFlight, now: number): number {
  return paced(now - (flight.sentAt ?? flight.seenAt), verifySoonest, now < until ? verifyLatest : latest);
}

/** Somebody is sighted of whom the leader has not been asked since: its silence is measured from the next answer on. */
function lacksBaseline({ memory: { heard, absenceTimers }, state }: Context): boolean {
  if (!state.leader || !heard) return false;
  return [...absenceTimers.values()].some(({ since }) => heard.answers.every(({ askedAt }) => askedAt < since));
}
