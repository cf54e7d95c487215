import { z } from 'zod';

import type { DriverFact } from '../../membership/model/driver-fact.ts';
import type { HiddenGroups, ReplicaGroup, UnknownPlacement } from '../../membership/model/evidence.ts';
import { longList } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { StatusError } from '../common/errors.ts';
import { bodyText } from '../common/request.ts';
import { describeFailure } from './client.ts';
import { listStreams } from './listing.ts';
import type { Listing } from './listing.ts';
import { get, getJson, maxListed } from './monitor.ts';
import { displayName, groupName } from './names.ts';
import type { ServerReport } from './report.ts';
import { usesJwtAccounts } from './support.ts';

interface Evidence {
  readonly leader: ServerReport;
  readonly reports: readonly ServerReport[];
  readonly groups: readonly ReplicaGroup[];
  /** By the account users, requested after the reports were read. */
  readonly listings: readonly Listing[];
}

/**
 * Finds the streams that no reporter holds. Only a client of an account can list them, so every account must be listed
 * or have no stream. Never throws.
 */
export async function findHidden(evidence: Evidence): Promise<HiddenGroups> {
  const { leader, reports, groups } = evidence;
  if (reports.some(({ server }) => usesJwtAccounts(server)))
    return { kind: 'unknown', cause: 'NATS uses JWT accounts, of which no server has a complete list' };
  try {
    const unlisted = await unlistedAccounts(evidence);
    // A server that requires authentication logs an error for each anonymous attempt.
    const anonymous = unlisted.length > 0 ? await listStreams(leader.node, undefined) : undefined;
    const listings = [...evidence.listings, ...(anonymous ? [anonymous] : [])];
    const account = unlisted.find((each) => !isListed(each, listings));
    if (account !== undefined) return cannotList(account, evidence, anonymous);
    const shown = new Set(groups.map(({ name }) => name));
    const listed = listings.flatMap((each) =>
      each.kind === 'listed' ? each.streams.map((stream) => groupName(each.account, stream)) : [],
    );
    return { kind: 'known', names: [...new Set(listed).difference(shown)].toSorted() };
  } catch (error) {
    return { kind: 'unknown', cause: `the leader did not report its accounts: ${describeFailure(error)}` };
  }
}

const accountsSchema = z.object({ system_account: z.string().optional(), accounts: longList(maxListed, z.string()) });

/**
 * The accounts that have streams and no listing. `/jsz` omits an account for which JetStream was disabled, although its
 * streams stay assigned. While a configuration is being reloaded, servers may know different accounts.
 */
async function unlistedAccounts({ leader, reports, listings }: Evidence): Promise<readonly string[]> {
  const { system_account, accounts } = await getJson(leader.node, '/accountz', accountsSchema);
  const details = reports.flatMap(({ holdings }) => holdings.account_details);
  const inUse = new Set(details.filter(({ stream_detail }) => stream_detail.length > 0).map(({ id }) => id));
  const unlisted: string[] = [];
  for (const account of [...new Set([...accounts, ...details.map(({ id }) => id)])].toSorted()) {
    if (account === system_account || isListed(account, listings)) continue;
    if (inUse.has(account) || !(await hasNoStream(leader.node, account))) unlisted.push(account);
  }
  return unlisted;
}

/** The health check looks the account up among the assignments of the whole cluster. */
async function hasNoStream(leader: AdminNode, account: string): Promise<boolean> {
  const response = await get(leader, `/healthz?account=${encodeURIComponent(account)}`);
  if (response.status === 200) return false;
  if (response.status === 404 && /"JetStream account .{1,1024} not found"/.test(bodyText(response))) return true;
  throw new StatusError(response);
}

function isListed(account: string, listings: readonly Listing[]): boolean {
  return listings.some((each) => each.kind === 'listed' && each.account === account);
}

/** `isUnauthorized` marks a cause that only a change of the Secrets or of the configuration resolves. */
function cannotList(account: string, { leader, listings }: Evidence, anonymous: Listing | undefined): UnknownPlacement {
  const because = (cause: string, isUnauthorized: boolean, fact?: DriverFact): UnknownPlacement => ({
    kind: 'unknown',
    cause: `the streams of account ${displayName(account)} cannot be listed: ${cause}`,
    isUnauthorized,
    ...(fact && { fact }),
  });
  if (!leader.holdings.account_details.some(({ id }) => id === account))
    return because('JetStream is disabled for it', true);
  const failure = failureOf(account, listings, anonymous);
  if (failure?.isRefused === false) return because(failure.message, false, failure.fact);
  const problem = leader.node.messaging?.accountUsersProblem;
  if (problem !== undefined) return because(problem.replace(/\.$/, ''), true, { kind: 'AccountUsersUnusable' });
  if (failure) return because(failure.message, true, failure.fact ?? { kind: 'AccountUserRefused' });
  return because('it has no user', true, { kind: 'AccountUserMissing' });
}

/** A user whose login failed may belong to any account. One that was not refused may succeed next time. */
function failureOf(account: string, listings: readonly Listing[], anonymous: Listing | undefined) {
  const own = listings.filter((each) => each.kind === 'failed').filter((each) => (each.account ?? account) === account);
  // Anonymous clients are in $G, unless the server assigns them a user.
  const isAnonymous = anonymous?.kind === 'failed' && (anonymous.account ?? '$G') === account;
  const failures = isAnonymous ? [...own, anonymous] : own;
  return (
    failures.find(({ isRefused }) => !isRefused) ?? failures.find((each) => each.account === account) ?? failures[0]
  );
}
