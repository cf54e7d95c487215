import { describe, expect, test } from '@jest/globals';

import type { DriverFact } from '../../../src/membership/model/driver-fact.ts';
import type { HiddenGroups } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import { MessagingError } from '../../../src/ports/messaging.ts';
import type { AdminNode } from '../../../src/stores/common/driver.ts';
import { subjects } from '../../../src/stores/nats/client.ts';
import { readReplicas } from '../../../src/stores/nats/replicas.ts';
import { httpResponse } from '../scripted-http.ts';
import { Replay, versions } from './recordings.ts';

async function hiddenIn(nodes: readonly AdminNode[]): Promise<HiddenGroups> {
  const placement = await readReplicas(nodes);
  if (placement.kind !== 'known') throw new Error(placement.cause);
  return placement.hidden;
}

const stopped = () => new Replay('nats-3 stopped');

function cannotList(account: string, text: string, fact: DriverFact['kind'] | null = 'AccountUserMissing') {
  const cause = new RegExp(
    `^the streams of account ${RegExp.escape(account)} cannot be listed: .*${RegExp.escape(text)}`,
  );
  return {
    kind: 'unknown',
    cause: expect.stringMatching(cause),
    isUnauthorized: true,
    ...(fact && { fact: { kind: fact } }),
  };
}

/** A failure that may be transient. */
function failedToList(account: string, text: string) {
  const cause = new RegExp(
    `^the streams of account ${RegExp.escape(account)} cannot be listed: .*${RegExp.escape(text)}`,
  );
  return { kind: 'unknown', cause: expect.stringMatching(cause), isUnauthorized: false };
}

describe.each(versions)('recorded on %s', (version) => {
  test('an account whose only stream is on a dead server needs a user', async () => {
    const nodes = new Replay('nats-3 stopped', version).nodes({ accountUsers: ['app'] });
    expect(await hiddenIn(nodes)).toEqual(cannotList('OTHER', 'it has no user'));
  });

  test('accounts without streams need no user, and cause no anonymous login', async () => {
    const replay = new Replay('all running', version);
    expect(await hiddenIn(replay.nodes())).toEqual({ kind: 'known', names: [] });
    expect(replay.logins.map((user) => user?.username)).toEqual(['app', 'other']);
  });

  test('the streams of anonymous clients need no user', async () => {
    const nodes = new Replay('anonymous, with unique_tag', version).nodes({ user: null, accountUsers: [] });
    expect(await hiddenIn(nodes)).toEqual({ kind: 'known', names: [] });
  });

  test('an account keeps its streams when JetStream is disabled for it', async () =>
    expect(await hiddenIn(new Replay('JetStream disabled for OTHER', version).nodes())).toEqual(
      cannotList('OTHER', 'JetStream is disabled', null),
    ));
});

describe('an account cannot be listed', () => {
  test('without a user, also while every server runs', async () =>
    expect(await hiddenIn(new Replay('all running').nodes({ accountUsers: ['app'] }))).toEqual(
      cannotList('OTHER', 'it has no user'),
    ));

  test('if the Secret is missing', async () => {
    const nodes = stopped().nodes({ accountUsers: [], accountUsersProblem: 'Secret users does not exist.' });
    expect(await hiddenIn(nodes)).toEqual(cannotList('APP', 'Secret users does not exist', 'AccountUsersUnusable'));
  });

  test('if its user is rejected', async () => {
    const replay = stopped().onLogin((user) =>
      user === 'other' ? new MessagingError('unauthorized', 'no') : undefined,
    );
    expect(await hiddenIn(replay.nodes())).toEqual(cannotList('OTHER', 'no', 'AccountUserRefused'));
  });

  test('for now if its user was too slow, although another user is rejected', async () => {
    const errors = { old: new MessagingError('unauthorized', 'no'), other: new MessagingError('timeout', 'slow') };
    const replay = stopped().onLogin((user) => (user === 'old' || user === 'other' ? errors[user] : undefined));
    expect(await hiddenIn(replay.nodes({ accountUsers: ['app', 'old', 'other'] }))).toEqual(
      failedToList('OTHER', 'slow'),
    );
  });

  test('if its user lacks a permission', async () => {
    const refusal = new MessagingError('forbidden', 'may not publish');
    const replay = stopped().onRequest(subjects.streamNames, (user) => (user === 'other' ? refusal : undefined));
    expect(await hiddenIn(replay.nodes())).toEqual(cannotList('OTHER', 'may not publish', 'AccountUserRefused'));
  });

  test.each([
    ['no response', new MessagingError('timeout', 'timed out'), 'timed out'],
    ['an error', { error: { err_code: 10_008, description: 'unavailable' } }, 'unavailable (error 10008)'],
    ['no total', { offset: 0, streams: [] }, 'Invalid input'],
    ['fewer names than its total', { total: 1, offset: 0, streams: null }, 'incomplete after 64 pages'],
    ['another page', { total: 1, offset: 1, streams: ['R1'] }, 'changed between two pages'],
  ])('if its listing has %s', async (_, response, text) => {
    const replay = stopped().onRequest(subjects.streamNames, (user) => (user === 'other' ? response : undefined));
    expect(await hiddenIn(replay.nodes())).toEqual(failedToList('OTHER', text));
    expect(replay.openConnections).toBe(0);
  });

  test('anonymously, with the remedy for the client port', async () => {
    const replay = new Replay('anonymous, with unique_tag');
    replay.onLogin(() => new MessagingError('tls', 'the server requires TLS', 'mayRequireTls'));
    expect(await hiddenIn(replay.nodes({ accountUsers: [] }))).toEqual(cannotList('$G', '', 'ClientPortUsesTls'));
  });

  test('by an anonymous client of another account', async () => {
    const replay = new Replay('all running')
      .onRequest(subjects.userInfo, (user) => (user === null ? { data: { account: 'EMPTY' } } : undefined))
      .onRequest(subjects.streamNames, (user) => (user === null ? { total: 0, offset: 0, streams: null } : undefined));
    expect(await hiddenIn(replay.nodes({ accountUsers: ['app'] }))).toEqual(cannotList('OTHER', 'it has no user'));
  });

  test('without a client port', async () => {
    const nodes = new Replay('anonymous, with unique_tag')
      .nodes()
      .map(({ http, origin, timeout }) => ({ http, origin, timeout }));
    expect(await hiddenIn(nodes)).toEqual(failedToList('$G', 'the client port of NATS is not available'));
  });
});

test('a rejected user does not matter if every account is listed', async () => {
  const replay = stopped().onLogin((user) => (user === 'old' ? new MessagingError('unauthorized', 'no') : undefined));
  const nodes = replay.nodes({ accountUsers: ['app', 'old', 'other'] });
  expect(await hiddenIn(nodes)).toEqual({ kind: 'known', names: ['OTHER/R1'] });
});

test('an account that the leader has not loaded is checked too', async () => {
  const replay = stopped().set('/accountz', 'accounts', ['$SYS']);
  expect(await hiddenIn(replay.nodes({ accountUsers: ['app'] }))).toEqual(cannotList('OTHER', 'it has no user'));
});

test('the name of an account is encoded in the path, and printable in the cause', async () => {
  const replay = stopped()
    .set('/accountz', 'accounts', ['A&b\n'])
    .onGet('/healthz?account=A%26b%0A', httpResponse(200, {}));
  expect(await hiddenIn(replay.nodes())).toMatchObject({ cause: expect.stringMatching(/account A&b\?~\w{8} cannot/) });
});

test.each([
  ['with JWT accounts', stopped().set('/varz', 'trusted_operators_jwt', ['x'], 'nats-2'), 'JWT accounts'],
  ['if the health check fails', stopped().onGet('/healthz?account', httpResponse(503, {})), 'HTTP 503'],
  [
    'after the 404 of a proxy',
    stopped().onGet('/healthz?account', httpResponse(404, '404 page not found')),
    'HTTP 404',
  ],
  ['without the list of accounts', stopped().onGet('/accountz', httpResponse(500, '')), 'HTTP 500'],
  ['without a health check', stopped().onGet('/healthz?account', new HttpError('aborted', 'cancelled')), 'cancelled'],
])('hidden streams are unknown %s', async (_, replay, text) =>
  expect(await hiddenIn(replay.nodes())).toEqual({ kind: 'unknown', cause: expect.stringContaining(text) }),
);

describe('a listing of several pages', () => {
  const all = Array.from({ length: 2500 }, (_, at) => `S${String(at).padStart(4, '0')}`);

  /** The account has the streams `later` from the second page on. */
  function paged(later: readonly string[]): Promise<HiddenGroups> {
    const replay = stopped().onRequest(subjects.streamNames, (user, request) => {
      const { offset } = JSON.parse(request) as { offset: number };
      const names = offset === 0 ? all : later;
      return user === 'other'
        ? { total: names.length, offset, streams: names.slice(offset, offset + 1024) }
        : undefined;
    });
    return hiddenIn(replay.nodes());
  }

  test('has every name once', async () =>
    expect(await paged(all)).toEqual({ kind: 'known', names: all.map((name) => `OTHER/${name}`) }));

  test.each([
    ['deleted', all.slice(1)],
    ['created', ['A', ...all]],
  ])('fails if a stream was %s before the boundary', async (_, later) =>
    expect(await paged(later)).toEqual(failedToList('OTHER', 'changed between two pages')),
  );
});
