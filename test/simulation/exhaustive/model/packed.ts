import { idle } from './state.ts';
import type { Flight, Progress, State, TruthOfTarget } from './state.ts';

const flights: readonly Flight[] = ['none', 'unseen', 'sent', 'sent before', 'found', 'found before', 'overdue'];

/** The offset of the per-ordinal strings. */
const firstList = 24;

const truths: readonly TruthOfTarget[] = ['present', 'gone', 'alive'];

/** Encodes a number as one character, with -1 for undefined. */
const code = (value: number | undefined): string => String.fromCharCode(49 + (value ?? -1));
const bit = (value: boolean): number => (value ? 1 : 0);

/** Encodes the state as a short string. Two states are the same if their keys are equal. */
export function pack(state: State): string {
  const { progress, wire } = state;
  const poll = progress.kind === 'polled' || progress.kind === 'read' ? progress.poll : undefined;
  const bits =
    bit(state.observed) |
    (bit(progress.kind === 'begun' && progress.late) << 1) |
    (bit(poll?.late ?? false) << 2) |
    (bit(poll?.isSameLeader ?? false) << 3);
  return (
    code(state.scales) +
    code(state.faults) +
    code(bits) +
    code(state.replicas) +
    code(state.knownReplicas) +
    code(state.alive) +
    code(state.members) +
    code(state.pending) +
    code(state.leader) +
    code(state.undesiredFrom) +
    code(state.removal) +
    code(flights.indexOf(state.flight)) +
    code(bit(state.isVerified)) +
    packProgress(progress) +
    (wire ? code(wire.target) + code(wire.leader) + code(wire.ticks) : '000') +
    state.pods +
    state.knownPods +
    state.absenceTimers +
    state.failures +
    state.setEvents +
    ',' +
    state.podEvents
  );
}

/** Always eight characters. Omits the flags that `pack` stores as bits. */
export function packProgress(progress: Progress): string {
  switch (progress.kind) {
    case 'idle':
      return '00000000';
    case 'polled':
    case 'read': {
      const { target, poll } = progress;
      const responses = code(poll.leader) + code(poll.members) + code(poll.responding) + code(poll.pending);
      const truth = truths.indexOf(progress.truth);
      if (progress.kind === 'polled') return `1${code(target)}${responses}0${code(truth)}`;
      const set = truth | (bit(progress.observed) << 2) | (bit(progress.undesired) << 3);
      return `2${code(target)}${responses}${code(progress.replicas)}${code(set)}`;
    }
    case 'begun':
      return `3${code(progress.target)}${code(progress.leader)}00000`;
  }
}

/** The packed state without its budgets. */
export function keyIn(text: string): string {
  return text.slice(2);
}

/** Fields that few steps change, so that a state and its successors usually belong to the same shard. */
export function shardKeyIn(text: string): string {
  return text.slice(5, 9);
}

/** The remaining scale operations and faults. */
export function budgetsIn(text: string): { readonly scales: number; readonly faults: number } {
  return { scales: text.charCodeAt(0) - 49, faults: text.charCodeAt(1) - 49 };
}

export function unpack(text: string, voters: number): State {
  const at = (index: number): number => text.charCodeAt(index) - 49;
  const maybe = (index: number): number | undefined => (at(index) === -1 ? undefined : at(index));
  const bits = at(2);
  const is = (position: number): boolean => (bits & (1 << position)) !== 0;
  const perOrdinal = (index: number): string =>
    text.slice(firstList + index * voters, firstList + (index + 1) * voters);
  const comma = text.indexOf(',', firstList + 4 * voters);
  return {
    scales: at(0),
    faults: at(1),
    observed: is(0),
    replicas: at(3),
    knownReplicas: at(4),
    alive: at(5),
    members: at(6),
    pending: maybe(7),
    leader: maybe(8),
    undesiredFrom: at(9),
    removal: maybe(10),
    flight: flights[at(11)] ?? 'none',
    isVerified: at(12) === 1,
    progress: unpackProgress(at, is),
    wire: text[21] === '0' ? undefined : { target: at(21), leader: at(22), ticks: at(23) },
    pods: perOrdinal(0),
    knownPods: perOrdinal(1),
    absenceTimers: perOrdinal(2),
    failures: perOrdinal(3),
    setEvents: text.slice(firstList + 4 * voters, comma),
    podEvents: text.slice(comma + 1),
  };
}

function unpackProgress(at: (index: number) => number, is: (position: number) => boolean): Progress {
  const kind = at(13) + 1;
  const target = at(14);
  if (kind === 0) return idle;
  if (kind === 3) return { kind: 'begun', target, leader: at(15), late: is(1) };
  const pending = at(18) === -1 ? undefined : at(18);
  const poll = { late: is(2), leader: at(15), members: at(16), responding: at(17), pending, isSameLeader: is(3) };
  const truth = truths[at(20) & 3] ?? 'gone';
  if (kind === 1) return { kind: 'polled', target, truth, poll };
  const [observed, undesired] = [(at(20) & 4) !== 0, (at(20) & 8) !== 0];
  return { kind: 'read', target, truth, poll, replicas: at(19), observed, undesired };
}
