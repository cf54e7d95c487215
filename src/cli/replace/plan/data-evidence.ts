/** The claim that the other members have the data. A verified quorum shows that only for the cluster that it belongs to. */
import { sentences } from '../../../api/advice/text.ts';
import { counted, someOf } from '../../../api/text.ts';
import { omittedPods, possiblyRemoved, removalEvidence, votingPods } from '../read/removed-pods.ts';
import type { PastRemovalEvidence } from '../read/removed-pods.ts';
import type { PodToReplace } from '../read/subject.ts';
import { requestStep } from '../request.ts';
import type { Objection } from './procedure.ts';
import { unlessStated } from './procedure.ts';

export type DataEvidence =
  /** The quorum lists the pod's member, or did until this replacement removed it. */
  | { readonly kind: 'member' }
  /** It does not, but most pods are its members. */
  | { readonly kind: 'majority' }
  | (PastRemovalEvidence & { readonly omitted: readonly string[] });

/** For a subject that has passed `replacementChecks`. */
export function dataEvidence(subject: PodToReplace): DataEvidence | Objection {
  const { cluster, pod, members, record, raftCluster, request } = subject;
  const wasMember = record?.podUid === pod.uid && (record.member !== undefined || record.wasLive);
  const omitted = omittedPods(cluster).filter((name) => name !== pod.name || !wasMember);
  // Only the other live voters count, so that the removals of this request do not change the result.
  const isMajority = 2 * otherVoters(subject) > votingPods(cluster).length && possiblyRemoved(cluster).length === 0;
  if (omitted.length === 0 || isMajority)
    return { kind: wasMember || members.some(({ neverRan }) => neverRan !== true) ? 'member' : 'majority' };
  const othersHaveData = request.othersHaveData === true || subject.assumed.includes('--others-have-data');
  const evidence = removalEvidence(omitted, cluster, raftCluster, { ...request, othersHaveData });
  if (evidence) return { ...evidence, omitted };
  const wording = { condition: 'Only if your latest writes are there', lead: 'run' };
  return unlessStated(
    '--others-have-data',
    `The cluster of ${cluster.context.state.leader?.pod} omits ${someOf(omitted)}, and the cause is unknown. ` +
      'If it started on an empty volume, the omitted pods hold the only copies of your data. ' +
      'Keep every volume, and read your data from that cluster.',
    sentences(requestStep(pod.namespace, { ...request, othersHaveData: true }, wording)),
  );
}

export function describeData(evidence: DataEvidence, subject: PodToReplace, isLossy: boolean): string {
  const others = otherVoters(subject);
  const live = `${counted(others, 'other voter')} ${others === 1 ? 'is' : 'are'} live (quorum: ${subject.cluster.context.raft.quorum})`;
  if (evidence.kind === 'member') return isLossy ? `${live}.` : `${live}, with all committed data.`;
  if (evidence.kind === 'majority')
    return `${live}. Pod ${subject.pod.name} is not a member, so what its volume holds is unknown. If it ever ran as a cluster of its own, back up its volume first.`;
  const omitted = someOf(evidence.omitted);
  return evidence.kind === 'recorded'
    ? `${live}. RaftCluster ${evidence.raftCluster} records that the operator removed ${omitted}.`
    : `${live}. Not verified: you state with --others-have-data that the cluster has your data without ${omitted}.`;
}

function otherVoters({ cluster, members }: PodToReplace): number {
  return cluster.context.raft.liveVoters.filter((id) => members.every((member) => member.id !== id)).length;
}
