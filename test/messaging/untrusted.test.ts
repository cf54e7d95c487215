import { Readable } from 'node:stream';

import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import * as fc from 'fast-check';

import { createMessaging } from '../../src/messaging/client.ts';
import { framesOf } from '../../src/messaging/frames.ts';
import { FakeServer, message, password } from './fake-server.ts';
import type { Behaviour } from './fake-server.ts';

let printed: unknown[];

beforeEach(() => {
  printed = [];
  for (const method of ['log', 'info', 'warn', 'error', 'trace'] as const)
    jest.spyOn(console, method).mockImplementation((...values) => void printed.push(values));
});

afterEach(() => void jest.restoreAllMocks());

/** Sends one request. Returns the message of the error, if there is one. */
async function failureWith(behaviour: Behaviour): Promise<string | undefined> {
  const server = await FakeServer.start(behaviour);
  try {
    const connection = await createMessaging()(server.target({ timeout: 10_000 }));
    await connection.request('subject', 'body').finally(() => connection.close());
    return undefined;
  } catch (error) {
    expect(error).toMatchObject({ name: 'MessagingError', message: expect.stringMatching(/^[ -~]{1,200}$/) });
    expect(String(error)).not.toContain(password);
    return String(error);
  } finally {
    await server.stop();
    expect(printed).toEqual([]);
  }
}

const onLogin = (respond: (line: string) => string): Behaviour => ({
  onLine: (line) => (line.startsWith('CONNECT') ? respond(line) : undefined),
});

test.each([
  ['echoes the login', onLogin((line) => `${line}\r\n`), 'not the NATS protocol'],
  ['sends a colour escape', onLogin(() => '\u001b[31mred\r\n'), 'not the NATS protocol'],
  [
    'hides a second line in its greeting',
    { greeting: 'INFO {"version":"2.15.3"}\n\u001b[31m\r\n' },
    'not the client port',
  ],
  ['sends an endless line', onLogin(() => 'M'.repeat(70_000)), 'not the NATS protocol'],
  ['sends more than it announced', onLogin(() => 'MSG a 1 1\r\nabc\r\n'), 'not the NATS protocol'],
  ['announces a huge message', onLogin(() => 'MSG a 1 60000000\r\n'), 'the size limit (512 KiB)'],
  ['floods with pings', onLogin(() => 'PING\r\n'.repeat(2000)), 'the limit of 1024 messages'],
])('a server that %s fails at once, and nothing is printed', async (_, behaviour, cause) =>
  expect(await failureWith(behaviour)).toContain(cause),
);

test('nothing is printed whatever precedes a response', async () => {
  const words = [
    'MSG',
    'HMSG',
    '-ERR',
    'INFO',
    '+OK',
    'PING',
    "'",
    '{',
    '1',
    '0',
    '-1',
    '\n',
    '\t',
    '\u001b[31m',
    password,
  ];
  const line = fc.array(fc.constantFrom(...words), { maxLength: 6 }).map((each) => () => `${each.join(' ')}\r\n`);
  const headers = fc
    .array(fc.constantFrom('NATS/1.0', ' 503', '\r\n', 'a b: c', ':', '\u001b', '\n'), { maxLength: 6 })
    .map((each) => each.join(''))
    .map((text) => (reply: string) => `HMSG ${reply} 1 ${text.length} ${text.length}\r\n${text}\r\n`);
  await fc.assert(
    fc.property(fc.oneof(line, headers), async (before) => {
      let reply = '';
      const onLine = (received: string) => {
        if (received.startsWith('PUB')) reply = received.split(' ')[2] ?? '';
        return received === 'body' ? before(reply) + message(reply, 'ok') : undefined;
      };
      expect((await failureWith({ onLine })) ?? '').not.toContain('timed out');
    }),
    { numRuns: 100, seed: 1 },
  );
});

test('frames are the same however the bytes are split', async () => {
  const frames = [
    'PING\r\n',
    message('a', 'x\r\nPONG\r\n'),
    "-ERR 'no'\r\n",
    message('b', ''),
    'HMSG a 1 b 2 3\r\nabc\r\n',
    // As a real server writes its own response, with an empty reply subject.
    'MSG a 1  3\r\nabc\r\n',
    'HMSG a 1  2 3\r\nabc\r\n',
  ];
  const bytes = Buffer.from(frames.join('INFO {}\r\n'));
  await fc.assert(
    fc.property(fc.array(fc.nat(bytes.length), { size: 'medium' }), async (cuts) => {
      const starts = [0, ...cuts.toSorted((a, b) => a - b)];
      const chunks = Readable.from(starts.map((start, index) => bytes.subarray(start, starts[index + 1])));
      const found: string[] = [];
      for await (const frame of framesOf(chunks)) found.push(Buffer.from(frame).toString());
      expect(found).toEqual(frames);
    }),
    { numRuns: 100, seed: 1 },
  );
});
