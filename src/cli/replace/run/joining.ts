/** The second half of a replacement: the empty pod becomes a member. */
import type { Message } from '../../../api/advice/message.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import type * as k8s from '../../../kube/models.ts';
import { explain } from '../../../membership/diagnose/advice/explain.ts';
import { podOfMember } from '../../../membership/model/identity.ts';
import type { SetFacts } from '../../../membership/model/observation.ts';
import { asRollout, planRestart } from '../../../membership/plan/disruption/restart/restart.ts';
import type { Inspection } from '../../inspect/inspect.ts';
import { startFindings } from '../../diagnosis/vault-setup.ts';
import { stateOfAwaited } from '../../operation/awaited-pod.ts';
import type { Poll } from '../../operation/store.ts';
import { blockingVoter, managesLearner } from '../plan/etcd.ts';
import type { ReplacementRecord } from '../record.ts';
import type { Request } from '../request.ts';
import { requestStep } from '../request.ts';
import type { ReplacementWrite, ReplacementWait } from './steps.ts';

export interface Joining {
  readonly poll: Poll;
  readonly inspection: Inspection;
  readonly set: SetFacts;
  readonly record: ReplacementRecord;
  readonly request: Request;
  /** The omitted pods for which there is `RemovalEvidence`. */
  readonly removed: readonly string[];
  /** The backups that may keep the new PVCs from getting a volume. */
  readonly blocking: readonly k8s.PersistentVolume[];
  /** The pod has had the time that a healthy one takes. */
  readonly isOverdue: boolean;
}

/** Only the user can make the pod a member, unless the cause passes by itself. */
export interface NeedsUser {
  readonly kind: 'NeedsUser';
  readonly message: Message;
}

/** Undefined once the pod is a live member that has caught up. */
export function nextJoiningStep(joining: Joining): ReplacementWrite | ReplacementWait | NeedsUser | undefined {
  const { poll, set, record, request, removed, isOverdue } = joining;
  const { cluster } = poll;
  const { pod, role } = record;
  const restart = {
    ...poll,
    scope: [pod],
    selected: new Set([record.podUid]),
    nonVoters: role === 'nonVoter' ? [pod] : [],
    nonMembers: role === 'nonMember' ? [pod] : [],
    removed,
    failingSince: undefined,
    now: cluster.context.now,
  };
  const { next } = planRestart(cluster, restart);
  if (next.kind === 'done') return undefined;
  const { raft, settings, traits } = cluster.context;
  const member = raft.configuration.find(({ name }) => podOfMember(name, settings) === pod);
  const hasQuorum = asRollout(cluster, restart).desiredBudget !== undefined;
  const [backup] = hasQuorum ? joining.blocking : [];
  // We never erase a volume that we have kept for a loss.
  if (backup && request.noBackup === true && record.losses.length === 0)
    return { kind: 'ReclaimVolume', volume: backup };
  // etcd would also promote a learner that has just died, which can cost the quorum.
  const isLiveLearner = member !== undefined && member.suffrage !== 'Voter' && raft.live.has(member.id);
  if (hasQuorum && isLiveLearner && managesLearner(set, poll.operator))
    return { kind: 'PromoteLearner', member: member.id };
  const blocker = hasQuorum && traits.joining && !member ? blockingVoter(cluster, request) : undefined;
  const task = blocker ?? (hasQuorum ? unsealing(joining) : undefined);
  if (task !== undefined) return { kind: 'NeedsUser', message: task };
  // The old pod can vanish before its learner is added, as when its node is deleted.
  if (hasQuorum && !member && record.peerUrl !== undefined && managesLearner(set, poll.operator))
    return { kind: 'AddLearner', peerUrl: record.peerUrl };
  const state = 'message' in next ? explain(next.message, cluster) : undefined;
  // No revert is advised, because the new template may be what keeps an empty pod from starting a second cluster.
  const awaited = stateOfAwaited(pod, poll, isOverdue);
  return {
    kind: 'Wait',
    message: sentences(state, awaited, awaited !== undefined && backup && wayToRoom(backup, joining)),
  };
}

function wayToRoom({ metadata: { name } }: k8s.PersistentVolume, { poll, record, request }: Joining): Message {
  const condition = `If the storage has no room for the new volume beside the backup ${name}`;
  if (record.losses.length > 0) return `${condition}, add room. That backup may have the only copy of some data.`;
  const lead = 'add room, or stop this command and erase the backup with';
  return sentences(requestStep(poll.snapshot.namespace, { ...request, noBackup: true }, { condition, lead }));
}

function unsealing({ inspection, record: { pod } }: Joining): Message | undefined {
  const finding = startFindings(inspection).find(({ subjects }) => subjects.includes(pod));
  return finding && text`Pod ${pod} has an empty volume, and is not unsealed. ${sentences(...finding.steps)}`;
}
