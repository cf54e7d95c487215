import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';

import { stores, storeTypes } from '../../../src/api/stores.ts';
import { HttpError } from '../../../src/ports/http.ts';
import type { HttpResponse } from '../../../src/ports/http.ts';
import { drivers } from '../../../src/stores/drivers.ts';
import { login } from '../../../src/stores/vault-api/driver.ts';
import { leaksIn } from '../../e2e/harness/invariants/leaks.ts';
import { advised } from '../advised.ts';
import { nodeOf } from '../openbao/fake-openbao.ts';
import { readRecordings } from '../recorded.ts';
import { httpResponse, ScriptedHttp } from '../scripted-http.ts';

const jwt = 'eyJhbGciOiJSUzI1NiJ9.Y2FuYXJ5.c2lnbmF0dXJl';
const request = { mountPath: 'clusters/prod', role: 'operator', jwt, identity: 'the identity' };
const reset = new HttpError('reset', 'connection reset');
const checkRole = 'Check that role operator exists and is bound to the identity';
const checkMount = 'Check that the auth method is enabled at that path, and that it can review tokens';

function nodeWith(response: HttpResponse | Error) {
  return { http: new ScriptedHttp(response), origin: 'http://10.0.0.7:8200', token: 'old-token', timeout: 2000 };
}

function recordedBy(version: string): (name: string) => HttpResponse {
  const recordings = readRecordings(join(import.meta.dirname, 'recordings', `login-${version}.jsonl`));
  return (name) => {
    const found = recordings.find((each) => each.name === name);
    if (!found) throw new Error(`Vault ${version} has no recording "${name}"`);
    return found.response;
  };
}

const logIn = async (response: HttpResponse | Error) => advised(await login.logIn(nodeWith(response), request));
const failure = (kind: string, text: string) => ({
  kind: 'failed',
  failure: kind,
  message: expect.stringContaining(text),
});

test.each(storeTypes)('the driver of %s has a login if the table of stores says so', (type) =>
  expect(drivers[type].login !== undefined).toBe('kubernetes' in stores[type].auth),
);

describe.each(stores.Vault.versions.recordings)('Vault %s', (version) => {
  const recorded = recordedBy(version);

  test('isActive is true only for the active node, and sends no token', async () => {
    const node = nodeWith(recorded('active health'));
    expect(await login.isActive(node)).toBe(true);
    expect(JSON.stringify(node.http.sent)).not.toContain('old-token');
    expect(await login.isActive(nodeWith(recorded('standby health')))).toBe(false);
    expect(await login.isActive(nodeWith({ ...recorded('standby health'), status: 200 }))).toBe(false);
  });

  test('a login carries the role and the JWT, no token, and may not be forwarded', async () => {
    const node = nodeWith(recorded('jwt, first'));
    expect(await login.logIn(node, request)).toEqual({ kind: 'loggedIn', token: 'REDACTED', ttl: 2_764_800_000 });
    expect(node.http.sent.map(({ method, path, headers, body }) => ({ method, path, headers, body }))).toEqual([
      {
        method: 'POST',
        path: '/v1/auth/clusters/prod/login',
        headers: { 'content-type': 'application/json', 'x-vault-no-request-forwarding': 'true' },
        body: JSON.stringify({ role: 'operator', jwt }),
      },
    ]);
  });

  test.each([
    ['jwt, other audience', 'unauthorized', checkRole],
    ['jwt, other subject', 'unauthorized', checkRole],
    ['jwt, expired', 'unauthorized', 'token is expired'],
    ['jwt, no such role', 'unauthorized', `could not be found. ${checkRole}`],
    ['jwt, no such mount', 'unauthorized', checkMount],
    ['batch', 'forbidden', 'with token_type batch'],
    ['jwt, standby, not forwarded', 'unreachable', 'HTTP 307'],
    ['no quorum, at once', 'unreachable', 'leadership lost'],
    ['no quorum, later', 'unreachable', 'local node not active'],
  ])('login: %s is %s', async (name, kind, text) => expect(await logIn(recorded(name))).toEqual(failure(kind, text)));

  test.each([
    ['max 8, after 2 s', 4000],
    ['max 8, after 6 s', 2000],
  ])('a read reports the lease of its renewal: %s', async (name, ttl) => {
    const leases: number[] = [];
    const onRenewal = (lease: number) => void leases.push(lease);
    await drivers.OpenBao.read(nodeOf({ 'auth/token/renew-self': recorded(name) }, { onRenewal }));
    expect(leases).toEqual([ttl]);
  });

  test.each([
    ['max 8, after 8 s', 'unauthorized'],
    ['revoked', 'unauthorized'],
    ['role deleted', 'unauthorized'],
    ['renew without default policy', 'forbidden'],
  ])('renewal: %s is %s, which leads to a new login', async (name, kind) =>
    expect(await drivers.OpenBao.read(nodeOf({ 'auth/token/renew-self': recorded(name) }))).toMatchObject({
      failure: kind,
    }),
  );

  test('a token revokes itself', async () => {
    const node = nodeWith(recorded('revoke-self'));
    await login.revoke(node);
    expect(node.http.sent).toMatchObject([
      { method: 'POST', path: '/v1/auth/token/revoke-self', headers: { 'x-vault-token': 'old-token' } },
    ]);
  });
});

describe('the Kubernetes auth method', () => {
  const recorded = recordedBy('2.0.1');

  test('issues a token', async () =>
    expect(await logIn(recorded('kubernetes, good'))).toMatchObject({ kind: 'loggedIn', ttl: 900_000 }));

  test.each([
    ['other audience', checkRole],
    ['other account', checkRole],
    ['mount without a reviewer token', checkMount],
    ['account deleted', checkMount],
  ])('refuses: %s', async (name, text) =>
    expect(await logIn(recorded(`kubernetes, ${name}`))).toEqual(failure('unauthorized', text)),
  );
});

test('a server that is not the store is not active', async () =>
  expect(await login.isActive(nodeWith(httpResponse(200, { status: 'ok' })))).toBe(false));

test('a broken connection is a result, not an exception', async () => {
  expect(await login.isActive(nodeWith(reset))).toBe(false);
  expect(await logIn(reset)).toMatchObject(failure('unreachable', 'Login failed: connection reset'));
  await expect(login.revoke(nodeWith(reset))).resolves.toBeUndefined();
});

test.each([
  ['an error', httpResponse(403, { errors: [`bad JWT ${jwt}`] })],
  ['a page of a proxy', httpResponse(502, `<p>${jwt}</p>`)],
  [
    'a token that is not a valid header value',
    httpResponse(200, { auth: { client_token: `${jwt}\n`, lease_duration: 1, renewable: true } }),
  ],
  ['a response without a token', httpResponse(200, { auth: jwt })],
])('%s that repeats the JWT fails without showing it', async (_, response) => {
  const result = await logIn(response);
  expect([result.kind, leaksIn(JSON.stringify(result), [jwt])]).toEqual(['failed', []]);
});
