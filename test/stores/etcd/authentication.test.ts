import { describe, expect, test } from '@jest/globals';
import { HttpError } from '../../../src/ports/http.ts';
import type { HttpRequest, HttpResponse } from '../../../src/ports/http.ts';
import { createEtcdDriver } from '../../../src/stores/etcd/driver.ts';
import type { LoginSession } from '../../../src/stores/common/driver.ts';
import { httpResponse } from '../scripted-http.ts';
import { nodeOf } from './node.ts';
import { FakeEtcd } from './fake-etcd.ts';
import { recordingOf } from './recordings.ts';

const driver = createEtcdDriver();
const signIn = '/v3/auth/authenticate';
const isFuture = httpResponse(400, { code: 11, message: 'etcdserver: mvcc: required revision is a future revision' });
const noUser = recordingOf('15-auth, status_noToken').response;
const badToken = recordingOf('15-auth, remove_badToken').response;
const noLeader = httpResponse(503, { code: 14, message: 'etcdserver: no leader' });
const learner = httpResponse(400, { code: 9, message: 'etcdserver: rpc not supported for learner' });

class PlainSession implements LoginSession {
  readonly username = 'root';
  readonly password = 'canary-password';
  token: string | undefined;
  needsRefresh: boolean;

  constructor(token?: string, isDue = token === undefined) {
    this.token = token;
    this.needsRefresh = isDue;
  }

  setToken(token: string | undefined): void {
    this.token = token;
    this.needsRefresh = false;
  }

  postponeRefresh(): void {
    this.needsRefresh = false;
  }

  borrowToken(): void {
    this.setToken('of-another');
  }
}

/** A member that responds to logins with `response`, and accepts only the token `good`. */
function etcdWith(response: HttpResponse | Error, good: string | undefined): FakeEtcd {
  const judge = ({ headers }: HttpRequest): HttpResponse => {
    const token = headers?.['authorization'];
    return token === good ? isFuture : token === undefined ? noUser : badToken;
  };
  return new FakeEtcd((path, _, request) => (path === signIn ? response : judge(request)));
}

const given = (token: string) => httpResponse(200, { header: {}, token });
const mayRemove = async (etcd: FakeEtcd, session: LoginSession) => driver.mayRemove(nodeOf(etcd, { session }));

describe('a user with a password', () => {
  test.each([
    ['without a token has the whole timeout', undefined, '4000m'],
    ['with an old token has half the timeout', 'old.1', '2000m'],
  ])('%s to sign in', async (_, token, deadline) => {
    const etcd = etcdWith(given('new.1'), 'new.1');
    await driver.mayRemove(nodeOf(etcd, { session: new PlainSession(token, true), timeout: 4000 }));
    expect(etcd.sent[0]?.headers).toMatchObject({ 'grpc-timeout': deadline });
  });

  test('gets a token first, and reuses it', async () => {
    const etcd = etcdWith(given('new.1'), 'new.1');
    const session = new PlainSession();
    expect(await mayRemove(etcd, session)).toEqual({ kind: 'allowed' });
    expect(await mayRemove(etcd, session)).toEqual({ kind: 'allowed' });
    expect(etcd.paths.filter((path) => path === signIn)).toHaveLength(1);
    expect(JSON.parse(etcd.sent[0]?.body ?? '')).toEqual({ name: 'root', password: 'canary-password' });
  });

  test('gets a new token when the first has expired', async () => {
    const session = new PlainSession('old.1');
    expect(await mayRemove(etcdWith(given('new.1'), 'new.1'), session)).toEqual({ kind: 'allowed' });
    expect(session.token).toBe('new.1');
  });

  test('gets a token when authentication is enabled later', async () => {
    const session = new PlainSession(undefined, false);
    expect(await mayRemove(etcdWith(given('new.1'), 'new.1'), session)).toEqual({ kind: 'allowed' });
  });

  test('needs no token if authentication is disabled', async () => {
    const off = httpResponse(400, { code: 9, message: 'etcdserver: authentication is not enabled' });
    expect(await mayRemove(etcdWith(off, undefined), new PlainSession())).toEqual({ kind: 'allowed' });
  });

  test.each([
    ['no leader', noLeader],
    ['silence', new HttpError('timeout', 'late')],
  ])('keeps a token that is due for renewal while there is %s', async (_, response) => {
    const session = new PlainSession('old.1', true);
    expect(await mayRemove(etcdWith(response, 'old.1'), session)).toEqual({ kind: 'allowed' });
  });

  test('does not retry a failed renewal before every request', async () => {
    const etcd = etcdWith(noLeader, 'old.1');
    const session = new PlainSession('old.1', true);
    await mayRemove(etcd, session);
    await mayRemove(etcd, session);
    expect(etcd.paths.filter((path) => path === signIn)).toHaveLength(1);
  });

  test('uses another member’s token with a learner, which issues none', async () =>
    expect(await mayRemove(etcdWith(learner, 'of-another'), new PlainSession())).toEqual({ kind: 'allowed' }));

  test('reports a wrong password even while the old token is valid', async () => {
    const wrong = recordingOf('15-auth, authenticate_bad').response;
    const session = new PlainSession('old.1', true);
    expect(await driver.read(nodeOf(etcdWith(wrong, 'old.1'), { session }))).toMatchObject({
      kind: 'failed',
      failure: 'unauthorized',
      fact: { kind: 'PasswordRejected' },
    });
  });

  test('authenticates at most twice if every token is rejected', async () => {
    const etcd = etcdWith(given('new.1'), 'another');
    expect(await mayRemove(etcd, new PlainSession('old.1'))).toEqual({ kind: 'unauthorized' });
    expect(etcd.paths).toHaveLength(3);
  });

  test('never shows the username, password or token, even if etcd echoes them', async () => {
    const session = new PlainSession('canary-token');
    for (const status of [200, 400, 401, 403, 404, 500, 503]) {
      const etcd = new FakeEtcd((_, __, { body, headers }) =>
        httpResponse(status, { code: 2, message: `${body} ${headers?.['authorization']}` }),
      );
      const node = nodeOf(etcd, { session });
      const results = [
        await driver.read(node),
        await mayRemove(etcd, session),
        await driver.remove(node, '1f', () => true),
      ];
      expect(JSON.stringify(results)).not.toContain('canary');
    }
  });
});

test('a static token is sent unchanged', async () => {
  const etcd = etcdWith(noLeader, 'a.jwt.token');
  expect(await driver.mayRemove(nodeOf(etcd, { token: 'a.jwt.token' }))).toEqual({ kind: 'allowed' });
});

test.each([
  ['15-auth, remove_nonRoot', 'forbidden'],
  ['15-auth, remove_badToken', 'unauthorized'],
  ['15-auth, remove_noToken', 'forbidden'],
  ['05-remove-already-removed, viaLeader', 'unknown'],
])('%s: %s to remove', async (name, kind) =>
  expect(await driver.mayRemove(nodeOf(new FakeEtcd(() => recordingOf(name).response)))).toMatchObject({ kind }),
);

test.each([
  ['auth: permission denied', 'forbidden'],
  ['auth: invalid auth token', 'unauthorized'],
  ['auth: user name is empty', 'forbidden'],
])('3.5 uses another prefix: "%s" is %s', async (message, kind) =>
  expect(await driver.mayRemove(nodeOf(new FakeEtcd(() => httpResponse(500, { code: 2, message }))))).toEqual({ kind }),
);
