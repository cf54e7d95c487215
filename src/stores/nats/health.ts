import { z } from 'zod';

import { parseTime } from '../../ports/wall-time.ts';
import { longList } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { bodyText } from '../common/request.ts';
import { get, getJson, listLimits, maxAccounts, maxListed } from './monitor.ts';
import type { Server } from './monitor.ts';
import { isHealthyWithoutLeader } from './support.ts';

/** Milliseconds. The health check visits every stream and consumer, and a view is only useful while it is recent. */
const timeout = 500;

export interface NatsHealth {
  /** The status of `/healthz`. Undefined without a response. */
  readonly health: number | undefined;
  /** It names a stream or a consumer that has stopped because it could not write. */
  readonly hasWriteError: boolean;
}

/**
 * After a restart, older versions pass `/healthz` until they hear from a
 * stream's leader and learn that they are behind. That counts as 503, as it does in newer ones.
 */
export async function readHealth(node: AdminNode, server: Server): Promise<NatsHealth> {
  const quick = { ...node, timeout: Math.min(node.timeout, timeout) };
  // First, so that the health check sees what the leaders have reported.
  const hasLeaders = mayBeUnaware(server) ? await knowsLeaders(quick).catch(() => undefined) : true;
  const response = await get(quick, '/healthz').catch(() => undefined);
  const hasWriteError = response?.status === 503 && /\b(stream|consumer|node) write error: /.test(bodyText(response));
  if (response?.status !== 200 || hasLeaders === true) return { health: response?.status, hasWriteError };
  return { health: hasLeaders === false ? 503 : undefined, hasWriteError };
}

/** Milliseconds. Longer than the chart's startup probe lets a server take to recover its streams. */
const startupTime = 1_200_000;

/** The list of streams is costly, so a server that has run for long is not queried for it. */
function mayBeUnaware(server: Server): boolean {
  const [start = NaN, now = NaN] = [server.start, server.now].map((time = '') => parseTime(time));
  return isHealthyWithoutLeader(server) && now - start < startupTime;
}

/** A server names itself as the leader of a stream with one replica. */
const streamSchema = z.object({ cluster: z.object({ leader: z.string().optional() }).prefault({}) });
const streamsSchema = z.object({
  account_details: longList(
    maxAccounts,
    z.object({ stream_detail: longList(maxListed, streamSchema).default([]) }),
  ).default([]),
});

async function knowsLeaders(node: AdminNode): Promise<boolean> {
  const { account_details } = await getJson(node, `/jsz?streams=1&limit=${maxAccounts}`, streamsSchema, listLimits);
  return account_details.every(({ stream_detail }) => stream_detail.every(({ cluster }) => cluster.leader));
}
