import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import type { CopyDifference } from '../../../src/membership/model/copies.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { findDifferences } from '../../../src/stores/nats/copies.ts';
import type { State } from '../../../src/stores/nats/copy-rules.ts';
import type { Report } from '../../../src/stores/nats/report.ts';
import { FakeHttp } from '../fake-http.ts';
import { httpResponse } from '../scripted-http.ts';
import { driver, ids, Replay } from './recordings.ts';

const now = '2026-01-01T12:00:00Z';
const hour = 3.6e12;
const workQueue = { retention: 'workqueue' };

/** A server's state in each read. The last one repeats. `gone` is a stream that it no longer has. */
type Reads = readonly (State | Error | 'gone')[];

const state = (messages: number, last_seq: number, more: Partial<State> = {}): State => ({
  messages,
  first_seq: 1,
  last_seq,
  ...more,
});
const full = [state(100, 100)];
const holed = [state(71, 100)];
const series = (each: (read: number) => State): Reads => [0, 1, 2, 3].map(each);

/** Compares one stream on the servers a, b, c. */
async function compare(copies: readonly Reads[], config: object = {}) {
  const pauses: number[] = [];
  const reports = copies.map((reads, index) => {
    const stream = (read: number) => ({ name: 'S', stream_raft_group: 'G', state: reads[read] ?? reads.at(-1) });
    const http = new FakeHttp(() => {
      const next = stream(pauses.length);
      if (next.state instanceof Error) return next.state;
      return httpResponse(200, {
        account_details: [{ id: 'A', ...(next.state !== 'gone' && { stream_detail: [next] }) }],
      });
    });
    const first = { ...stream(0), cluster: { raft_group: 'G' }, config: { retention: 'limits', ...config } };
    return {
      node: { http, origin: 'http://nats:8222', timeout: 2000 },
      server: { now },
      meta: { id: 'abc'[index] },
      holdings: { account_details: [{ id: 'A', stream_detail: [first] }] },
    } as unknown as Report;
  });
  const differences = await findDifferences(reports, async (pause) => void pauses.push(pause));
  return { found: differences.map(describeDifference).join(), rereads: pauses.length };
}

function describeDifference({ short, fuller, doubt }: CopyDifference): string {
  return [short.join(''), '<', fuller.join(''), doubt ?? []].flat().join(' ');
}

describe('a difference', () => {
  const old = (first_ts: string) => [state(100, 100, { first_ts })];
  const beheaded = [state(71, 100, { first_seq: 30 })];
  const timeout = new HttpError('timeout', 'timed out');

  test.each<[string, readonly Reads[], object, string]>([
    ['a lost block', [full, full, holed], {}, 'c < ab'],
    ['a lost first block', [full, beheaded, full], {}, 'b < ac'],
    ['two lost blocks, or a missed deletion', [full, holed, holed], {}, 'bc < a'],
    ['three different copies', [full, [state(90, 100)], holed], {}, 'bc < ab'],
    ['a lost block in a work queue', [full, full, holed], workQueue, 'c < ab'],
    ['missed acknowledgements', [full, holed, holed], workQueue, 'bc < a consumed'],
    ['other missed acknowledgements', [full, [state(90, 100)], holed], workQueue, 'bc < ab consumed'],
    [
      'a lost block under more traffic than it held',
      [series((n) => state(100 + 900 * n, 100 + 900 * n)), series((n) => state(171 + 900 * n, 200 + 900 * n))],
      {},
      'b < a',
    ],
    [
      'lost keys in a busy bucket',
      [series((n) => state(100, 1000 + 900 * n)), series((n) => state(71, 1100 + 900 * n))],
      {},
      'b < a',
    ],
    ['old messages that are not due', [old('2026-01-01T11:30:00Z'), beheaded], { max_age: hour }, 'b < a'],
    ['an emptied copy, of messages whose age is unknown', [full, [state(0, 100)]], { max_age: hour }, 'b < a'],
    ['a gap beside messages that are due', [old('2026-01-01T11:00:00Z'), holed], { max_age: hour }, 'b < a'],
    [
      'messages that were never to expire',
      [old('2026-01-01T01:00:00Z'), beheaded],
      { max_age: hour, allow_msg_ttl: true },
      'b < a',
    ],
    ['a server that stops responding', [full, [...holed, timeout]], {}, 'b < a unconfirmed'],
    ['one of three that stops responding', [full, [...full, timeout], holed], {}, 'c < a'],
    ['a fuller copy that is catching up', [series((n) => state(10 + n, 10 + n)), holed], {}, 'b < a unconfirmed'],
  ])('is found for %s', async (_, copies, config, expected) =>
    expect((await compare(copies, config)).found).toBe(expected),
  );

  test.each<[string, readonly Reads[], object, number]>([
    ['equal copies', [full, full, full], {}, 0],
    ['an empty new copy of a work queue', [[state(5, 100)], [state(0, 0)]], workQueue, 0],
    ['a copy that is a message behind', [full, [state(99, 99), ...full]], {}, 1],
    ['a purge in progress', [[...full, ...full, state(0, 100)], [state(0, 100)]], {}, 2],
    ['a stream that is deleted', [[...full, 'gone'], holed], {}, 1],
    ['a clock that is ahead', [old('2026-01-01T11:00:20Z'), beheaded], { max_age: hour }, 0],
    ['an expiry timer that is late', [old('2026-01-01T10:00:00Z'), beheaded], { max_age: hour }, 0],
    ['a copy that is stuck on a full volume', [full, [state(0, 500)]], workQueue, 3],
    ['a new copy that is being filled', [full, series((n) => state(n + 1, n + 1))], {}, 3],
    ['sequence numbers that a double cannot hold', [[state(9, 2 ** 60)], [state(1, 2 ** 60)]], {}, 0],
  ])('is not found for %s', async (_, copies, config, rereads) =>
    expect(await compare(copies, config)).toEqual({ found: '', rereads }),
  );

  test('is never found between servers that apply one history with different delays', async () => {
    const step = fc.record({ published: fc.nat(20), deleted: fc.nat(20) });
    const delays = fc.array(fc.tuple(fc.nat(2), fc.nat(2), fc.nat(2), fc.nat(2)), { minLength: 2, maxLength: 3 });
    const property = fc.asyncProperty(
      fc.array(step, { minLength: 12, maxLength: 12 }),
      delays,
      fc.constantFrom({}, workQueue, { allow_msg_ttl: true }),
      async (steps, servers, config) => {
        let [messages, last] = [0, 0];
        const history = steps.map(({ published, deleted }) => {
          [messages, last] = [Math.max(messages + published - deleted, 0), last + published];
          return state(messages, last);
        });
        const copies = servers.map((own) => own.map((delay, read) => history[3 * read + 2 - delay] as State));
        expect((await compare(copies, config)).found).toBe('');
      },
    );
    await fc.assert(property, { seed: 86, numRuns: 300 });
  });
});

describe('on recorded servers', () => {
  const sleep = async () => {};

  test('equal copies cost no further request', async () => {
    const replay = new Replay('all running');
    expect(await driver.compareCopies?.(replay.nodes(), sleep)).toEqual({ kind: 'known', reporters: ids });
    expect(replay.events.filter((event) => event.includes('/jsz'))).toHaveLength(4);
    expect(replay.logins).toEqual([]);
  });

  test('a server that cannot be read makes the comparison unknown', async () =>
    expect(await driver.compareCopies?.(new Replay('nats-3 stopped').nodes(), sleep)).toMatchObject({
      kind: 'unknown',
    }));

  test('the placement has the differences too', async () => {
    const replay = new Replay('all running').setStream('state.last_seq', 100).setStream('state.messages', 100);
    replay.setStream('state.messages', 71, 'nats-2');
    expect(await driver.readReplicas?.(replay.nodes())).toMatchObject({
      differences: [{ group: 'APP/R3', short: [ids[2]], doubt: 'unconfirmed' }],
    });
  });
});
