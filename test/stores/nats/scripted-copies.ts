/** One stream on servers whose state in each read is given. */
import type { CopyDifference, UncomparedGroup } from '../../../src/membership/model/copies.ts';
import { compareStreams } from '../../../src/stores/nats/copies.ts';
import type { State } from '../../../src/stores/nats/copy-rules.ts';
import type { ServerReport } from '../../../src/stores/nats/report.ts';
import { FakeHttp } from '../fake-http.ts';
import { httpResponse } from '../scripted-http.ts';

export const now = '2026-01-01T12:00:00Z';

/** A server's state in each read. The last one repeats. `gone` is a stream that it no longer has. */
export type Reads = readonly (State | Error | 'gone')[];

export const state = (messages: number, last_seq: number, more: Partial<State> = {}): State => ({
  messages,
  bytes: 100 * messages,
  first_seq: 1,
  last_seq,
  ...more,
});
export const series = (each: (read: number) => State): Reads => [0, 1, 2, 3].map(each);

export interface Surroundings {
  /** The last message that each consumer has delivered, and its filter. */
  readonly consumers?: readonly (readonly [delivered: number, filter?: object])[];
  /** The settings of another stream. */
  readonly other?: object;
}

/** Compares one stream on the servers a, b, c. */
export async function compare(
  copies: readonly Reads[],
  config: object = {},
  { consumers = [], other }: Surroundings = {},
) {
  const pauses: number[] = [];
  const consumer_detail = consumers.map(([stream_seq, filter = {}], index) => ({
    name: `c${index}`,
    config: filter,
    delivered: { stream_seq },
  }));
  const reports = copies.map((reads, index) => {
    const stream = (read: number) => ({ name: 'S', stream_raft_group: 'G', state: reads[read] ?? reads.at(-1) });
    const http = new FakeHttp(({ path }) => {
      const next = { ...stream(pauses.length), ...(path.includes('consumers=1') && { consumer_detail }) };
      if (next.state instanceof Error) return next.state;
      return httpResponse(200, {
        account_details: [{ id: 'A', ...(next.state !== 'gone' && { stream_detail: [next] }) }],
      });
    });
    const first = { ...stream(0), cluster: { raft_group: 'G' }, config: { retention: 'limits', ...config } };
    const others = other ? [{ name: 'T', cluster: {}, config: other }] : [];
    return {
      node: { http, origin: 'http://nats:8222', timeout: 2000 },
      server: { now },
      meta: { id: 'abc'[index] },
      holdings: { account_details: [{ id: 'A', stream_detail: [first, ...others] }] },
    } as unknown as ServerReport;
  });
  const { differences = [], uncompared = [] } = await compareStreams(reports, async (pause) => void pauses.push(pause));
  const results = [...differences.map(describeDifference), ...uncompared.map(describeUncompared)];
  return { found: results.join() || 'equal', rereads: pauses.length };
}

function describeDifference({ short, fuller, isDamaged }: CopyDifference): string {
  return `${short.join('')} < ${fuller.join('')}${isDamaged ? ' damaged' : ''}`;
}

function describeUncompared(group: UncomparedGroup): string {
  return group.why === 'consumed' ? `consumed ${group.lastHolders.join('')}`.trim() : group.why;
}
