/** The next step of a replacement follows from fresh reads and its record alone, so any run can continue any other. */
import { isDeepStrictEqual } from 'node:util';

import type * as k8s from '../../../kube/models.ts';
import type { Message } from '../../../api/advice/message.ts';
import { successorsOf } from '../../../membership/assess/successors.ts';
import type { Member } from '../../../membership/model/evidence.ts';
import { nonMemberPods } from '../../../membership/plan/disruption/restart/request.ts';
import type { ReplacementPlan } from '../plan/plan.ts';
import type { ReplacementRecord } from '../record.ts';
import type { PodToReplace } from '../read/subject.ts';
import type { DataPvc, KeptVolume } from '../read/volumes.ts';

/** One write to Kubernetes or to the store. */
export type ReplacementWrite =
  | { readonly kind: 'Record'; readonly record: Omit<ReplacementRecord, 'updatedAt'> }
  | { readonly kind: 'RetainVolume'; readonly volume: KeptVolume }
  | { readonly kind: 'ReclaimVolume'; readonly volume: k8s.PersistentVolume }
  | { readonly kind: 'TransferLeadership'; readonly to: Pick<Member, 'id' | 'name'> }
  | { readonly kind: 'HoldPod' | 'StopPod' | 'ReleasePod' | 'ForceDeletePod'; readonly pod: PodToReplace['object'] }
  | { readonly kind: 'RemoveMember' | 'DisarmAlarm' | 'PromoteLearner'; readonly member: string }
  | { readonly kind: 'AddLearner'; readonly peerUrl: string }
  | { readonly kind: 'DeletePvc'; readonly pvc: DataPvc };

export interface ReplacementWait {
  readonly kind: 'Wait';
  readonly message: Message;
}

/** The steps while the old pod exists. Everything before the removal can be undone by releasing the pod. */
export function nextWrite(subject: PodToReplace, plan: ReplacementPlan): ReplacementWrite | ReplacementWait {
  return retire(subject, plan) ?? renew(subject, plan);
}

/**
 * Stops the pod first, and keeps it stopped. The other voters then show that they can do without it, before anything is
 * removed or deleted. Undefined once the old member is out of the way.
 */
export function retire(subject: PodToReplace, plan: ReplacementPlan): ReplacementWrite | ReplacementWait | undefined {
  const { pod, object, volumes, isHeld, isLive } = subject;
  const record = recordFor(subject, plan);
  const { updatedAt: _, ...stored } = subject.record ?? { updatedAt: 0 };
  if (!isDeepStrictEqual(stored, record)) return { kind: 'Record', record };
  const volume = volumes.data.flatMap((pvc) => pvc.volume ?? []).find(({ policy }) => policy !== 'Retain');
  if (volume) return { kind: 'RetainVolume', volume };
  if (!pod.terminating) return transfer(subject) ?? { kind: isHeld ? 'StopPod' : 'HoldPod', pod: object };
  if (!subject.hasStopped || isLive) return { kind: 'Wait', message: `Pod ${pod.name} has not stopped yet.` };
  const { removal, alarm } = plan.procedure;
  if (removal !== undefined) return { kind: 'RemoveMember', member: removal };
  return alarm === undefined ? undefined : { kind: 'DisarmAlarm', member: alarm };
}

/** A PVC stays until its pod is gone, and Kubernetes starts no pod on one that is being deleted. */
function renew(
  { object, volumes, isHeld }: PodToReplace,
  { procedure: { learner } }: ReplacementPlan,
): ReplacementWrite {
  if (learner !== undefined) return { kind: 'AddLearner', peerUrl: learner };
  const pvc = volumes.data.find(({ isDeleting }) => !isDeleting);
  if (pvc) return { kind: 'DeletePvc', pvc };
  return { kind: isHeld ? 'ReleasePod' : 'ForceDeletePod', pod: object };
}

function transfer({ pod, cluster }: PodToReplace): ReplacementWrite | undefined {
  const { state, traits, raft } = cluster.context;
  if (state.leader?.pod !== pod.name || traits.transfersLeadership !== true) return undefined;
  const [successor] = successorsOf(state.leader.view.memberId, cluster);
  const to = raft.configuration.find(({ id }) => id === successor?.id);
  return to && { kind: 'TransferLeadership', to };
}

/** Facts that stopping the pod or removing its member would hide are carried over. */
function recordFor(subject: PodToReplace, plan: ReplacementPlan): Omit<ReplacementRecord, 'updatedAt'> {
  const { pod, members, volumes, record } = subject;
  const member = plan.procedure.removal ?? record?.member;
  const peerUrl = members[0]?.peerUrl ?? record?.peerUrl ?? plan.procedure.learner;
  const kept = volumes.data.flatMap(({ volume }) => volume ?? []);
  const { removal, learner } = plan.procedure;
  const isChangeNext = subject.hasStopped && !subject.isLive && (removal ?? learner) !== undefined;
  return {
    pod: pod.name,
    podUid: pod.uid,
    pvcUids: pod.terminating && record?.podUid === pod.uid ? record.pvcUids : volumes.data.map(({ uid }) => uid),
    volumes: [...new Set([...(record?.volumes ?? []), ...kept.map(({ name }) => name)])],
    volumeUids: { ...record?.volumeUids, ...Object.fromEntries(kept.map(({ name, uid }) => [name, uid])) },
    changesMembers: isChangeNext || record?.changesMembers === true || member !== removal,
    hasHook: subject.hooks.length > 0 || record?.hasHook === true,
    requested: [...new Set([...(record?.requested ?? []), ...subject.request.pods])],
    ...(member !== undefined && { member }),
    ...(peerUrl !== undefined && { peerUrl }),
    ...(plan.data.kind === 'vouched' && { othersHaveData: true }),
    role: record?.role ?? roleOf(subject),
    wasLive: pod.terminating ? subject.wasStopped : subject.isLive,
    losses: plan.losses,
    plan: record?.podUid === pod.uid ? record.plan : plan.id,
  };
}

function roleOf({ pod, members, cluster }: PodToReplace): ReplacementRecord['role'] {
  if (cluster.context.traits.joining) return 'voter';
  if (nonMemberPods(cluster).includes(pod.name)) return 'nonMember';
  return members.some(({ suffrage }) => suffrage !== 'Voter') ? 'nonVoter' : 'voter';
}
