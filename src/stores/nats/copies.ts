import type { ComparedCopies, CopyDifference, UncomparedGroup } from '../../membership/model/copies.ts';
import type { Sleep } from '../common/driver.ts';
import { consumedUpTo, isConsumable, isDrained, originsIn } from './consumption.ts';
import { copiesByStream, readAgain } from './copy-reads.ts';
import type { Copy } from './copy-reads.ts';
import { areEqual, isCatchingUp, isConfirmed, lacksMoreThan, seemsToLack } from './copy-rules.ts';
import type { StreamRetention } from './copy-rules.ts';
import { groupName } from './names.ts';
import type { ServerReport } from './report.ts';

/** Milliseconds before each further read. The first rules out traffic, and the last outlasts a late expiry timer. */
const pauses = [100, 400, 1500];

interface Suspicion {
  readonly short: Copy;
  readonly fuller: Copy;
}

/** The comparison of one stream so far. */
interface Comparison {
  readonly first: Copy;
  readonly copies: readonly Copy[];
  readonly retention: StreamRetention;
  /** Those that every read has borne out. */
  suspicions: readonly Suspicion[];
  /** A suspicion ended with a read that failed. */
  isUnread: boolean;
}

/**
 * The streams whose copies are not seen to be equal. NATS never compares them: a server that has lost a block file takes
 * those messages for deleted, and passes its health check. Copies in the same state cost no further read, busy ones cost
 * one, and only those that seem to differ cost more. Never throws.
 */
export async function compareStreams(
  reports: readonly ServerReport[],
  sleep: Sleep,
): Promise<Pick<ComparedCopies, 'differences' | 'uncompared'>> {
  const all = copiesByStream(reports)
    .flatMap(begin)
    .filter((each) => !isEqual(each));
  const origins = originsIn(all.some(({ first }) => isConsumable(first)) ? reports : []);
  for (const [index, pause] of pauses.entries()) {
    const open = all.filter(({ suspicions }) => index === 0 || suspicions.length > 0);
    if (open.length === 0) break;
    const needsConsumers = ({ first }: Comparison) => isConsumable(first) && !isDrained(first, origins);
    await continueAll(all, open, index === pauses.length - 1 && open.some(needsConsumers), sleep(pause));
  }
  const results = all
    .flatMap((each) => resultOf(each, origins) ?? [])
    .toSorted((a, b) => Number(a.group > b.group) - Number(a.group < b.group));
  const differences = results.filter((result) => 'short' in result);
  const uncompared = results.filter((result) => 'why' in result);
  return { ...(differences.length > 0 && { differences }), ...(uncompared.length > 0 && { uncompared }) };
}

function begin(copies: readonly Copy[]): readonly Comparison[] {
  return copies.slice(0, 1).map((first) => {
    const retention = { config: first.stream.config, now: first.report.server.now };
    const suspicions = copies
      .flatMap((short) => copies.map((fuller) => ({ short, fuller })))
      .filter(({ short, fuller }) => short !== fuller && seemsToLack(short.states, fuller.states, retention));
    return { first, copies, retention, suspicions, isUnread: false };
  });
}

function isEqual({ copies, retention }: Comparison): boolean {
  return copies.every((one, index) =>
    copies.slice(index + 1).every((other) => areEqual(one.states, other.states, retention)),
  );
}

/** Reads the servers of the `open` comparisons. The others use those responses too. */
async function continueAll(
  all: readonly Comparison[],
  open: readonly Comparison[],
  withConsumers: boolean,
  pause: Promise<void>,
): Promise<void> {
  const needed = open.flatMap(({ copies, suspicions }) =>
    suspicions.length > 0 ? suspicions.flatMap(({ short, fuller }) => [short, fuller]) : copies,
  );
  const copies = all.flatMap((each) => each.copies);
  const { updated, failed } = await readAgain(
    new Set(needed.map(({ report }) => report)),
    copies,
    withConsumers,
    pause,
  );
  for (const comparison of open) {
    const { suspicions, retention } = comparison;
    comparison.isUnread ||= suspicions.some(
      ({ short, fuller }) => failed.has(short.report) || failed.has(fuller.report),
    );
    comparison.suspicions = suspicions.filter(
      ({ short, fuller }) =>
        updated.has(short) && updated.has(fuller) && seemsToLack(short.states, fuller.states, retention),
    );
  }
}

/** Undefined if the copies are equal. */
function resultOf(comparison: Comparison, origins: ReadonlySet<string>): CopyDifference | UncomparedGroup | undefined {
  const { first, copies, retention, suspicions, isUnread } = comparison;
  const group = groupName(first.account, first.stream.name);
  const confirmed = suspicions.filter(({ short, fuller }) => isConfirmed(short.states, fuller.states, retention));
  if (confirmed.length === 0) {
    if (isEqual(comparison)) return undefined;
    const isOpen = isUnread || suspicions.some(({ short, fuller }) => isCatchingUp(fuller.states, short.states));
    return { group, why: isOpen ? 'unconfirmed' : 'busy' };
  }
  if (isDrained(first, origins)) return { group, why: 'consumed', lastHolders: [] };
  const consumed = consumedUpTo(copies);
  const unexplained = confirmed.filter(
    ({ short, fuller }) => !isConsumable(first) || lacksMoreThan(consumed, short.states, fuller.states),
  );
  if (unexplained.length === 0) {
    const sides = sidesOf(confirmed);
    return { group, why: 'consumed', lastHolders: isBacked(sides) ? [] : sides.fuller };
  }
  const sides = sidesOf(unexplained);
  // Each server expires a message with a TTL of its own by itself, and two may fail to.
  const isDamaged = sides.short.length === 1 && isBacked(sides) && !retention.config['allow_msg_ttl'];
  const messages = new Map(copies.map((copy) => [idOf(copy), copy.stream.state.messages]));
  return { group, ...sides, messages, ...(isDamaged && { isDamaged }) };
}

type Sides = Pick<CopyDifference, 'short' | 'fuller'>;

function sidesOf(suspicions: readonly Suspicion[]): Sides {
  const side = (key: keyof Sides) => [...new Set(suspicions.map((each) => idOf(each[key])))].toSorted();
  return { short: side('short'), fuller: side('fuller') };
}

/** Several copies have the messages, and lack none themselves. */
function isBacked({ short, fuller }: Sides): boolean {
  return fuller.length > 1 && !fuller.some((id) => short.includes(id));
}

function idOf({ report }: Copy): string {
  return report.meta.id;
}
