import { type Transient, maxTransient, transientFor } from './transients.ts';
import { notListed, type Span, type Threads } from './recording.ts';

export interface Difference {
  readonly thread: string;
  readonly real: readonly string[];
  readonly simulated: readonly string[];
}

/** The threads in which two recordings of a scenario differ. */
export function differences(real: Threads, simulated: Threads): readonly Difference[] {
  const threads = [...new Set([...real.keys(), ...simulated.keys()])].toSorted();
  return threads.flatMap((thread) => {
    const [one, other] = [real.get(thread), simulated.get(thread)];
    if (agree(thread, one, other)) return [];
    return { thread, real: lasting(thread, one), simulated: lasting(thread, other) };
  });
}

const neverListed: readonly Span[] = [{ state: notListed, lasted: Number.POSITIVE_INFINITY }];

/**
 * Whether both show the same states in the same order. A transient state may be left out, but need not be: it can last
 * just under the limit on one backend, and just over it on the other.
 */
function agree(thread: string, one = neverListed, other = neverListed): boolean {
  const [left, right] = [one, other].map((spans) => (spans.length > 0 ? spans : neverListed));
  const tried = new Set<string>();
  const agreeFrom = (i: number, j: number, current: string | undefined): boolean => {
    const [a, b] = [left?.[i], right?.[j]];
    if (!a && !b) return true;
    const position = `${i} ${j} ${current}`;
    if (tried.has(position)) return false;
    tried.add(position);
    const maySkip = (span: Span | undefined) => span && (span.state === current || excusedBy(thread, span));
    if (a?.state === b?.state && agreeFrom(i + 1, j + 1, a?.state)) return true;
    if (maySkip(a) && agreeFrom(i + 1, j, current)) return true;
    return Boolean(maySkip(b)) && agreeFrom(i, j + 1, current);
  };
  return agreeFrom(0, 0, undefined);
}

/** Every state that a watch or log showed, however briefly. */
export function everShown(recordings: Iterable<Threads>): ReadonlySet<string> {
  const shown = new Set<string>();
  for (const threads of recordings)
    for (const [thread, spans] of threads) for (const { state } of spans) shown.add(named(thread, state));
  return shown;
}

/** States of the real run, however brief, that no simulation has produced. */
export function neverSimulated(real: Threads, known: ReadonlySet<string>): readonly string[] {
  const modelled = [...real].map(
    ([thread, spans]) => [thread, spans.filter((span) => !isOfEndedPod(thread, span))] as const,
  );
  return [...everShown([new Map(modelled)])].filter((each) => !known.has(each));
}

/** A kubelet reports the final phase of a deleted pod just before it removes it. The simulated one removes it at once. */
function isOfEndedPod(thread: string, { state, lasted }: Span): boolean {
  return thread.startsWith('absentee ') && state === 'NotAsked' && lasted < maxTransient;
}

/** The entries that excuse a thread's transient states from the comparison. */
export function excused(thread: string, spans: readonly Span[]): readonly Transient[] {
  return spans.flatMap((span) => excusedBy(thread, span) ?? []);
}

/**
 * The states to report: transient ones are dropped, and repeats are merged. Empty if the subject was only ever listed
 * briefly.
 */
export function lasting(thread: string, spans: readonly Span[] = []): readonly string[] {
  const kept = spans.filter((span) => excusedBy(thread, span) === undefined);
  const states = kept.map(({ state }) => state).filter((state, index, all) => state !== all[index - 1]);
  return states.join() === notListed ? [] : states;
}

function excusedBy(thread: string, { state, lasted }: Span): Transient | undefined {
  return lasted < maxTransient ? transientFor(thread, state) : undefined;
}

function named(thread: string, state: string): string {
  return `${thread}: ${state}`;
}
