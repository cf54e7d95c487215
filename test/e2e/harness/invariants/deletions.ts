import type { RaftClusterStatus } from '../../../../src/api/raftcluster.ts';
import type { LoggedRequest } from '../../../testbed/request-log.ts';
import type { PodPresence } from './pod-presence.ts';

/** A removal request as the store logged it. Times are milliseconds since the epoch. */
export interface Deletion {
  readonly member: string;
  /** The node that received the request. */
  readonly on: string;
  readonly onLeader: boolean;
  readonly receivedAt: number;
  /** When the store responded or the client disconnected. Undefined while in flight. */
  readonly endedAt: number | undefined;
  readonly status: number | undefined;
  readonly fault: string | undefined;
}

export type ExpectedDeletion = Pick<Deletion, 'member'> & Partial<Deletion>;

/** The removal delay, less the time by which the test's watch may lag behind the operator's. Milliseconds. */
export const shortestDelays = {
  /** The default for all scenarios. */
  usual: 9_500,
  /** For scenarios in which only the operator scales down. */
  planned: 4_500,
} as const;

const path = /^\/api\/v1\/cluster\/nodes\/(.*)$/i;

/**
 * Every removal request in the store's log, in arrival order: DELETEs for Arc and rqlite, and requests that name a
 * member for etcd and OpenBao.
 */
export function deletionsIn(log: readonly LoggedRequest[]): readonly Deletion[] {
  const lines = log.filter(({ method, member }) => method === 'DELETE' || member !== undefined);
  return lines.flatMap((line, index) => {
    if (line.phase !== 'received') return [];
    const end = lines
      .slice(index + 1)
      .find(({ podUid, remote, phase }) => podUid === line.podUid && remote === line.remote && phase !== 'received');
    return {
      member: line.member ?? path.exec(line.path)?.[1] ?? line.path,
      on: line.node,
      onLeader: line.isLeader,
      receivedAt: line.at,
      endedAt: end?.at,
      // OpenBao reports success with 204.
      status: end?.status === 204 ? 200 : end?.status,
      fault: end?.fault,
    };
  });
}

type Removals = NonNullable<RaftClusterStatus['removals']>;

interface RemovalContext {
  readonly namespace: string;
  readonly presence: PodPresence;
  readonly removals: Removals;
  readonly shortestDelay: number;
  /** The DELETEs that arrived after the scenario moved leadership on purpose. */
  readonly toFollowers: readonly Deletion[];
}

/** Checks the invariants that apply to removals in every scenario, and returns the violations. */
export function violationsIn(
  deletions: readonly Deletion[],
  { namespace, presence, removals, shortestDelay, toFollowers }: RemovalContext,
): readonly string[] {
  return deletions.flatMap((deletion, index) => {
    const { member, on, onLeader, receivedAt } = deletion;
    const what = `DELETE ${member} on ${on} at ${new Date(receivedAt).toISOString()}`;
    let goneFor = receivedAt - (presence.goneAt(namespace, member, receivedAt) ?? -Infinity);
    if (goneFor < shortestDelay) goneFor = receivedAt - presence.endedAt(namespace, member, receivedAt);
    // The pod may exist: a planned removal precedes its deletion, and after a lost disk it was recreated.
    const hasPod = removals.some((removal) => removal.member === member && (removal.planned || removal.lostDisk));
    const isMeantForFollower = toFollowers.some((other) => other.receivedAt === receivedAt);
    const openBefore = deletions.slice(0, index).filter((other) => inFlightUntil(other, removals) > receivedAt);
    return [
      ...(member === on ? [`${what}: sent to the member that it removes`] : []),
      ...(onLeader || isMeantForFollower ? [] : [`${what}: not the leader`]),
      ...(!hasPod && presence.existed(namespace, member, receivedAt) ? [`${what}: its pod exists`] : []),
      ...(hasPod || goneFor >= shortestDelay ? [] : [`${what}: its pod was gone for only ${goneFor} ms`]),
      ...openBefore.map((other) => `${what}: while the DELETE of ${other.member} was still in flight`),
    ];
  });
}

/** A removal with a verified result is finished, even if its request is still open. */
function inFlightUntil({ member, receivedAt, endedAt = Infinity }: Deletion, removals: Removals): number {
  const ends = removals.filter((removal) => removal.member === member).map(({ finishedAt }) => Date.parse(finishedAt));
  return Math.min(endedAt, ...ends.filter((end) => end >= receivedAt));
}
