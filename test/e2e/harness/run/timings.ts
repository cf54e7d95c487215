import type { LoggedRequest } from '../../../testbed/request-log.ts';
import type { Deletion } from '../invariants/deletions.ts';
import type { SceneOperator } from '../operator/operator-process.ts';
import type { PodPresence } from '../invariants/pod-presence.ts';
import type { RaftCluster } from '../raft-cluster.ts';

/** The latency of one removal. Milliseconds. */
export interface Timing {
  readonly member: string;
  /** From when the removal is allowed until the leader receives the request. */
  readonly toSend: number | undefined;
  /** From the request until the result is verified. */
  readonly toProof: number | undefined;
}

/** The removal delay of every scenario. Milliseconds. */
const delay = 10_000;
/** How long a request from an earlier RaftCluster or a replaced operator may still take effect. Milliseconds. */
const fenceMs = 18_000;

interface Evidence {
  readonly namespace: string;
  readonly presence: PodPresence;
  readonly requests: readonly LoggedRequest[];
  readonly operators: readonly SceneOperator[];
  /** How long after the first poll the store reports a stopped member as unhealthy. Milliseconds. */
  readonly silence: number;
  /** Omits removals that waited for anything other than the previous removal. */
  readonly onlyFollowers: boolean;
}

/**
 * Times each member's first removal from what is observable outside the operator: when its pod disappeared, when the
 * leader was next polled, when the previous removal was verified, and when the operator's caches synced.
 */
export function timingsOf(
  deletions: readonly Deletion[],
  raftCluster: RaftCluster,
  evidence: Evidence,
): readonly Timing[] {
  const first = deletions.filter(
    ({ member }, index) => deletions.findIndex((other) => other.member === member) === index,
  );
  return first.map((deletion) => {
    const from = allowedAt(deletion, raftCluster, evidence);
    const proof = raftCluster.status.removals?.find(
      ({ member, startedAt, result }) =>
        result === 'Removed' && member === deletion.member && Date.parse(startedAt) <= deletion.receivedAt,
    );
    return {
      member: deletion.member,
      toSend: from === undefined ? undefined : deletion.receivedAt - from,
      toProof: proof && Date.parse(proof.finishedAt) - deletion.receivedAt,
    };
  });
}

function allowedAt(
  { member, on, receivedAt }: Deletion,
  raftCluster: RaftCluster,
  { namespace, presence, requests, operators, silence, onlyFollowers }: Evidence,
): number | undefined {
  const goneAt = presence.goneAt(namespace, member, receivedAt);
  const [created] = raftCluster.history;
  const { removals = [] } = raftCluster.status;
  const ended = removals.filter(({ finishedAt }) => Date.parse(finishedAt) <= receivedAt);
  // After a failed removal, a member waits for a backoff that the test cannot observe.
  if (goneAt === undefined || !created || ended.some((removal) => removal.member === member)) return undefined;
  const complete = operators
    .flatMap((operator) => operator.loggedAt('Caches are complete') ?? [])
    .filter((at) => at < receivedAt);
  const foundRecord = complete.filter(
    (at) => raftCluster.history.findLast((seen) => seen.at <= at)?.object.status?.removal,
  );
  const noticedAt = Math.max(goneAt, ...complete);
  const baseline = requests.find(
    ({ node, isLeader, path, at }) => node === on && isLeader && path === '/api/v1/cluster' && at >= noticedAt,
  );
  const alone = Math.max(
    noticedAt + delay,
    (baseline?.at ?? noticedAt) + silence,
    created.at + fenceMs,
    ...foundRecord.map((at) => at + fenceMs),
  );
  const before = Math.max(...ended.map(({ finishedAt }) => Date.parse(finishedAt)));
  return onlyFollowers && before < alone ? undefined : Math.max(alone, before);
}
