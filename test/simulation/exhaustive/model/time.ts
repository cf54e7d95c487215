import { timerCodes } from './compact-memory.ts';
import { has } from './ordinals.ts';
import type { Flight, Progress, State } from './state.ts';
import type { Step } from './step.ts';

/**
 * Ten seconds pass. No reconcile has to run meanwhile, because the operator may be late or paused in the middle of one.
 */
export function timeSteps(state: State): readonly Pick<Step, 'name' | 'next'>[] {
  return [{ name: '10 s pass', next: later(state) }];
}

/** Ticks until the store abandons a DELETE. Two ticks exceed its 15 s limit. */
const requestLifetime = 2;

function later(state: State): State {
  const { alive, wire, replicas, flight } = state;
  return {
    ...state,
    absenceTimers: Array.from(state.absenceTimers)
      .map((seen, ordinal) => olderTimer(seen, has(alive, ordinal)))
      .join(''),
    flight: olderFlights[flight],
    failures: state.failures.replaceAll(/[23]/g, (code) => String(Number(code) - 1)),
    wire: wire && wire.ticks + 1 < requestLifetime ? { ...wire, ticks: wire.ticks + 1 } : undefined,
    undesiredFrom: replicas,
    progress: lateProgress(state.progress),
  };
}

/**
 * The newest response now belongs to an earlier tick. A live member has sent a heartbeat since, so its timestamp
 * differs.
 */
function olderTimer(seen: string, isAlive: boolean): string {
  if (seen === timerCodes.justAbsent) return timerCodes.unreported;
  const isCurrent = [timerCodes.justSilent, timerCodes.silent, timerCodes.justReportedByNewLeader].some(
    (code) => code === seen,
  );
  if (!isCurrent) return seen;
  return isAlive ? timerCodes.outdated : timerCodes.silent;
}

const olderFlights: Readonly<Record<Flight, Flight>> = {
  none: 'none',
  unseen: 'unseen',
  sent: 'sent before',
  'sent before': 'overdue',
  found: 'found before',
  'found before': 'overdue',
  overdue: 'overdue',
};

function lateProgress(progress: Progress): Progress {
  switch (progress.kind) {
    case 'idle':
      return progress;
    case 'polled':
    case 'read':
      return { ...progress, poll: { ...progress.poll, late: true } };
    case 'begun':
      return { ...progress, late: true };
  }
}
