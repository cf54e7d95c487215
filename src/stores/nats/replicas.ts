import type { CopyComparison } from '../../membership/model/copies.ts';
import type { ReplicaGroup, ReplicaPlacement } from '../../membership/model/evidence.ts';
import type { AdminNode, Sleep } from '../common/driver.ts';
import { isOverLimit } from '../common/errors.ts';
import { describeFailure } from './client.ts';
import { compareStreams } from './copies.ts';
import { groupsOf } from './groups.ts';
import { withHiddenConsumers } from './hidden-consumers.ts';
import { findHidden } from './hidden.ts';
import { listStreams } from './listing.ts';
import type { Listing } from './listing.ts';
import { readReport } from './report.ts';
import type { ServerReport } from './report.ts';
import { capacitiesOf } from './room.ts';

/**
 * Reads what each server holds, and then lists the streams of each account. In that order, a stream that is created in
 * between is not missed, and one that is deleted still counts as held. Never throws.
 */
export async function readReplicas(
  nodes: readonly AdminNode[],
  withConsumers = false,
  sleep: Sleep = async () => {},
  listsHiddenConsumers = false,
): Promise<ReplicaPlacement> {
  const read = (node: AdminNode) => readReport(node, withConsumers);
  const reading = nodes.map(read);
  const settling = Promise.allSettled(reading);
  // The logins overlap the wait for a frozen pod. Any server forwards a listing to the leader.
  const listing = Promise.any(reading).then(
    ({ node }) => listAccounts(node, settling),
    () => [],
  );
  const [results, listings] = await Promise.all([settling, listing]);
  // Unlike a pod that is down, this one would never be among the reporters, and nothing else would say why.
  const oversized = results.find((result) => result.status === 'rejected' && isOverLimit(result.reason));
  if (oversized?.status === 'rejected')
    return {
      kind: 'unknown',
      cause: `a server's list of streams cannot be read (${describeFailure(oversized.reason)})`,
    };
  const all = reportsIn(results);
  const leader = leaderAmong(all);
  if (!leader) return { kind: 'unknown', cause: withoutLeader(results) };
  const reports = all.filter((report) => follows(report, leader));
  const reported = groupsOf(reports);
  if ('kind' in reported) return reported;
  const readAgain = async () => {
    const again = reportsIn(await Promise.allSettled(reports.map(({ node }) => read(node))));
    return again.filter((report) => follows(report, leader));
  };
  const [hidden, compared, groups] = await Promise.all([
    findHidden({ leader, reports, groups: reported, listings }),
    compareStreams(reports, sleep),
    listsHiddenConsumers ? withHiddenConsumers(reported, leader.node, reports, readAgain) : reported,
  ]);
  const capacities = new Map(reports.map((report) => [report.meta.id, capacitiesOf(report)]));
  const placement = {
    kind: 'known',
    reporters: [...capacities.keys()],
    capacities,
    groups,
    hidden,
    ...compared,
    ...(!withConsumers && { omitsConsumers: true }),
  } as const;
  if (hidden.kind === 'unknown' || hidden.names.length === 0 || reports.length === leader.members.length)
    return placement;
  const created = findCreated(hidden.names, await readAgain());
  const names = [...new Set(hidden.names).difference(new Set(created.map(({ name }) => name)))];
  return { ...placement, groups: [...groups, ...created], hidden: { kind: 'known', names } };
}

/** Needs no login and no leader. A comparison that leaves a pod out could miss the short copy, so it is unknown. */
export async function compareCopies(nodes: readonly AdminNode[], sleep: Sleep): Promise<CopyComparison> {
  const results = await Promise.allSettled(nodes.map((node) => readReport(node, false)));
  const failure = results.find((result) => result.status === 'rejected');
  if (failure) return { kind: 'unknown', cause: describeFailure(failure.reason) };
  const reports = reportsIn(results);
  return {
    kind: 'known',
    reporters: reports.map(({ meta }) => meta.id),
    ...(await compareStreams(reports, sleep)),
  };
}

/** From a second read of the reporters, because a stream that was created after their first report only seems hidden. */
function findCreated(names: readonly string[], again: readonly ServerReport[]): readonly ReplicaGroup[] {
  const groups = groupsOf(again);
  const hidden = new Set(names);
  return 'kind' in groups ? [] : groups.filter(({ name }) => hidden.has(name));
}

function reportsIn(results: readonly PromiseSettledResult<ServerReport>[]): readonly ServerReport[] {
  return results.filter((result) => result.status === 'fulfilled').map(({ value }) => value);
}

async function listAccounts(node: AdminNode, ready: Promise<unknown>): Promise<readonly Listing[]> {
  return Promise.all((node.messaging?.accountUsers ?? []).map((user) => listStreams(node, user, ready)));
}

function leaderAmong(reports: readonly ServerReport[]): ServerReport | undefined {
  const claims = reports.filter(({ meta }) => meta.state === 'LEADER');
  return claims.length === 1 ? claims[0] : undefined;
}

/** A server outside the configuration applies no entries, so it may be healthy and still show old assignments. */
function follows({ meta, members }: ServerReport, leader: ServerReport): boolean {
  const isMember = leader.members.includes(meta.id) && members.includes(meta.id);
  return isMember && meta.leader === leader.meta.id && meta.term === leader.meta.term;
}

/** Any of the pods that failed may have been the leader. */
function withoutLeader(results: readonly PromiseSettledResult<ServerReport>[]): string {
  const failures = results.filter((result) => result.status === 'rejected');
  const causes = new Set(failures.map(({ reason }) => describeFailure(reason)));
  const detail = causes.size === 0 ? '' : ` (${[...causes].slice(0, 2).join('; ')})`;
  return `no single leader of the meta group reported its streams${detail}`;
}
