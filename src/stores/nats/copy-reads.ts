/** The copies of each stream, and the further reads that a comparison needs. */
import { z } from 'zod';

import { longList } from '../common/decode.ts';
import { stateSchema } from './copy-rules.ts';
import type { State } from './copy-rules.ts';
import { getJson, listLimits, maxAccounts, maxListed } from './monitor.ts';
import type { ServerReport, Stream } from './report.ts';

/** One server's copy of a stream, with its state in every read so far. */
export interface Copy {
  readonly account: string;
  readonly report: ServerReport;
  readonly stream: Stream;
  readonly states: [State, ...State[]];
  /** As of the last read, if that included them. */
  consumers: readonly Consumer[];
}

export function copiesByStream(reports: readonly ServerReport[]): readonly (readonly Copy[])[] {
  const copies = reports.flatMap((report) =>
    report.holdings.account_details.flatMap(({ id: account, stream_detail }) =>
      stream_detail
        .filter(({ cluster }) => cluster.raft_group !== undefined)
        .map((stream): Copy => ({ account, report, stream, states: [stream.state], consumers: [] })),
    ),
  );
  return [...Map.groupBy(copies, ({ account, stream }) => keyOf(account, stream)).values()];
}

/** A stream that is deleted and created again has another Raft group. */
function keyOf(account: string, { name, stream_raft_group }: Pick<Stream, 'name' | 'stream_raft_group'>): string {
  return `${account}/${name}/${stream_raft_group}`;
}

const consumerSchema = z.object({
  name: z.string(),
  config: z.object({
    filter_subject: z.string().default(''),
    filter_subjects: longList(maxListed, z.string()).default([]),
  }),
  delivered: z.object({ stream_seq: z.number() }),
});
export type Consumer = z.output<typeof consumerSchema>;

const streamSchema = z.object({
  name: z.string(),
  stream_raft_group: z.string().optional(),
  state: stateSchema,
  consumer_detail: longList(maxListed, consumerSchema).default([]),
});

const statesSchema = z.object({
  account_details: longList(
    maxAccounts,
    z.object({ id: z.string(), stream_detail: longList(maxListed, streamSchema).default([]) }),
  ).default([]),
});

export interface Reread {
  /** A stream that was deleted or has moved since is not among them. */
  readonly updated: ReadonlySet<Copy>;
  readonly failed: ReadonlySet<ServerReport>;
}

/** Reads these servers after the `pause`, and adds a state to each of their `copies`. Never throws. */
export async function readAgain(
  servers: ReadonlySet<ServerReport>,
  copies: readonly Copy[],
  withConsumers: boolean,
  pause: Promise<void>,
): Promise<Reread> {
  const updated = new Set<Copy>();
  const failed = new Set<ServerReport>();
  const read = async (report: ServerReport) => {
    await pause;
    const streams = await readStreams(report, withConsumers);
    for (const copy of copies.filter((each) => each.report === report)) {
      const stream = streams.get(keyOf(copy.account, copy.stream));
      if (!stream) continue;
      copy.states.push(stream.state);
      copy.consumers = stream.consumer_detail;
      updated.add(copy);
    }
  };
  await Promise.all([...servers].map(async (report) => read(report).catch(() => failed.add(report))));
  return { updated, failed };
}

async function readStreams(report: ServerReport, withConsumers: boolean) {
  // Only a few numbers of each response outlive this read, so it is not counted as kept.
  const { keep: _, ...node } = report.node;
  const path = `/jsz?streams=1&raft=1&limit=${maxAccounts}${withConsumers ? '&consumers=1&config=1' : ''}`;
  const { account_details } = await getJson(node, path, statesSchema, listLimits);
  return new Map(
    account_details.flatMap(({ id, stream_detail }) => stream_detail.map((each) => [keyOf(id, each), each] as const)),
  );
}
