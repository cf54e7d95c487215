import { reasons } from '../../../../src/api/reasons.ts';
import type { RaftCluster, RaftClusterEvent } from '../raft-cluster.ts';

const known = new Set<string>(reasons);

/** The reasons in statuses and events that the API does not list. */
export function unknownReasons(
  raftClusters: readonly RaftCluster[],
  events: readonly RaftClusterEvent[],
): readonly string[] {
  const statuses = raftClusters.flatMap(({ history }) => history.map(({ object }) => object.status ?? {}));
  const shown = [...events, ...statuses.flatMap(({ members = [], conditions = [] }) => [...members, ...conditions])];
  return [...new Set(shown.map(({ reason }) => reason))].filter((reason) => !known.has(reason));
}
