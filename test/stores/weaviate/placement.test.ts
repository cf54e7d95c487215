import { join } from 'node:path';

import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { HttpError } from '../../../src/ports/http.ts';
import type { HttpResponse } from '../../../src/ports/http.ts';
import { createWeaviateDriver } from '../../../src/stores/weaviate/driver.ts';
import { readPlacement, removalEffect } from '../../../src/stores/weaviate/placement.ts';
import { nodeOf, session } from '../node-with-user.ts';
import { readRecordings } from '../recorded.ts';
import { httpResponse } from '../scripted-http.ts';

const shardsOf = (collection: string) => `/v1/replication/sharding-state?collection=${collection}`;
const state = (...replicas: readonly (readonly string[] | null)[]) =>
  httpResponse(200, { shardingState: { shards: replicas.map((names) => ({ shard: 'x', replicas: names })) } });
const statistics = (raft = {}, ready = true) =>
  httpResponse(200, {
    ...(ready && { ready }),
    raft: { state: 'Leader', commitIndex: '9', appliedIndex: '9', fsmPending: '0', ...raft },
  });

type Responses = Readonly<Record<string, HttpResponse | Error>>;

const healthy: Responses = {
  '/nodes/statistics': statistics(),
  [shardsOf('*')]: httpResponse(404, ''),
  '/v1/schema/*': httpResponse(404, ''),
  '/v1/schema': httpResponse(200, { classes: [{ class: 'Article' }, { class: 'team:Note' }] }),
  [shardsOf('Article')]: state(['weaviate-0'], ['weaviate-1', 'weaviate-0']),
  [shardsOf('team%3ANote')]: state(['weaviate-2'], null),
};

async function read(changed: Responses = {}, token?: string) {
  const respond = ({ path }: { path: string }) => ({ ...healthy, ...changed })[path] ?? new Error(path);
  const [leader, restApi] = [nodeOf(respond, { session }), nodeOf(respond, token === undefined ? {} : { token })];
  return { placement: await readPlacement(leader, restApi), leader, restApi };
}

test('counts the replicas of every collection by member', async () =>
  expect((await read()).placement).toEqual({
    kind: 'known',
    shards: new Map(Object.entries({ 'weaviate-0': 2, 'weaviate-1': 1, 'weaviate-2': 1 })),
  }));

test.each([[[]], [null]])('finds no shards without collections: %j', async (classes) =>
  expect((await read({ '/v1/schema': httpResponse(200, { classes }) })).placement).toEqual({
    kind: 'known',
    shards: new Map(),
  }),
);

test('sends the API key to the REST API only, and requests consistent reads', async () => {
  const { leader, restApi } = await read({}, 'key');
  expect(leader.http.sent).toMatchObject([{ headers: { authorization: expect.stringMatching(/^Basic /) } }]);
  expect(restApi.http.sent.map(({ headers }) => headers)).toEqual(
    Array.from({ length: 5 }, () => ({ authorization: 'Bearer key', consistency: 'true' })),
  );
});

test.each<[string, Responses, RegExp]>([
  ['the leader is not ready', { '/nodes/statistics': statistics({}, false) }, /not applied its whole log/],
  ['the node no longer leads', { '/nodes/statistics': statistics({ state: 'Follower' }) }, /not applied/],
  ['the leader replays its log', { '/nodes/statistics': statistics({ appliedIndex: '8' }) }, /not applied/],
  ['entries wait to be applied', { '/nodes/statistics': statistics({ fsmPending: '1' }) }, /not applied/],
  ['the cluster port fails', { '/nodes/statistics': httpResponse(401, '') }, /statistics returned HTTP 401/],
  ['replica movement is disabled', { [shardsOf('*')]: httpResponse(501, '') }, /REPLICA_MOVEMENT_ENABLED=true/],
  ['the key may not see all shards', { [shardsOf('*')]: httpResponse(403, '') }, /read_replicate/],
  ['the key may not see all collections', { '/v1/schema/*': httpResponse(403, '') }, /read_collections/],
  ['another server has the port', { '/v1/schema': httpResponse(404, '') }, /REST API returned HTTP 404$/],
  ['the schema has no collections field', { '/v1/schema': httpResponse(200, {}) }, /classes/],
  ['one collection fails', { [shardsOf('team%3ANote')]: httpResponse(500, '') }, /HTTP 500/],
  ['the connection fails', { '/v1/schema': new HttpError('timeout', 'timed out') }, /^timed out$/],
])('is unknown when %s', async (_, changed, cause) =>
  expect((await read(changed)).placement).toMatchObject({ kind: 'unknown', cause: expect.stringMatching(cause) }),
);

test.each([401, 403])('reports HTTP %d as rejected credentials, so that the Secret is read again', async (status) =>
  expect((await read({ [shardsOf('*')]: httpResponse(status, 'key') }, 'key')).placement).toMatchObject({
    isUnauthorized: true,
    fact: { kind: status === 401 ? 'ApiKeyRejected' : 'ApiKeyForbidden' },
  }),
);

test('is unknown for any other sharding state', async () => {
  const body = fc.oneof(fc.uint8Array(), fc.json(), fc.jsonValue());
  await fc.assert(
    fc.property(body, async (content) => {
      expect((await read({ [shardsOf('Article')]: httpResponse(200, content) })).placement.kind).toBe('unknown');
    }),
    { numRuns: 200, seed: 1 },
  );
});

const recorded = readRecordings(join(import.meta.dirname, 'recordings', '1.39.0.jsonl'));
const unknown = (cause: RegExp) => ({ kind: 'unknown', cause: expect.stringMatching(cause) });

// One node with RBAC. Its shards: one of a plain collection, one active tenant and one inactive tenant.
test.each([
  ['documented permissions', { kind: 'known', shards: new Map([['weaviate-0', 3]]) }],
  ['no collections', { kind: 'known', shards: new Map() }],
  ['replica movement disabled', unknown(/REPLICA_MOVEMENT_ENABLED/)],
  ['no key', unknown(/requires a valid API key/)],
  ['key for some collections', unknown(/on all collections/)],
  ['key without read_replicate', unknown(/read_replicate/)],
])('as recorded from Weaviate 1.39.0: %s', async (scenario, expected) => {
  const responses = recorded.filter(({ name }) => name === scenario);
  const node = nodeOf(
    (request) => responses.find(({ path }) => path === request.path)?.response ?? new Error('missing'),
  );
  expect(await readPlacement(node, node)).toMatchObject(expected);
});

test('the driver declares shards outside the Raft log', () =>
  expect(createWeaviateDriver().traits.data).toEqual({ kind: 'shards', removalEffect }));

test.each(['1.25.0', '1.32.27', '1.33.15', '1.34.13', '1.35.2', '1.35.6'])('%s leaves shards alone', (version) =>
  expect(removalEffect(version)).toBe('keeps'),
);

test.each(['1.33.16', '1.34.14', '1.35.7', '1.35.23', '1.36.0', '1.38.2', '1.39.0'])('%s reassigns shards', (version) =>
  expect(removalEffect(version)).toBe('destroys'),
);

test.each(['1.32.28', '1.35.24', '1.39.1', '1.39.40'])('%s is a later patch, which may reassign shards', (version) =>
  expect(removalEffect(version)).toBe('mayDestroy'),
);

test.each(['1.24.9', '1.40.0', '2.25.0', '1.35.2-rc.0', '1.35', 'dev', ''])('"%s" is unknown', (version) =>
  expect(removalEffect(version)).toBe('unknown'),
);
