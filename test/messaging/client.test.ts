import { getEventListeners } from 'node:events';
import { connect as connectTcp } from 'node:net';
import { PassThrough } from 'node:stream';

import { describe, expect, jest, test } from '@jest/globals';

import { createMessaging } from '../../src/messaging/client.ts';
import { FakeServer, message, password } from './fake-server.ts';

const connect = createMessaging();
const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
const onLine = (start: string, response: string | null) => ({
  onLine: (line: string) => (line.startsWith(start) ? response : undefined),
});
const replySubjectIn = ({ lines }: FakeServer): string => lines.at(-2)?.split(' ')[2] ?? '';
const published = ({ lines }: FakeServer) => lines.filter((line) => line.startsWith('PUB'));

/** Connects over a socket that the test can inspect. */
async function withSocket(server: FakeServer, signal = new AbortController().signal) {
  const target = server.target({ signal });
  const socket = connectTcp(target.port, target.host);
  return { socket, connection: await createMessaging(async () => socket)(target) };
}

describe('connecting', () => {
  test('logs in, subscribes below the documented prefix, and waits for the server', async () => {
    const server = await FakeServer.start();
    const connection = await connect(server.target());
    expect(server.lines).toEqual([
      expect.stringMatching(/^CONNECT /),
      'PING',
      expect.stringMatching(/^SUB _INBOX\.raftcluster\.\w+\.\* 1$/),
      'PING',
    ]);
    expect(JSON.parse(server.lines[0]?.slice(8) ?? '')).toMatchObject({
      user: 'system',
      pass: password,
      no_responders: true,
    });
    connection.close();
    await server.disconnected();
  });

  test('anonymously sends no user', async () => {
    const server = await FakeServer.start();
    await connect(server.target({ user: undefined }));
    expect(server.lines[0]).not.toMatch(/"user"|"pass"/);
  });

  test('to two servers at once keeps their sockets apart', async () => {
    const servers = await Promise.all([FakeServer.start(), FakeServer.start()]);
    const connections = await Promise.all(servers.map((server) => connect(server.target())));
    await Promise.all(connections.map((connection, at) => connection.request(`to.${at}`, 'x')));
    expect(servers.map(published)).toEqual([[expect.stringContaining('to.0')], [expect.stringContaining('to.1')]]);
  });

  test.each([
    ['a wrong password', onLine('CONNECT', `-ERR 'Authorization Violation ${password}'\r\n`), 'unauthorized'],
    ['a slow login', onLine('CONNECT', "-ERR 'Authentication Timeout'\r\n"), 'timeout'],
    ['a refused subscription', { onLine: refuseSubscription }, 'forbidden'],
    ['a server that closes the connection', onLine('CONNECT', null), 'closed'],
    ['another protocol', { greeting: 'HTTP/1.1 400 Bad Request\r\n' }, 'unreachable'],
    ['an endless greeting', { greeting: 'I'.repeat(70_000) }, 'unreachable'],
    ['a greeting without a version', { info: { version: password } }, 'closed'],
  ])('fails after %s, closes the socket and quotes nothing', async (_, behaviour, code) => {
    const server = await FakeServer.start(behaviour);
    const { signal } = new AbortController();
    await expect(connect(server.target({ signal }))).rejects.toMatchObject({
      name: 'MessagingError',
      code,
      message: expect.not.stringContaining(password),
    });
    await server.disconnected();
    expect(server.sockets).toHaveLength(1);
    expect(getEventListeners(signal, 'abort')).toEqual([]);
  });

  test('fails at a closed port', async () => {
    const server = await FakeServer.start();
    await server.stop();
    await expect(connect(server.target())).rejects.toMatchObject({
      code: 'unreachable',
      message: expect.stringContaining('ECONNREFUSED'),
    });
  });

  test('resolves no name', async () => {
    const server = await FakeServer.start();
    await expect(connect(server.target({ host: 'localhost' }))).rejects.toMatchObject({ code: 'unreachable' });
    expect(server.sockets).toEqual([]);
  });

  describe.each([
    ['sends no greeting', { greeting: '' }],
    ['ignores the login', onLine('PING', '')],
  ])('to a server that %s', (_, behaviour) => {
    test('times out and closes the socket', async () => {
      const server = await FakeServer.start(behaviour);
      await expect(connect(server.target({ timeout: 200 }))).rejects.toMatchObject({ code: 'timeout' });
      await server.disconnected();
    });

    test('can be aborted, which closes the socket', async () => {
      const server = await FakeServer.start(behaviour);
      const abort = new AbortController();
      const connecting = connect(server.target({ signal: abort.signal }));
      await server.accepted();
      abort.abort();
      await expect(connecting).rejects.toMatchObject({ code: 'closed' });
      await server.disconnected();
    });
  });

  test('opens nothing after an abort, and closes a tunnel that opens too late', async () => {
    const server = await FakeServer.start();
    const tunnel = Promise.withResolvers<PassThrough>();
    const open = jest.fn(() => tunnel.promise);
    const abort = new AbortController();
    const target = server.target({ signal: abort.signal });
    const connecting = createMessaging(open)(target);
    abort.abort();
    await expect(connecting).rejects.toMatchObject({ code: 'closed' });
    await expect(createMessaging(open)(target)).rejects.toMatchObject({ code: 'closed' });
    expect(open).toHaveBeenCalledTimes(1);
    tunnel.resolve(new PassThrough());
    expect((await tunnel.promise).destroyed).toBe(true);
  });
});

function refuseSubscription(line: string): string | undefined {
  const [command, subject] = line.split(' ');
  return command === 'SUB' ? `-ERR 'Permissions Violation for Subscription to "${subject}"'\r\n` : undefined;
}

describe('a request', () => {
  test('gets its own response', async () => {
    const server = await FakeServer.start();
    const connection = await connect(server.target());
    const responses = await Promise.all(['one', 'two', ''].map((body) => connection.request('subject', body)));
    expect(responses.map(textOf)).toEqual(['one', 'two', '']);
  });

  test('ignores a response to another request, and a second response', async () => {
    const server: FakeServer = await FakeServer.start({
      onLine: (line) => {
        const reply = replySubjectIn(server);
        return line === 'body' ? message(`${reply}0`, 'a') + message(reply, 'b') + message(reply, 'c') : undefined;
      },
    });
    expect(textOf(await (await connect(server.target())).request('subject', 'body'))).toBe('b');
  });

  test('is written by the next microtask', async () => {
    const { socket, connection } = await withSocket(await FakeServer.start());
    const before = socket.bytesWritten;
    const response = connection.request('subject', 'body');
    await Promise.resolve();
    expect(socket.bytesWritten).toBeGreaterThan(before);
    await response;
  });

  test('is never written once the signal has aborted', async () => {
    const server = await FakeServer.start();
    const abort = new AbortController();
    const { connection } = await withSocket(server, abort.signal);
    const response = connection.request('subject', 'body');
    abort.abort();
    await expect(response).rejects.toMatchObject({ code: 'closed' });
    await expect(connection.request('subject', 'body')).rejects.toMatchObject({ code: 'closed' });
    await server.disconnected();
    expect(published(server)).toEqual([]);
  });

  test('that is not permitted is rejected without a timeout, and leaves the connection usable', async () => {
    const server = await FakeServer.start(onLine('body', `-ERR 'Permissions Violation for Publish to "a.b"'\r\n`));
    const connection = await connect(server.target());
    await expect(connection.request('a.b', 'body')).rejects.toMatchObject({
      code: 'forbidden',
      message: expect.stringContaining('may not publish to a.b'),
    });
    expect(textOf(await connection.request('other', 'next'))).toBe('next');
  });

  test('has an unknown outcome if the subscription is revoked after it was published', async () => {
    const server: FakeServer = await FakeServer.start({
      onLine: (line) => (line === 'body' ? refuseSubscription(server.lines[2] ?? '') : undefined),
    });
    await expect((await connect(server.target())).request('a', 'body')).rejects.toMatchObject({ code: 'closed' });
  });

  test('reports that nothing listens', async () => {
    const server: FakeServer = await FakeServer.start({
      onLine: (line) =>
        line === 'body' ? `HMSG ${replySubjectIn(server)} 1 16 16\r\nNATS/1.0 503\r\n\r\n\r\n` : undefined,
    });
    await expect((await connect(server.target())).request('a', 'body')).rejects.toMatchObject({ code: 'noResponders' });
  });

  test('times out and closes the socket', async () => {
    const server = await FakeServer.start(onLine('body', ''));
    const connection = await connect(server.target({ timeout: 2000 }));
    await expect(connection.request('a', 'body')).rejects.toMatchObject({ code: 'timeout' });
    await server.disconnected();
  });

  test('is not repeated, at this server or an advertised one, when the connection is lost', async () => {
    const other = await FakeServer.start();
    const info = { connect_urls: [`127.0.0.1:${other.target().port}`] };
    const server = await FakeServer.start({ info, ...onLine('body', null) });
    const connection = await connect(server.target());
    await expect(connection.request('a', 'body')).rejects.toMatchObject({ code: 'closed' });
    await expect(connection.request('a', 'body')).rejects.toMatchObject({ code: 'closed' });
    await server.disconnected();
    expect([server.sockets.length, published(server).length, other.sockets.length]).toEqual([1, 1, 0]);
  });
});
