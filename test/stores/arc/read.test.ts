import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { classifyRead, mayHoldUnpublished } from '../../../src/stores/arc/read.ts';
import { advised } from '../advised.ts';
import { httpResponse } from '../scripted-http.ts';
import { clusterBody, followerBody, zeroTime } from './cluster-body.ts';

fc.configureGlobal({ seed: 1 });

const read = (body: unknown) => classifyRead(httpResponse(200, body));
const invalid = (message: unknown = expect.any(String)) => ({ kind: 'failed', failure: 'invalid', message });

describe('a node that is not clustered', () => {
  test.each([
    [
      'generation A',
      { enabled: false, mode: 'standalone', reason: 'Enterprise license not configured' },
      'Enterprise license not configured',
    ],
    [
      'generation B',
      { success: false, enabled: false, reason: 'Clustering not enabled in configuration (cluster.enabled=false)' },
      'Clustering not enabled in configuration (cluster.enabled=false)',
    ],
    ['without a reason', { enabled: false }, 'not clustered'],
    ['with a reason that is not a string', { enabled: false, reason: 7 }, 'not clustered'],
    [
      'a coordinator without Raft',
      { ...clusterBody(), raft: { enabled: false } },
      'clustering is enabled, but Raft is not',
    ],
  ])('%s', (_, body, message) => expect(read(body)).toEqual({ kind: 'notClustered', message }));
});

describe('a body that Arc does not write is invalid', () => {
  const whole = JSON.stringify(clusterBody());
  test.each<[string, unknown]>([
    ['nothing', ''],
    ['HTML', '<html>login</html>'],
    ['null', 'null'],
    ['a list', '[]'],
    ['text', '"enabled"'],
    ['an empty object', '{}'],
    ['truncated JSON', whole.slice(0, -1)],
    ['JSON and more', `${whole} x`],
    ['JSON twice', whole + whole],
    ['a key twice', '{"enabled":true,"enabled":false}'],
    ['a duplicate key in an unused field', whole.replace('"strategy"', '"x":1,"x":1,"strategy"')],
    ['a second configuration', whole.replace('"latest_configuration"', '"latest_configuration":"[]",$&')],
    ['invalid UTF-8 in an unused field', new TextEncoder().encode(`${whole.slice(0, -1)},"x":"~"}`).map(brokenTilde)],
    ['UTF-16', new Uint8Array(Buffer.from(whole, 'utf16le'))],
    ['enabled as text', whole.replace('"enabled":true', '"enabled":"true"')],
    ['no raft', { ...clusterBody(), raft: undefined }],
    ['no nodes', { ...clusterBody(), nodes: undefined }],
    ['null nodes', { ...clusterBody(), nodes: null }],
    ['a node without an id', clusterBody({ registry: [['', zeroTime]] })],
    ['a heartbeat that is not a time', clusterBody({ registry: [['a', 'yesterday']] })],
    ['a heartbeat as a number', clusterBody({ registry: [['a', 0]] })],
    ['1,025 nodes', clusterBody({ registry: Array.from({ length: 1_025 }, (_, index) => [`n${index}`, zeroTime]) })],
    ['no own id', clusterBody({ self: '', registry: [], stats: { num_peers: '0' } })],
    ['a name of 257 characters', clusterBody({ clusterName: 'x'.repeat(257) })],
    ['a name that was not UTF-8 for Go', clusterBody({ clusterName: 'a\ufffd' })],
    ['a name with terminal control characters', clusterBody({ clusterName: '\u001b[2J' })],
    ['null as leader', clusterBody({ leader: null })],
    ['an unknown state', clusterBody({ state: 'Unknown' })],
    ['a term as a number', clusterBody({ stats: { term: 2 } })],
    ['a term of 65 bits', clusterBody({ stats: { term: '18446744073709551616' } })],
    ['a negative term', clusterBody({ stats: { term: '-2' } })],
    ['an empty term', clusterBody({ stats: { term: '' } })],
    ['a term with a space', clusterBody({ stats: { term: ' 2' } })],
    ['a hexadecimal term', clusterBody({ stats: { term: '0x2' } })],
    ['a term of a million digits', clusterBody({ stats: { term: '1'.repeat(1_000_000) } })],
    ['no commit index', clusterBody({ stats: { commit_index: undefined } })],
    ['no configuration', clusterBody({ stats: { latest_configuration: undefined } })],
    ['an endless configuration', clusterBody({ stats: { latest_configuration: `[${'{'.repeat(100_000)}` } })],
    ['no contact', followerBody({ stats: { last_contact: '' } })],
    ['a contact in the future', followerBody({ stats: { last_contact: '-1s' } })],
    ['a contact as a number', followerBody({ stats: { last_contact: 0 } })],
    ['a configuration as a list', clusterBody({ stats: { latest_configuration: [] } })],
    ['a number as its own id', clusterBody({ self: 0 })],
    ['a number as the leader', clusterBody({ leader: 1 })],
    ['is_leader as text', clusterBody({ isLeader: 'true' })],
    ['is_leader as a number', clusterBody({ isLeader: 1 })],
    ['stats that are text', whole.replace('"stats":{', '"stats":"x","was":{')],
  ])('%s', (_, body) => expect(read(body)).toEqual(invalid()));

  test('the message names the field but not its value', () => {
    const result = read(
      clusterBody({
        registry: [
          ['a', zeroTime],
          ['b', 'tok-en'],
        ],
      }),
    );
    expect(result).toEqual(invalid('nodes.1.last_heartbeat: is not a time'));
  });
});

describe('an error response', () => {
  const html = '<html><body>404 page not found</body></html>';
  test.each<[string, number, unknown, string, RegExp]>([
    [
      'no token',
      401,
      { success: false, error: 'Authentication required' },
      'unauthorized',
      /401: Authentication required/,
    ],
    ['a wrong token', 401, { success: false, error: 'Invalid or expired token' }, 'unauthorized', /Secret/],
    [
      'a token without permission',
      403,
      { success: false, error: 'Permission denied: read required' },
      'forbidden',
      /403/,
    ],
    ['no such route', 404, { error: 'Cannot GET /api/v1/cluster' }, 'unsupported', /cluster API/],
    ['no such route, in Fiber’s plain text', 404, 'Cannot GET /api/v1/cluster', 'unsupported', /cluster API/],
    ['no such method', 405, { error: 'Method Not Allowed' }, 'unsupported', /405/],
    ['another server’s 404', 404, html, 'invalid', /port/],
    ['another server’s 405', 405, html, 'invalid', /port/],
    ['a server error', 500, { error: 'boom' }, 'invalid', /500: boom/],
    ['a proxy without its upstream', 502, html, 'unreachable', /proxy/],
    ['an overloaded proxy', 503, 'no healthy upstream', 'unreachable', /503: no healthy upstream/],
    ['a slow proxy', 504, '', 'unreachable', /504/],
    ['a redirect', 307, '', 'invalid', /^HTTP 307$/],
    ['success without a view', 204, '', 'invalid', /204/],
    ['success of another kind', 201, clusterBody(), 'invalid', /201/],
    ['too many requests', 429, '', 'invalid', /429/],
  ])('%s', (_, status, body, failure, message) =>
    expect(advised(classifyRead(httpResponse(status, body)))).toEqual({
      kind: 'failed',
      failure,
      message: expect.stringMatching(message),
    }),
  );

  test('never shows the token, whatever the server echoes', () => {
    const token = 'adm-0123456789-0123456789';
    for (const status of [200, 302, 401, 403, 404, 500, 503]) {
      for (const body of [`token ${token}`, { error: `no ${token}` }, { enabled: false, reason: token }])
        expect(JSON.stringify(classifyRead(httpResponse(status, body), token))).not.toContain('0123');
    }
  });
});

describe('properties', () => {
  test('arbitrary bytes and JSON yield a failed read', async () => {
    const body = fc.oneof(fc.uint8Array(), fc.string(), fc.json(), fc.jsonValue());
    await fc.assert(
      fc.property(fc.integer({ min: 100, max: 599 }), body, (status, each) => {
        expect(classifyRead(httpResponse(status, each)).kind).toMatch(/^failed$|^notClustered$/);
      }),
      { numRuns: 10_000 },
    );
  });

  test('a response with an arbitrary value in one field never throws', async () => {
    const membership = { servers: [{ id: 'arc-writer-0', suffrage: 'voter' }] };
    await fc.assert(
      fc.property(fc.nat(50), fc.jsonValue(), (at, value) => {
        let place = 0;
        const body = JSON.stringify(clusterBody({ membership }), (_, each: unknown) => (place++ === at ? value : each));
        expect(read(body).kind).toMatch(/^view$|^failed$|^notClustered$/);
      }),
      { numRuns: 2_000 },
    );
  });
});

/** 0xff never occurs in UTF-8. */
function brokenTilde(byte: number): number {
  return byte === 0x7e ? 0xff : byte;
}

const node = (id: string, role?: string, version?: string) => ({ id, role, version });

test.each([
  ['a writer of 27.01.1', true, [node('a', 'writer', '27.01.1')]],
  ['a writer whose version has the full year', true, [node('a', 'writer', 'v2027.01.1')]],
  ['a writer of a development build', true, [node('a', 'writer', 'dev')]],
  ['a node of unknown role and version', true, [node('a')]],
  ['a member that the registry of a 27.01.1 leader lacks', true, [node('leader', 'writer', '27.01.1')]],
  ['a member that the registry of a 26.06.3 leader lacks', false, [node('leader', 'writer', '26.06.3')]],
  ['a writer of 26.09.4', false, [node('a', 'writer', 'v2026.09.4')]],
  ['a reader', false, [node('a', 'reader', '27.01.1')]],
  ['a compactor', false, [node('a', 'compactor', '27.01.1')]],
])('%s may hold unpublished files: %s', (_, expected, nodes) =>
  expect(mayHoldUnpublished([{ id: 'a' }], nodes, 'leader').mayHoldUnpublished?.has('a') ?? false).toBe(expected),
);

test('only a reader is known to keep no data', () => {
  const roles = ['writer', 'reader', 'compactor', 'standalone', undefined];
  const nodes = roles.map((role) => ({ id: `${role}`, role, last_heartbeat: zeroTime }));
  expect(read({ ...clusterBody(), nodes })).toMatchObject({ view: { keepsNoData: new Set(['reader']) } });
});
