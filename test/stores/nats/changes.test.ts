import { describe, expect, test } from '@jest/globals';

import { MessagingError } from '../../../src/ports/messaging.ts';
import { subjects } from '../../../src/stores/nats/client.ts';
import { session } from '../node-with-user.ts';
import { httpResponse } from '../scripted-http.ts';
import { driver, ids, Replay, versions } from './recordings.ts';

const [, , , dead] = ids;
const always = () => true;
const apiError = (code: number, description = 'why') => ({ error: { code: 400, err_code: code, description } });
const remove = (replay: Replay) => driver.remove(replay.node(), dead, always);
const evacuate = async (replay: Replay, mayStillSend = always) => driver.evacuate?.(replay.node(), dead, mayStillSend);

describe.each(versions)('recorded on %s', (version) => {
  test.each([
    ['removal', 'removed'],
    ['repeated removal', 'absent'],
  ])('a %s is reported as %s', async (scenario, kind) =>
    expect(await remove(new Replay(scenario, version))).toEqual({ kind }),
  );

  test('only 2.15 starts an evacuation', async () =>
    expect((await evacuate(new Replay('evacuation', version)))?.kind).toBe(version === '2.15.3' ? 'done' : 'failed'));

  test.each([
    ['system user', 'sys', 'allowed'],
    ['wrong password', 'sys', 'forbidden'],
    ['may not evacuate', 'half', 'forbidden'],
    ['may not subscribe', 'deaf', 'forbidden'],
    ['user of another account', 'appw', 'forbidden'],
  ])('the permission probe: %s', async (scenario, user, kind) => {
    const replay = new Replay(scenario, version);
    expect(await driver.mayRemove(replay.node(replay.server, { user }))).toEqual({ kind });
    expect(replay.openConnections).toBe(0);
  });
});

describe.each([
  ['remove', 'removal', subjects.remove, 'rejected'],
  ['evacuate', 'evacuation', subjects.evacuate, 'failed'],
] as const)('%s', (method, scenario, subject, refused) => {
  test('logs in, checks the fence, and publishes once in the same turn', async () => {
    const replay = new Replay(scenario);
    await driver[method]?.(replay.node(), dead, () => {
      replay.events.push('fence');
      queueMicrotask(() => replay.events.push('next microtask'));
      return true;
    });
    expect(replay.events).toEqual(['login sys', 'fence', `${subject} {"peer_id":"${dead}"}`, 'next microtask']);
    expect(replay.logins).toStrictEqual([{ username: 'sys', password: session.password }]);
    expect(replay.openConnections).toBe(0);
  });

  test('publishes nothing after the fence has closed', async () => {
    const replay = new Replay(scenario);
    expect(await driver[method]?.(replay.node(), dead, () => false)).toMatchObject({ kind: 'notSent' });
    expect(replay.events).toEqual(['login sys']);
    expect(replay.openConnections).toBe(0);
  });

  test.each(['', '-', 'nats-3', `${dead}\n`])('does not connect for the ID %j', async (id) => {
    const replay = new Replay(scenario);
    expect(await driver[method]?.(replay.node(), id, always)).toMatchObject({ kind: refused });
    expect(replay.events).toEqual([]);
  });

  test('does not connect without a system user', async () => {
    const replay = new Replay(scenario);
    expect(await driver[method]?.(replay.node('nats-0', { user: null }), dead, always)).toEqual({
      kind: refused,
      message: expect.stringContaining('no user of the system account'),
    });
    expect(replay.events).toEqual([]);
  });

  test('redacts the credentials in an error', async () => {
    const replay = new Replay(scenario).onRequest(subject, () => apiError(10_003, `bad\n${session.password}`));
    expect(await driver[method]?.(replay.node(), dead, always)).toEqual({
      kind: refused,
      message: 'bad *** (error 10003)',
    });
  });
});

describe('a removal', () => {
  test.each([
    ['another change in progress', apiError(10_202), 'rejected'],
    ['a refusal by Raft', apiError(10_041), 'rejected'],
    ['an unknown error', apiError(10_008), 'unknown'],
    ['an error next to a success', { ...apiError(10_008), success: true }, 'unknown'],
    ['neither', { success: false }, 'unknown'],
    ['a body that is not JSON', '<html>', 'unknown'],
    ['a permissions violation', new MessagingError('forbidden', 'why'), 'forbidden'],
    ['a timeout', new MessagingError('timeout', 'why'), 'unknown'],
    ['a closed connection', new MessagingError('closed', 'why'), 'unknown'],
  ])('with %s', async (_, response, kind) => {
    const replay = new Replay('removal').onRequest(subjects.remove, () => response);
    expect(await remove(replay)).toMatchObject({ kind });
    expect(replay.events).toHaveLength(2);
    expect(replay.openConnections).toBe(0);
  });

  const notSent = { kind: 'notSent', why: 'noOpenConnection' };
  const rejected = (text: string) => ({ kind: 'rejected', message: expect.stringContaining(text) });

  test.each([
    [new MessagingError('unauthorized', 'a wrong password'), { kind: 'unauthorized' }],
    [new MessagingError('forbidden', 'no subscription'), { kind: 'forbidden' }],
    [new MessagingError('unreachable', 'a closed port'), notSent],
    [new MessagingError('timeout', 'a slow login'), notSent],
    [new TypeError('a defect'), notSent],
    [new MessagingError('tls', 'a failed handshake'), rejected('not sent: a failed handshake')],
    [new MessagingError('tls', 'required TLS', 'mayRequireTls'), rejected('required TLS')],
    [new MessagingError('closed', 'no greeting', 'mayRequireTls'), rejected('no greeting')],
  ])('whose connection fails with %s', async (error, response) =>
    expect(await remove(new Replay('removal').onLogin(() => error))).toEqual(response),
  );

  test('is not sent by a node without a client port', async () => {
    const { messaging: _, ...node } = new Replay('removal').node();
    expect(await driver.remove(node, dead, always)).toEqual(notSent);
  });
});

test('an evacuation that gets no connection or no response fails with the cause', async () => {
  const error = new MessagingError('timeout', 'why');
  const failed = { kind: 'failed', message: 'why' };
  expect(await evacuate(new Replay('evacuation').onLogin(() => error))).toEqual(failed);
  expect(await evacuate(new Replay('evacuation').onRequest(subjects.evacuate, () => error))).toEqual(failed);
});

describe('the permission probe', () => {
  const probe = (replay: Replay, user = 'sys') => driver.mayRemove(replay.node(replay.server, { user }));

  test('names no server that can exist', async () => {
    const replay = new Replay('system user');
    await probe(replay);
    expect(replay.events).toEqual([
      'login sys',
      `${subjects.remove} {"peer_id":"-"}`,
      `${subjects.evacuate} {"peer_id":"-"}`,
    ]);
  });

  test('is inconclusive without a system user, and opens no connection', async () => {
    const replay = new Replay('system user');
    expect(await driver.mayRemove(replay.node('nats-0', { user: null }))).toMatchObject({ kind: 'unknown' });
    expect(replay.events).toEqual([]);
  });

  test.each([
    ['another change in progress', apiError(10_202), 'allowed'],
    ['another error', apiError(10_008), 'unknown'],
    ['a success', { success: true }, 'unknown'],
    ['a permissions violation', new MessagingError('forbidden', 'why'), 'forbidden'],
    ['a closed connection', new MessagingError('closed', 'why'), 'unknown'],
  ])('with %s', async (_, response, kind) =>
    expect(await probe(new Replay('system user').onRequest(subjects.remove, () => response))).toMatchObject({ kind }),
  );

  test('does not take a slow login for a wrong password, and does not repeat it', async () => {
    const replay = new Replay('system user').onLogin(() => new MessagingError('timeout', 'the login timed out'));
    expect(await probe(replay)).toEqual({ kind: 'unknown', message: 'the login timed out' });
    expect(replay.events).toEqual(['login sys']);
  });

  const ignored = () => new Replay('user of another account');

  test('refuses a user of another account for which nothing responds', async () => {
    const replay = ignored().onRequest(subjects.remove, () => new MessagingError('noResponders', 'why'));
    expect(await probe(replay, 'appw')).toEqual({ kind: 'forbidden' });
  });

  test.each([
    ['the user is in the system account', ignored().onGet('/connz', connections(1, 'appw'))],
    ['the list of connections is truncated', ignored().onGet('/connz', connections(2, 'sys'))],
    ['the list of connections is unavailable', ignored().onGet('/connz', httpResponse(404, ''))],
    ['the system account is unknown', ignored().set('/varz', 'system_account', undefined)],
  ])('is inconclusive after a timeout if %s', async (_, replay) => {
    expect(await probe(replay, 'appw')).toEqual({ kind: 'unknown', message: 'timeout' });
    expect(replay.openConnections).toBe(0);
  });
});

function connections(total: number, user: string) {
  return httpResponse(200, { total, connections: [{ authorized_user: user }] });
}
