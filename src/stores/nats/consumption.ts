/**
 * What consumers may have deleted from a work queue or an interest stream. Each server applies their acknowledgements by
 * itself, so undamaged copies can differ, and the fewer or the more messages may be right.
 */
import { z } from 'zod';

import { longList } from '../common/decode.ts';
import type { Consumer, Copy } from './copy-reads.ts';
import { maxListed } from './monitor.ts';
import type { ServerReport } from './report.ts';

export function isConsumable({ stream }: Copy): boolean {
  return stream.config['retention'] !== 'limits';
}

const originSchema = z.object({ name: z.string() });
const originsSchema = z.object({
  mirror: originSchema.optional(),
  sources: longList(maxListed, originSchema).default([]),
});

/** The names of the streams that others mirror or source, in any account. */
export function originsIn(reports: readonly ServerReport[]): ReadonlySet<string> {
  const streams = reports.flatMap(({ holdings }) => holdings.account_details.flatMap((each) => each.stream_detail));
  const origins = streams.flatMap(({ config }) => {
    const { mirror, sources = [] } = originsSchema.safeParse(config).data ?? {};
    return mirror ? [mirror] : sources;
  });
  return new Set(origins.map(({ name }) => name));
}

/** A mirror or source reads through a consumer that is not listed. Before 2.14, only the leader's copy deletes what it reads. */
export function isDrained({ stream: { name, config } }: Copy, origins: ReadonlySet<string>): boolean {
  return config['retention'] === 'workqueue' && origins.has(name);
}

/**
 * The last sequence number that consumers may have deleted from any of these copies. Infinity without a consumer that shows
 * it, because one that no longer exists may have deleted any.
 */
export function consumedUpTo(copies: readonly Copy[]): number {
  const byName = Map.groupBy(
    copies.flatMap(({ consumers }) => consumers),
    ({ name }) => name,
  );
  const consumers = [...byName.values()].map((replicas) => ({
    delivered: Math.max(...replicas.map(({ delivered }) => delivered.stream_seq)),
    isFiltered: replicas.some(isFiltered),
  }));
  // An interest stream keeps a message until every consumer has acknowledged it. A work queue needs only one.
  if (copies.some(({ stream }) => stream.config['retention'] === 'interest'))
    return consumers.reduce((least, each) => (each.isFiltered ? least : Math.min(least, each.delivered)), Infinity);
  return consumers.length === 0 ? Infinity : consumers.reduce((most, each) => Math.max(most, each.delivered), 0);
}

function isFiltered({ config }: Consumer): boolean {
  return config.filter_subjects.length > 0 || config.filter_subject !== '';
}
