/** Pods that refuse the store's credentials because they are not meant to be part of it, such as Arc's compactor. */
import type { Finding } from '../../api/advice/finding.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { StoreType } from '../../api/stores.ts';
import { someOf } from '../../api/text.ts';
import { Container } from '../../controller/observe/container.ts';
import { profiles } from '../discover/stores.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { found } from './findings.ts';

/**
 * Any other pod that cannot be queried may be a member, or lead a second cluster. So each member that the leader lists must
 * belong to another StatefulSet, and the pod's own spec must keep it from clustering.
 */
export function outsidersOf(status: RaftClusterStatus, { pods }: Snapshot, store: StoreType): ReadonlySet<string> {
  const { leader, members = [], absentees = [] } = status;
  const { staysOutside } = profiles[store];
  if (!staysOutside || leader === undefined) return new Set();
  const isOutside = (name: string) => {
    const { ownerName, spec } = pods.get(name) ?? {};
    const hasNoMember = members.every(({ statefulSet }) => statefulSet !== undefined && statefulSet !== ownerName);
    return hasNoMember && Container.allIn(spec).some((container) => staysOutside(container));
  };
  return new Set(absentees.flatMap(({ pod, why }) => (why === 'Unauthorized' && isOutside(pod) ? pod : [])));
}

export function outsiderRemarks(outsiders: ReadonlySet<string>): readonly Finding[] {
  const pods = [...outsiders];
  const verb = pods.length === 1 ? 'refuses the credentials, but is' : 'refuse the credentials, but are';
  const message = `Not queried: ${someOf(pods)} ${verb} not configured to join the cluster.`;
  return pods.length > 0 ? [found('Remark', 'PodStaysOutside', message, ...pods)] : [];
}
