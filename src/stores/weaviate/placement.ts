import { z } from 'zod';

import type { DataPlacement, RemovalEffect } from '../../membership/model/evidence.ts';
import { atMost, decodeResponse, longList, printableText, uint64 } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { describeError, InvalidResponse } from '../common/errors.ts';
import type { ResponseLimits } from '../common/json.ts';
import { basicAuthRequest, requestTo } from '../common/request.ts';
import { retention } from '../common/retention.ts';
import type { Keep } from '../common/retention.ts';

const schemaPath = '/v1/schema';
const shardsPath = '/v1/replication/sharding-state?collection=';
/** With a UUID as its name and five replicas, a tenant takes about 130 bytes and 8 values of a sharding state. */
const limits: ResponseLimits = { bytes: 32 * 1_048_576, values: 1_700_000 };

const appliedLogSchema = z.object({
  ready: z.boolean().default(false),
  raft: z.object({ state: z.string(), commitIndex: uint64, appliedIndex: uint64, fsmPending: uint64 }),
});

const collectionsSchema = z.object({ classes: longList(65_536, z.object({ class: printableText.min(1) })).nullable() });

const shardingStateSchema = z.object({
  shardingState: z.object({
    shards: longList(500_000, z.object({ replicas: atMost(64, z.array(z.string().max(256))).nullable() })),
  }),
});

/**
 * Counts the shards that the leader's schema assigns to each member. Unlike `/nodes/status`, the sharding state includes
 * inactive tenants and members that are down. Only the REST API serves it.
 */
export async function readPlacement(leader: AdminNode, restApi: AdminNode): Promise<DataPlacement> {
  try {
    await requireAppliedLog(leader);
    await requireFullAccess(restApi);
    const shards = new Map<string, number>();
    await retention.during(async (keep) => {
      for (const name of collectionsIn(await get(restApi, schemaPath, 200), keep))
        countShards(await get(restApi, shardsPath + encodeURIComponent(name), 200), shards);
    });
    return { kind: 'known', shards };
  } catch (error) {
    return {
      kind: 'unknown',
      cause: describeError(error),
      ...(error instanceof InvalidResponse && error.fact && { fact: error.fact }),
      ...(error instanceof KeyRejected && { isUnauthorized: true }),
    };
  }
}

function collectionsIn(body: Uint8Array, keep: Keep): readonly string[] {
  const names = (decodeResponse(collectionsSchema, body, limits).classes ?? []).map((each) => each.class);
  keep(names, body);
  return names;
}

/** Also counts the names of former members. */
const maxHolders = 1024;

function countShards(body: Uint8Array, shards: Map<string, number>): void {
  for (const { replicas } of decodeResponse(shardingStateSchema, body, limits).shardingState.shards) {
    for (const member of replicas ?? []) shards.set(member, (shards.get(member) ?? 0) + 1);
    if (shards.size > maxHolders) throw new InvalidResponse(`the shards exceed the limit of ${maxHolders} nodes`);
  }
}

/** A leader that is still replaying its log would report an old schema, or an empty one. */
async function requireAppliedLog(leader: AdminNode): Promise<void> {
  const response = await leader.http.send(basicAuthRequest(leader, 'GET', '/nodes/statistics'));
  if (response.status !== 200) throw new InvalidResponse(`/nodes/statistics returned HTTP ${response.status}`);
  const { ready, raft } = decodeResponse(appliedLogSchema, response.body);
  if (!ready || raft.state !== 'Leader' || raft.appliedIndex < raft.commitIndex || raft.fsmPending > 0n)
    throw new InvalidResponse('the leader has not applied its whole log yet');
}

/**
 * Weaviate silently omits the collections that a client may not read. A request for the collection `*` is authorized
 * against all collections and then finds none: 404 shows that nothing is hidden.
 */
async function requireFullAccess(restApi: AdminNode): Promise<void> {
  await get(restApi, `${shardsPath}*`, 404);
  await get(restApi, `${schemaPath}/*`, 404);
}

async function get(restApi: AdminNode, path: string, expected: number): Promise<Uint8Array> {
  const { http, token } = restApi;
  const headers = { consistency: 'true', ...(token !== undefined && { authorization: `Bearer ${token}` }) };
  const { status, body } = await http.send(
    requestTo(restApi, { method: 'GET', path, headers, maxBytes: limits.bytes }),
  );
  switch (status) {
    case expected:
      return body;
    case 401:
      throw new KeyRejected('Weaviate requires a valid API key', { kind: 'ApiKeyRejected' });
    case 403:
      throw new KeyRejected('the API key does not have read_collections and read_replicate on all collections', {
        kind: 'ApiKeyForbidden',
      });
    case 501:
      throw new InvalidResponse('Weaviate reports it only with REPLICA_MOVEMENT_ENABLED=true');
    default:
      throw new InvalidResponse(`the REST API returned HTTP ${status}`, { kind: 'RestApiPortWrong' });
  }
}

class KeyRejected extends InvalidResponse {}

interface MinorVersion {
  /** The newest patch release whose source was checked. */
  readonly checkedTo: number;
  /** The first patch release whose removal reassigns the member's shards without copying them. */
  readonly reassignsFrom?: number;
}

/** By minor version of Weaviate 1. Raft came with 1.25. */
const releases: ReadonlyMap<number, MinorVersion> = new Map([
  [25, { checkedTo: 34 }],
  [26, { checkedTo: 18 }],
  [27, { checkedTo: 27 }],
  [28, { checkedTo: 16 }],
  [29, { checkedTo: 11 }],
  [30, { checkedTo: 23 }],
  [31, { checkedTo: 22 }],
  [32, { checkedTo: 27 }],
  [33, { checkedTo: 18, reassignsFrom: 16 }],
  [34, { checkedTo: 20, reassignsFrom: 14 }],
  [35, { checkedTo: 23, reassignsFrom: 7 }],
  [36, { checkedTo: 23, reassignsFrom: 0 }],
  [37, { checkedTo: 14, reassignsFrom: 0 }],
  [38, { checkedTo: 11, reassignsFrom: 0 }],
  [39, { checkedTo: 0, reassignsFrom: 0 }],
]);

/**
 * What a removal does to the member's shards in this release. A later patch may have gained the reassignment, as
 * 1.33.16 did. Pre-releases and newer minor versions are unknown.
 */
export function removalEffect(version: string): RemovalEffect {
  const [, minor, patch] = /^1\.(\d+)\.(\d+)$/.exec(version) ?? [];
  const release = releases.get(Number(minor));
  if (!release) return 'unknown';
  if (Number(patch) > release.checkedTo) return 'mayDestroy';
  return Number(patch) >= (release.reassignsFrom ?? Infinity) ? 'destroys' : 'keeps';
}
