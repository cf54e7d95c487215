import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { HttpError } from '../../../src/ports/http.ts';
import type { State } from '../../../src/stores/nats/copy-rules.ts';
import { driver, ids, Replay } from './recordings.ts';
import { compare, now, series, state } from './scripted-copies.ts';
import type { Reads, Surroundings } from './scripted-copies.ts';

const hour = 3.6e12;
const workQueue = { retention: 'workqueue' };
const full = [state(100, 100)];
const holed = [state(71, 100)];
const old = (first_ts: string) => [state(100, 100, { first_ts })];
const beheaded = [state(71, 100, { first_seq: 30 })];
const timeout = new HttpError('timeout', 'timed out');
/** A bucket in which one key is updated all the time. */
const updated = (keys: number, lag = 0, first_ts = now) =>
  series((n) => state(keys, 1000 + 900 * n - lag, { first_ts }));

describe('copies differ', () => {
  test.each<[string, readonly Reads[], object, string]>([
    ['a lost block', [full, full, holed], {}, 'c < ab damaged'],
    ['a lost first block', [full, beheaded, full], {}, 'b < ac damaged'],
    ['two lost blocks, or a missed deletion', [full, holed, holed], {}, 'bc < a'],
    ['three different copies', [full, [state(90, 100)], holed], {}, 'bc < ab'],
    [
      'a lost block under more traffic than it held',
      [series((n) => state(100 + 900 * n, 100 + 900 * n)), series((n) => state(171 + 900 * n, 200 + 900 * n))],
      {},
      'b < a',
    ],
    ['lost keys in a busy bucket', [updated(100, 100), updated(71)], {}, 'b < a'],
    ['lost keys in a busy bucket, none of which is due', [updated(100, 100), updated(71)], { max_age: hour }, 'b < a'],
    ['old messages that are not due', [old('2026-01-01T11:30:00Z'), beheaded], { max_age: hour }, 'b < a'],
    ['an emptied copy, of messages whose age is unknown', [full, [state(0, 100)]], { max_age: hour }, 'b < a'],
    ['a gap beside messages that are due', [old('2026-01-01T11:00:00Z'), holed], { max_age: hour }, 'b < a'],
    [
      'messages that were never to expire',
      [old('2026-01-01T01:00:00Z'), beheaded],
      { max_age: hour, allow_msg_ttl: true },
      'b < a',
    ],
    ['messages with a TTL, of which a majority shows nothing', [full, full, holed], { allow_msg_ttl: true }, 'c < ab'],
    ['one of three that stops responding', [full, [...full, timeout], holed], {}, 'c < a'],
  ])('with %s', async (_, copies, config, expected) => expect((await compare(copies, config)).found).toBe(expected));
});

describe('in a full stream', () => {
  const atLimit = { max_bytes: 10_000 };
  const intact = [state(100, 135, { first_seq: 36 })];
  const refilled = (messages: number) => [state(messages, 135, { first_seq: 7, bytes: 10_000 })];
  const moving = (first: number, lag = 0) =>
    series((n) => state(100, 135 + 5 * n - lag, { first_seq: first + 5 * n - lag }));

  test.each<[string, readonly Reads[], object, string]>([
    [
      'a copy that has kept older messages instead is short',
      [intact, refilled(100), intact],
      atLimit,
      'b < ac damaged',
    ],
    ['also at max_msgs', [intact, refilled(100), intact], { max_msgs: 100 }, 'b < ac damaged'],
    ['also if those are more', [intact, refilled(110), intact], atLimit, 'b < ac damaged'],
    ['also under traffic', [moving(36, 1), moving(7), moving(36)], atLimit, 'b < ac damaged'],
    ['both may be, if the other has room', [intact, refilled(110)], { max_bytes: 11_000 }, 'ab < ab'],
    ['a lost first block is not taken for the limit', [[state(90, 100)], beheaded], { max_bytes: 9000 }, 'b < a'],
    ['equal counts alone are not equal', [intact, refilled(100)], { ...atLimit, discard: 'new' }, 'busy'],
    ['a copy that only lags is equal', [moving(36, 2), moving(36)], atLimit, 'equal'],
    ['a gap that may just be expiring is unknown', [intact, refilled(100)], { ...atLimit, max_age: hour }, 'busy'],
    [
      'a copy that has yet to drop its gap is unknown',
      [moving(36), series((n) => state(100, 100 + n, { first_seq: n - 9 }))],
      atLimit,
      'busy',
    ],
  ])('%s', async (_, copies, config, expected) => expect((await compare(copies, config)).found).toBe(expected));
});

describe('where consumers delete messages', () => {
  const interest = { retention: 'interest' };
  const emptied = [state(0, 100)];
  const filter = { filter_subject: 'S.a' };

  test.each<[string, readonly Reads[], object, Surroundings, string]>([
    [
      'a copy that lacks undelivered ones is damaged',
      [full, full, holed],
      workQueue,
      { consumers: [[10]] },
      'c < ab damaged',
    ],
    [
      'one that may lack only delivered ones is not',
      [full, full, holed],
      workQueue,
      {
        consumers: [
          [0, filter],
          [29, filter],
        ],
      },
      'consumed',
    ],
    ['a majority shows nothing', [full, emptied, full], workQueue, {}, 'consumed'],
    ['a single fuller copy is their last holder', [full, holed, holed], workQueue, {}, 'consumed a'],
    ['so is the one in the middle', [full, [state(90, 100)], holed], workQueue, {}, 'consumed ab'],
    [
      'a source explains any difference',
      [full, emptied, emptied],
      workQueue,
      { consumers: [[0]], other: { sources: [{ name: 'S' }] } },
      'consumed',
    ],
    [
      'so does a mirror',
      [full, emptied, full],
      workQueue,
      { consumers: [[0]], other: { mirror: { name: 'S' } } },
      'consumed',
    ],
    [
      'a source of another stream does not',
      [full, emptied, full],
      workQueue,
      { consumers: [[0]], other: { sources: 'S' } },
      'b < ac damaged',
    ],
    [
      'the slowest consumer of an interest stream decides',
      [full, full, holed],
      interest,
      { consumers: [[100], [10]] },
      'c < ab damaged',
    ],
    [
      'unless it has a filter',
      [full, full, holed],
      interest,
      { consumers: [[100], [10, { filter_subjects: ['S.a'] }]] },
      'consumed',
    ],
  ])('%s', async (_, copies, config, surroundings, expected) =>
    expect((await compare(copies, config, surroundings)).found).toBe(expected),
  );
});

describe('no difference is found', () => {
  test.each<[string, readonly Reads[], object, string, number]>([
    ['equal copies', [full, full, full], {}, 'equal', 0],
    ['empty copies', [[state(0, 100, { first_seq: 101 })], [state(0, 0, { first_seq: 0 })]], workQueue, 'equal', 0],
    ['a copy that is a message behind', [full, [state(99, 99), ...full]], {}, 'equal', 1],
    ['a purge in progress', [[...full, ...full, state(0, 100)], [state(0, 100)]], {}, 'equal', 2],
    [
      'a growing stream',
      [0, 1].map((lag) => series((n) => state(100 + 9 * n - lag, 100 + 9 * n - lag))),
      {},
      'equal',
      1,
    ],
    ['a busy bucket', [updated(100, 1), updated(100)], { allow_msg_ttl: true }, 'equal', 1],
    ['a busy bucket whose keys may expire', [updated(100, 100), updated(71)], { allow_msg_ttl: true }, 'busy', 1],
    ['an empty new copy of a work queue', [[state(5, 100)], [state(0, 0)]], workQueue, 'busy', 1],
    ['a stream that is deleted', [[...full, 'gone'], holed], {}, 'busy', 1],
    ['a clock that is ahead', [old('2026-01-01T11:00:20Z'), beheaded], { max_age: hour }, 'busy', 1],
    ['an expiry timer that is late', [old('2026-01-01T10:00:00Z'), beheaded], { max_age: hour }, 'busy', 1],
    ['a copy that is stuck on a full volume', [full, [state(0, 500)]], workQueue, 'busy', 3],
    ['a new copy that is being filled', [full, series((n) => state(n + 1, n + 1))], {}, 'busy', 3],
    ['sequence numbers that a double cannot hold', [[state(9, 2 ** 60)], [state(1, 2 ** 60)]], {}, 'busy', 1],
    ['a server that stops responding', [full, [...holed, timeout]], {}, 'unconfirmed', 1],
    ['a fuller copy that is catching up', [series((n) => state(10 + n, 10 + n)), holed], {}, 'unconfirmed', 3],
  ])('for %s', async (_, copies, config, found, rereads) =>
    expect(await compare(copies, config)).toEqual({ found, rereads }),
  );
});

describe('servers that apply one history with different delays', () => {
  const steps = fc.array(fc.record({ published: fc.nat(20), deleted: fc.array(fc.nat(), { maxLength: 10 }) }), {
    minLength: 12,
    maxLength: 12,
  });
  const delays = fc.array(fc.tuple(fc.nat(2), fc.nat(2), fc.nat(2), fc.nat(2)), { minLength: 2, maxLength: 3 });
  const configs = fc.constantFrom<{ readonly max_msgs?: number; readonly [key: string]: unknown }>(
    {},
    workQueue,
    { allow_msg_ttl: true },
    { max_msgs: 30 },
  );

  test('never differ', async () => {
    const property = fc.asyncProperty(steps, delays, configs, async (changes, servers, config) => {
      let [held, last]: [number[], number] = [[], 0];
      const history = changes.map(({ published, deleted }) => {
        for (const index of deleted) held.splice(index % Math.max(held.length, 1), 1);
        held = [...held, ...Array.from({ length: published }, () => ++last)].slice(-(config.max_msgs ?? Infinity));
        return state(held.length, last, { first_seq: held[0] ?? last + 1 });
      });
      const copies = servers.map((own) => own.map((delay, read) => history[3 * read + 2 - delay] as State));
      expect(['equal', 'busy']).toContain((await compare(copies, config, { consumers: [[0]] })).found);
    });
    await fc.assert(property, { seed: 86, numRuns: 1000 });
  });

  test('are never equal if one has lost messages that the others keep', async () => {
    const traffic = fc.array(fc.nat(200), { minLength: 12, maxLength: 12 });
    const property = fc.asyncProperty(
      traffic,
      delays,
      fc.integer({ min: 1, max: 50 }),
      fc.boolean(),
      async (published, servers, lost, isBucket) => {
        let last = 100;
        const history = published.map((count) => (last += count));
        const copies = servers.map((own, server) =>
          own.map((delay, read) => {
            const sequence = Number(history[3 * read + 2 - delay]);
            return state((isBucket ? 100 : sequence) - (server === 0 ? lost : 0), sequence);
          }),
        );
        expect((await compare(copies, { allow_msg_ttl: true })).found).not.toBe('equal');
      },
    );
    await fc.assert(property, { seed: 99, numRuns: 1000 });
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
      uncompared: [{ group: 'APP/R3', why: 'unconfirmed' }],
    });
  });
});
