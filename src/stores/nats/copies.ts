import { z } from 'zod';

import type { CopyDifference } from '../../membership/model/copies.ts';
import { longList } from '../common/decode.ts';
import type { Sleep } from '../common/driver.ts';
import { hasMoreGaps, hasReached, isAdvancing, isExpiring, lacks, stateSchema } from './copy-rules.ts';
import type { State } from './copy-rules.ts';
import { getJson, listLimits, maxAccounts, maxListed } from './monitor.ts';
import { groupName } from './names.ts';
import type { Report, Stream } from './report.ts';

/** Milliseconds before each further read. The first rules out traffic, and the last outlasts a late expiry timer. */
const pauses = [100, 400, 1500];

/** One server's copy of a stream, with its state in every read so far. */
interface Copy {
  readonly account: string;
  readonly report: Report;
  readonly stream: Stream;
  readonly states: [State, ...State[]];
}

interface Suspicion {
  readonly short: Copy;
  readonly fuller: Copy;
  /** Of the same stream. */
  readonly copies: readonly Copy[];
}

/**
 * The streams whose copies differ. NATS never compares them: a server that has lost a block file takes those messages for
 * deleted, and passes its health check. Reads a server again only while one of its copies seems to differ. Never throws.
 */
export async function findDifferences(reports: readonly Report[], sleep: Sleep): Promise<readonly CopyDifference[]> {
  let open = copiesByStream(reports).flatMap(suspicionsAmong);
  const unread: Suspicion[] = [];
  for (const pause of pauses) {
    if (open.length === 0) break;
    const states = await readAgain(open, sleep(pause));
    const wasRead = ({ short, fuller }: Suspicion) => states.has(short.report) && states.has(fuller.report);
    for (const suspicion of open) if (!wasRead(suspicion)) unread.push(suspicion);
    // A stream that was deleted or has moved since has no state.
    const updated = new Set<Copy>();
    for (const copy of new Set(open.flatMap(({ short, fuller }) => [short, fuller]))) {
      const state = states.get(copy.report)?.get(keyOf(copy.account, copy.stream));
      if (!state) continue;
      copy.states.push(state);
      updated.add(copy);
    }
    open = open.filter((each) => updated.has(each.short) && updated.has(each.fuller) && stillLacks(each));
  }
  const confirmed = open.filter(haveMet);
  const catchingUp = open.filter((each) => !haveMet(each) && mayYetMeet(each));
  const settled = new Set(confirmed.map(({ copies }) => copies));
  const unconfirmed = [...unread, ...catchingUp].filter(({ copies }) => !settled.has(copies));
  return [...differencesOf(confirmed, doubtOf), ...differencesOf(unconfirmed, () => 'unconfirmed')].toSorted(
    (a, b) => Number(a.group > b.group) - Number(a.group < b.group),
  );
}

function copiesByStream(reports: readonly Report[]): readonly (readonly Copy[])[] {
  const copies = reports.flatMap((report) =>
    report.holdings.account_details.flatMap(({ id: account, stream_detail }) =>
      stream_detail
        .filter(({ cluster }) => cluster.raft_group !== undefined)
        .map((stream): Copy => ({ account, report, stream, states: [stream.state] })),
    ),
  );
  return [...Map.groupBy(copies, ({ account, stream }) => keyOf(account, stream)).values()];
}

/** A stream that is deleted and created again has another Raft group. */
function keyOf(account: string, { name, stream_raft_group }: Pick<Stream, 'name' | 'stream_raft_group'>): string {
  return `${account}/${name}/${stream_raft_group}`;
}

function suspicionsAmong(copies: readonly Copy[]): readonly Suspicion[] {
  return copies.flatMap((short) =>
    copies
      .filter(({ stream: { state } }) => state.messages > 0)
      .map((fuller) => ({ short, fuller, copies }))
      .filter(stillLacks)
      .filter(
        ({ fuller: { stream } }) =>
          !isExpiring(short.stream.state, stream.state, stream.config, short.report.server.now),
      ),
  );
}

function stillLacks({ short, fuller }: Suspicion): boolean {
  return lacks(short.states, fuller.states, fuller.stream.config);
}

/** A copy that is behind has not applied the same deletions either. */
function haveMet({ short, fuller }: Suspicion): boolean {
  if (!hasReached(fuller.states, short.states)) return false;
  return hasMoreGaps(short.states, fuller.states) || hasReached(short.states, fuller.states);
}

/** A fuller copy that is stuck, as on a full volume, needs the restart that a suspicion would hold. */
function mayYetMeet({ short, fuller }: Suspicion): boolean {
  return !hasReached(fuller.states, short.states) && isAdvancing(fuller.states);
}

const statesSchema = z.object({
  account_details: longList(
    maxAccounts,
    z.object({
      id: z.string(),
      stream_detail: longList(
        maxListed,
        z.object({ name: z.string(), stream_raft_group: z.string().optional(), state: stateSchema }),
      ).default([]),
    }),
  ).default([]),
});

/** By `keyOf`, for each server that responds. */
async function readAgain(
  suspicions: readonly Suspicion[],
  pause: Promise<void>,
): Promise<ReadonlyMap<Report, ReadonlyMap<string, State>>> {
  const reports = new Set(suspicions.flatMap(({ short, fuller }) => [short.report, fuller.report]));
  const results = await Promise.allSettled(
    [...reports].map(async (report) => {
      await pause;
      // Only a few numbers of each response outlive this read, so it is not counted as kept.
      const { keep: _, ...node } = report.node;
      const path = `/jsz?streams=1&raft=1&limit=${maxAccounts}`;
      const { account_details } = await getJson(node, path, statesSchema, listLimits);
      const states = account_details.flatMap(({ id, stream_detail }) =>
        stream_detail.map((stream) => [keyOf(id, stream), stream.state] as const),
      );
      return [report, new Map(states)] as const;
    }),
  );
  return new Map(results.filter((result) => result.status === 'fulfilled').map(({ value }) => value));
}

type Sides = Pick<CopyDifference, 'short' | 'fuller'>;

function differencesOf(
  suspicions: readonly Suspicion[],
  doubtAbout: (sides: Sides, stream: Stream) => CopyDifference['doubt'],
): readonly CopyDifference[] {
  const idOf = ({ report }: Copy) => report.meta.id;
  return [...Map.groupBy(suspicions, ({ copies }) => copies)].flatMap(([copies, own]) => {
    const side = (key: keyof Sides) => [...new Set(own.map((each) => idOf(each[key])))].toSorted();
    const sides = { short: side('short'), fuller: side('fuller') };
    const messages = new Map(copies.map((copy) => [idOf(copy), copy.stream.state.messages]));
    return copies.slice(0, 1).map(({ account, stream }) => {
      const doubt = doubtAbout(sides, stream);
      return { group: groupName(account, stream.name), ...sides, messages, ...(doubt && { doubt }) };
    });
  });
}

/** A replica that missed acknowledgements removes those messages within 150 s. Two rarely miss the same ones. */
function doubtOf({ short, fuller }: Sides, { config }: Stream): CopyDifference['doubt'] {
  const isBacked = fuller.length > 1 && !fuller.some((id) => short.includes(id));
  return config['retention'] === 'limits' || isBacked ? undefined : 'consumed';
}
