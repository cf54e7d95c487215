import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { ReadResult } from '../../../src/membership/model/evidence.ts';
import { HttpError } from '../../../src/ports/http.ts';
import type { HttpResponse } from '../../../src/ports/http.ts';
import { createOpenBaoDriver } from '../../../src/stores/openbao/driver.ts';
import { advised } from '../advised.ts';
import { httpResponse } from '../scripted-http.ts';
import { at, ledBy, listing, nodeOf, type Script, standby } from './fake-openbao.ts';
import { responseOf } from './recordings.ts';

const driver = createOpenBaoDriver();
const raft = 'sys/storage/raft/configuration';
const renewal = 'auth/token/renew-self';

const read = async (script: Script = {}): Promise<ReadResult> => driver.read(nodeOf(script));

describe('a view', () => {
  test('of a leader whose write was committed', async () =>
    expect(await read()).toEqual({
      kind: 'view',
      view: {
        memberId: 'openbao-0',
        name: 'openbao-0',
        clusterName: 'c0ffee',
        role: 'Leader',
        leaderId: 'openbao-0',
        term: 0n,
        lastLogTerm: null,
        lastLogIndex: null,
        commitIndex: 38n,
        configuration: [0, 1, 2, 3].map((n) => ({
          id: `openbao-${n}`,
          name: `openbao-${n}`,
          suffrage: n === 3 ? 'Nonvoter' : 'Voter',
          address: `openbao-${n}.openbao-internal:8201`,
        })),
        leaderContact: 0,
        confirmed: true,
        forwarded: false,
        records: new Map(),
      },
    }));

  test('of a standby whose log grows after a forwarded write', async () => {
    const node = nodeOf({ ...standby, 'sys/leader 2': at(37), 'sys/leader': at(38, 37) });
    expect(await driver.read(node)).toMatchObject({
      view: { role: 'Follower', leaderContact: 0, confirmed: false, lastLogIndex: 38n, commitIndex: 37n },
    });
    // Only the write may be forwarded. Every other response must be the node's own.
    const forwarded = node.http.sent.filter(({ headers }) => headers?.['x-vault-no-request-forwarding'] === undefined);
    expect(forwarded.map(({ path, timeout }) => [path, timeout])).toEqual([[`/v1/${renewal}`, 1_000]]);
  });

  test('of a leader is based on a write that may not be forwarded', async () => {
    const node = nodeOf();
    await driver.read(node);
    expect(node.http.sent.every(({ headers }) => headers?.['x-vault-no-request-forwarding'] === 'true')).toBe(true);
  });

  const apart: readonly [string, Script, object][] = [
    ['a standby whose log does not grow', { ...standby, 'sys/leader': at(37) }, { leaderContact: null }],
    ['a node that knows no leader', { [raft]: ledBy(undefined) }, { leaderId: null, leaderContact: null }],
    [
      'a leader without a quorum',
      { [renewal]: responseOf('22-no-quorum-both-return-at-once, renewSelfAtTheSameTime', renewal) },
      { role: 'Leader', confirmed: false, leaderContact: null },
    ],
    ['a leader whose write hangs', { [renewal]: new HttpError('timeout', 'late') }, { confirmed: false }],
    ['a standby whose leader is dead', { ...standby, [renewal]: httpResponse(307, '') }, { leaderContact: null }],
  ];
  test.each(apart)('of %s', async (_, script, view) => expect(await read(script)).toMatchObject({ view }));

  test('as recorded: a node that sends its ID, with members named by address', async () => {
    const script = {
      [raft]: responseOf('01-configuration, standbyNoForwarding', raft),
      'sys/health': responseOf('02-probes-healthy, standby', 'sys/health'),
      'sys/leader 1': responseOf('02-probes-healthy, standby', 'sys/leader'),
      [renewal]: responseOf('30-auth, standby renewSelf', renewal),
    };
    const node = nodeOf(script);
    expect(await driver.read(node)).toMatchObject({
      view: {
        memberId: 'openbao-1',
        name: 'openbao-1',
        version: '2.6.2',
        leaderId: 'openbao-0',
        configuration: { length: 5 },
      },
    });
    expect(node.http.paths).not.toContain('/v1/sys/config/state/sanitized');
  });

  test.each([
    ['a removed active node that still claims to be active', '14-remove-active-via-standby, oldActive'],
    ['a removed node on its old data', '10-removed-restarts-old-data, after60s'],
    ['a removed standby that still runs', '12-remove-live-standby-healthy, removedNode'],
  ])('as recorded: %s has no leader, or is not a member', async (_, name) => {
    const result = await read({
      [raft]: responseOf(name, raft),
      'sys/health': responseOf(name, 'sys/health'),
    });
    const view = result.kind === 'view' ? result.view : undefined;
    expect(view).toMatchObject({ role: 'Follower', leaderId: null, leaderContact: null });
  });
});

describe('a node that does not send its ID', () => {
  const sanitized = 'sys/config/state/sanitized';
  const idOf = async (cluster_addr: string, addresses: readonly string[], pod = 'openbao-1') => {
    const servers = addresses.map((address, n) => ({ node_id: `id${n}`, address, leader: n === 0, voter: true }));
    const script = { ...standby, [raft]: listing(servers), [sanitized]: httpResponse(200, { data: { cluster_addr } }) };
    const result = await driver.read(nodeOf(script, { pod }));
    return result.kind === 'view' ? result.view.memberId : result;
  };
  const chart = [0, 1, 2].map((n) => `openbao-${n}.openbao-internal:8201`);

  test.each([
    ['http://openbao-2.openbao-internal:8201', 'openbao-2.openbao-internal:8201'],
    ['HTTPS://OpenBao-2.openbao-internal:8201/', 'OpenBao-2.openbao-internal:8201'],
    ['https://openbao-2.openbao-internal:443', 'openbao-2.openbao-internal:443'],
    ['https://openbao-2.openbao-internal', 'openbao-2.openbao-internal'],
    ['https://[fd00::7]:8201', '[fd00::7]:8201'],
  ])('is the member with its cluster address %s, whichever pod was queried', async (own, address) =>
    expect(await idOf(own, [...chart.slice(0, 2), address])).toBe('id2'),
  );

  test.each([
    ['was set in the environment and lost in a reload', ''],
    ['is a placeholder in the file that the environment overrides', 'https://0.0.0.0:8201'],
    ['is a template that the environment set', 'https://{{ GetPrivateIP }}:8201'],
  ])('is the member at its pod’s address if its cluster address %s', async (_, own) => {
    expect(await idOf(own, chart)).toBe('id1');
    expect(await idOf(own, ['10.0.0.5:8201', '10.0.0.70:8201', '10.0.0.7:8201'])).toBe('id2');
  });

  test('is the member named after its pod if no address matches', async () =>
    expect(await idOf('', ['a.example:8201', 'b.example:8201'], 'id1')).toBe('id1'));

  test.each([
    ['its cluster address matches no member', 'https://openbao-4.openbao-internal:8201', chart],
    ['no member is at its pod', '', ['openbao-10.openbao-internal:8201']],
    ['two members may be at its pod', '', [...chart, 'openbao-1.elsewhere:8201']],
  ])('is not guessed if %s', async (_, own, addresses) =>
    expect(await idOf(own, addresses)).toMatchObject({ kind: 'failed', failure: 'invalid' }),
  );
});

describe('a sign of life', () => {
  const path = 'sys/storage/raft/autopilot/state';
  const records = async (script: Script) => {
    const result = await driver.read(nodeOf(script), true);
    return result.kind === 'view' ? [...result.view.records] : result;
  };

  test('is that the leader has heard a member lately', async () => {
    const dead = responseOf('06-voter-dead, autopilotStateAfter16s', path);
    const recent = { silentFor: expect.closeTo(2_500, -3.7), isPresumed: false };
    expect(await records({ [path]: dead })).toEqual([
      ['openbao-1', recent],
      ['openbao-2', recent],
      ['openbao-3', recent],
      ['openbao-4', { silentFor: expect.closeTo(16_000, -4), isPresumed: false }],
    ]);
  });

  test('ignores health: a lagging member is live, and an unreadable duration proves nothing', async () => {
    const lagging = { healthy: false, last_contact: '4.2s' };
    const servers = { 'openbao-1': lagging, 'openbao-2': { last_contact: 'long ago' } };
    expect(await records({ [path]: httpResponse(200, { data: { servers } }) })).toEqual([
      ['openbao-1', { silentFor: 4_200, isPresumed: false }],
      ['openbao-2', { silentFor: 0, isPresumed: false }],
      ['openbao-3', { silentFor: 0, isPresumed: true }],
    ]);
  });

  test('is unknown to a token without that permission, and to a standby', async () => {
    expect(await records({ [path]: responseOf('30-auth, active removerAutopilot', path) })).toEqual([]);
    expect(await records(standby)).toEqual([]);
  });

  test('is presumed for a member that autopilot does not list yet', async () => {
    const servers = { 'openbao-1': { last_contact: '1s' } };
    expect(await records({ [path]: httpResponse(200, { data: { servers } }) })).toContainEqual([
      'openbao-2',
      { silentFor: 0, isPresumed: true },
    ]);
  });

  test.each([
    ['a token that has just expired', httpResponse(403, { errors: ['permission denied'] })],
    ['a proxy', httpResponse(403, 'RBAC: access denied')],
  ])('fails the read if it is refused because of %s, not because of the policy', async (_, refusal) =>
    expect(await records({ [path]: refusal })).toMatchObject({ kind: 'failed' }),
  );

  test('is unknown if autopilot is disabled, but a transient error fails the read', async () => {
    expect(await records({ [path]: httpResponse(404, { errors: [] }) })).toEqual([]);
    expect(await records({ [path]: httpResponse(500, { errors: ['internal error'] }) })).toMatchObject({
      kind: 'failed',
    });
    expect(await records({ [path]: new HttpError('timeout', 'late') })).toMatchObject({ failure: 'timeout' });
  });
});

describe('no view', () => {
  const cases: readonly [string, Script, string, RegExp][] = [
    [
      'the token is unknown',
      { [raft]: responseOf('30b-auth-without-forwarding, active unknown', raft) },
      'unauthorized',
      /denied$/,
    ],
    ['a standby does not know it', { [raft]: httpResponse(307, '') }, 'unauthorized', /standby_reads\. .* to Vault$/],
    [
      'its policy lacks a path',
      { [raft]: responseOf('30b-auth-without-forwarding, active withoutPermission', raft) },
      'forbidden',
      /permission denied\. The policy of the token may lack a path that \S+openbao\.md lists$/,
    ],
    [
      'it cannot be renewed',
      { [renewal]: responseOf('14b-removed-active-still-claims-to-be-active, renewSelf', renewal) },
      'forbidden',
      /invalid lease ID. Use a renewable token/,
    ],
    [
      'it requires TLS',
      { 'sys/health': responseOf('31-https, plainHttp', raft) },
      'invalid',
      /HTTPS server\. Check spec\.admin\.scheme /,
    ],
    [
      'it has lost its leader',
      { [raft]: responseOf('23-no-quorum-active-after-3s, probes', raft) },
      'unreachable',
      /not active/,
    ],
    ['another program fails', { 'sys/health': httpResponse(500, 'oops') }, 'invalid', /^HTTP 500: oops$/],
    [
      'it is sealed',
      { 'sys/health': responseOf('10-removed-restarts-old-data, healthWhileSealed', 'sys/health') },
      'sealed',
      /^OpenBao is sealed/,
    ],
    ['a proxy gets an invalid response', { 'sys/health': httpResponse(502, '') }, 'unreachable', /^HTTP 502$/],
    ['a quota limits it', { [raft]: httpResponse(429, '') }, 'unreachable', /^HTTP 429$/],
    ['a proxy times out', { 'sys/health': httpResponse(504, '') }, 'unreachable', /^HTTP 504$/],
    ['another program has the port', { 'sys/health': httpResponse(404, '') }, 'invalid', /Check spec\.admin\.port$/],
    ['it hangs', { 'sys/health': new HttpError('timeout', 'late') }, 'timeout', /^late$/],
    [
      'a write fails for no reason of its own',
      { [renewal]: httpResponse(200, 'no JSON') },
      'invalid',
      /not valid UTF-8 JSON/,
    ],
    [
      'no member has its address',
      { 'sys/config/state/sanitized': httpResponse(200, { data: { cluster_addr: 'https://10.0.0.9:8201' } }) },
      'invalid',
      /^no member has the cluster address/,
    ],
    ['it lists a member twice', { [raft]: twice() }, 'invalid', /lists an ID twice/],
  ];
  test.each(cases)('when %s', async (_, script, failure, message) =>
    expect(advised(await read(script))).toMatchObject({ failure, message: expect.stringMatching(message) }),
  );

  test('when OpenBao is not initialized', async () =>
    expect(await read({ 'sys/health': httpResponse(501, '') })).toMatchObject({ kind: 'notClustered' }));

  test('when the token is not a valid header value, and it is not sent', async () => {
    const node = nodeOf({}, { token: 'to\nken' });
    expect(await driver.read(node)).toMatchObject({ failure: 'unauthorized' });
    expect(node.http.sent).toEqual([]);
  });

  test('and a token that the response echoes is redacted', async () =>
    expect(await read({ 'sys/health': httpResponse(418, 'a token is token') })).toMatchObject({
      message: expect.stringMatching(/^HTTP 418: a \*\*\* is \*\*\*\./),
    }));
});

function twice(): HttpResponse {
  const server = { node_id: 'openbao-0', address: 'openbao-0.openbao-internal:8201', leader: true, voter: true };
  return listing([server, { ...server, address: 'openbao-1:8201' }]);
}

test('arbitrary bytes and JSON yield a failed read', async () => {
  const anything = fc.oneof(fc.uint8Array(), fc.string(), fc.json(), fc.jsonValue());
  await fc.assert(
    fc.property(fc.integer({ min: 100, max: 599 }), anything, async (status, body) => {
      expect((await read({ [raft]: httpResponse(status, body) })).kind).not.toBe('view');
    }),
    { numRuns: 300, seed: 1 },
  );
});
