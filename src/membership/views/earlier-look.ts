import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { CountedView } from './leadership.ts';

/**
 * Whether the status tells that this leader showed these members in this term before: a read of its configuration that
 * ended before this round began.
 */
export function wasShown(status: RaftClusterStatus, { podUid, view }: CountedView): boolean {
  const { term, leaderPodUid, members = [] } = status;
  const { configuration } = view;
  return (
    view.term > 0n &&
    leaderPodUid === podUid &&
    term === String(view.term) &&
    members.length === configuration.length &&
    configuration.every(({ id, suffrage }) => members.some((row) => row.id === id && row.suffrage === suffrage))
  );
}
