import { z } from 'zod';

import { isTested, stores } from '../../api/stores.ts';
import { longList } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { getJson, listLimits, maxAccounts, maxListed } from './monitor.ts';
import type { Server } from './monitor.ts';

/** Milliseconds. A view is only useful while it is recent. */
const timeout = 500;
/** A list that is too large or too slow to read is not requested forever. */
const maxFailures = 3;
/** Server processes. A forgotten one is only read again. */
const maxRemembered = 10_000;

/**
 * Finds servers that keep a stream offline because it has settings of a newer version, as after a rollback. Neither `/healthz`
 * nor `/jsz` shows such a stream. That state begins when a process loads its streams, so each process is searched once, and
 * again only while it has one.
 */
export class OfflineStreams {
  /** By process, how many more failed searches to try. 0 once it is known to have no offline stream. */
  readonly #triesLeft = new Map<string, number>();

  /** `isCurrent`: the server has passed its health check, so it has loaded all its streams. Never throws. */
  async existOn(node: AdminNode, server: Server, isCurrent: boolean): Promise<boolean> {
    const key = `${node.origin} ${server.server_name} ${server.start}`;
    const triesLeft = this.#triesLeft.get(key) ?? maxFailures;
    if (!isCurrent || triesLeft === 0 || !mayFollowRollback(server)) return false;
    const found = await hasOfflineStream({ ...node, timeout: Math.min(node.timeout, timeout) }, server).catch(
      () => undefined,
    );
    const surplus = Math.max(this.#triesLeft.size - maxRemembered, 0);
    for (const oldest of this.#triesLeft.keys().take(surplus)) this.#triesLeft.delete(oldest);
    this.#triesLeft.set(key, found === undefined ? triesLeft - 1 : found ? maxFailures : 0);
    return found === true;
  }
}

/** 2.10 ignores the settings that it does not know, and the newest tested series knows them all. */
function mayFollowRollback({ version = '' }: Server): boolean {
  const { oldest, newest } = stores.Nats.versions;
  return isTested(stores.Nats, version) && ![oldest, newest].some((series) => version.startsWith(`${series}.`));
}

const subscriptionsSchema = z.object({
  subscriptions_list: longList(maxListed, z.object({ subject: z.string() })).default([]),
});
const streamsSchema = z.object({
  account_details: longList(
    maxAccounts,
    z.object({ id: z.string(), stream_detail: longList(maxListed, z.object({ name: z.string() })).default([]) }),
  ).default([]),
});

/** A server responds to requests for a stream's information on this subject, also while the stream is offline. */
const infoPrefix = '$JSC.SI.';

/** A stream that is deleted between the first two reads is missing from the third too. */
async function hasOfflineStream(node: AdminNode, server: Server): Promise<boolean> {
  const unlisted = (await readInfoSubjects(node, server)).difference(await readRunning(node));
  return unlisted.size > 0 && !unlisted.isDisjointFrom(await readInfoSubjects(node, server));
}

async function readInfoSubjects(node: AdminNode, { system_account = '$SYS' }: Server): Promise<ReadonlySet<string>> {
  const path = `/subsz?subs=1&acc=${encodeURIComponent(system_account)}&limit=${maxListed}`;
  const { subscriptions_list } = await getJson(node, path, subscriptionsSchema, listLimits);
  return new Set(subscriptions_list.map(({ subject }) => subject).filter((subject) => subject.startsWith(infoPrefix)));
}

async function readRunning(node: AdminNode): Promise<ReadonlySet<string>> {
  const { account_details } = await getJson(node, `/jsz?streams=1&limit=${maxAccounts}`, streamsSchema, listLimits);
  return new Set(
    account_details.flatMap(({ id, stream_detail }) => stream_detail.map(({ name }) => `${infoPrefix}${id}.${name}`)),
  );
}
