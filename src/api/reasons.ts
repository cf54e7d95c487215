import { accessReasons } from './access-reasons.ts';
import type { Definition } from './definition.ts';
import { disruptionReasons } from './disruption-reasons.ts';

/** The reasons of verdicts, conditions and events. `docs/reference/reasons.md` is generated from this closed list. */
const texts = {
  InRange: {
    meaning: 'The pod is desired by its StatefulSet, so its member is kept even if it is not live.',
    remedy: '',
  },
  Settling: {
    meaning:
      'The pod is gone, and the operator is waiting until the member has been silent for spec.removal.delay. On ' +
      'NATS, also: a pod has returned, and is waiting until the store accepts its removed member again.',
    remedy: '',
  },
  RemovingVoter: { meaning: 'The member is being removed, or is next to be removed.', remedy: '' },
  Removed: { meaning: 'Event: the member was removed, and the result was verified.', remedy: '' },
  NotRemoved: {
    meaning: 'Event: the removal did not take effect. The operator retries after a backoff.',
    remedy:
      'If this repeats, check the logs of the leader (status.leader): it responds but does not remove the member.',
  },
  CleaningUp: { meaning: 'Event: leftover records of a former member are being removed from the store.', remedy: '' },
  RemovalUnconfirmed: {
    meaning: 'A removal request was sent and its result cannot be verified yet, or it failed and will be retried.',
    remedy:
      'The message says what prevents verification. Restore unavailable voters first: the removal can still take ' +
      'effect when they return.',
  },
  Queued: { meaning: 'Another removal is in flight. Members are removed one at a time.', remedy: '' },
  ObserveOnly: {
    meaning: 'The operator does not remove the member, or move its data, because spec.removal.mode is Observe.',
    remedy:
      'Read the member’s message first: it says if the member may still hold data. Then set spec.removal.mode to ' +
      'Automatic. A removal by hand skips the data checks.',
  },
  BudgetSpent: {
    meaning: 'The limit of spec.removal.maxPerHour removals in the last hour has been reached.',
    remedy: 'Wait, or increase spec.removal.maxPerHour if this many removals are intended.',
  },
  SetNotObserved: {
    meaning: 'The StatefulSet controller has not yet observed the latest spec of the StatefulSet.',
    remedy: 'If this persists, check that kube-controller-manager is running and can reach the API server.',
  },
  PodPresent: {
    meaning: 'The pod was scaled away, or is being replaced, but still exists.',
    remedy:
      'If the pod is not deleted, check the StatefulSet controller. Delete a pod that the StatefulSet does not own manually.',
  },
  PodTerminating: {
    meaning: 'The pod is terminating, so its process may still be running.',
    remedy:
      'If its node is permanently lost, delete the Node object or force-delete the pod. If a replacement holds it, continue or abort that.',
  },
  Protected: {
    meaning:
      'The ordinal is protected, because a first pod that restarts with an empty volume could bootstrap a second ' +
      'cluster.',
    remedy: 'If the member is permanently gone, add its ID to spec.decommission.',
  },
  Unmanaged: {
    meaning:
      'The member does not belong to any StatefulSet in spec.members, so the operator cannot query it. If a quorum ' +
      'needs such members, the operator cannot verify it and removes nothing.',
    remedy: 'Add its StatefulSet to spec.members. If the member is permanently gone, add its ID to spec.decommission.',
  },
  IdentityAmbiguous: {
    meaning:
      'The member ID maps to more than one pod, its address and its ID refer to different pods, or neither names a pod.',
    remedy: 'Change the spec.members[].memberId templates so that every pod has a unique ID, or follow the message.',
  },
  IdentityMismatch: {
    meaning:
      'A pod reports an ID that does not match spec.members[].memberId, or no pod has confirmed the template yet.',
    remedy: 'Correct spec.members[].memberId. If all pods of the StatefulSet are gone, use spec.decommission.',
  },
  TargetConflict: {
    meaning:
      'An older RaftCluster in the namespace lists the same StatefulSet. The operator acts only on the older one.',
    remedy: 'Delete one of the two RaftClusters, or remove the StatefulSet from one of them.',
  },
  TargetMissing: {
    meaning: 'A StatefulSet in spec.members does not exist or is being deleted.',
    remedy:
      'Create the StatefulSet or correct spec.members[].statefulSet. Use spec.decommission for members that will ' +
      'not return.',
  },
  TargetReplaced: {
    meaning:
      'A StatefulSet was recreated under the same name. The operator accepts it once all its pods are live members.',
    remedy: 'Wait until every pod of the new StatefulSet has joined, or use spec.decommission.',
  },
  Hibernating: {
    meaning:
      'All StatefulSets of the cluster are scaled to 0. The operator treats this as hibernation, not as a scale-down.',
    remedy: 'Scale up to resume. No member is removed in the meantime.',
  },
  StillAlive: {
    meaning: 'The pod is gone, but the member still runs elsewhere, or did so for longer than spec.removal.delay.',
    remedy: 'Find out where it runs. To remove it, stop it, and add it to spec.decommission if the message says so.',
  },
  DecommissionSpent: {
    meaning: 'This spec.decommission entry was already applied, and the ID has rejoined since.',
    remedy: 'Remove the entry from spec.decommission. Add it again only if the member is permanently gone again.',
  },
  Absent: {
    meaning: 'This ID in spec.decommission is not a member.',
    remedy: 'Remove the entry from spec.decommission.',
  },
  TargetIsLeader: {
    meaning: 'The member is the leader, or the node that would receive the removal request.',
    remedy: '',
  },
  QuorumGuard: {
    meaning: 'Removing this member would leave too few live voters for quorum.',
    remedy: 'Restore the voters that are not live. The QuorumHealthy condition lists each with its cause.',
  },
  MinVoters: {
    meaning: 'The removal would leave fewer voters than spec.removal.minVoters.',
    remedy: 'Lower spec.removal.minVoters, or scale up.',
  },
  DataAtRisk: {
    meaning:
      'Removing the member could destroy data that is stored outside the Raft log. With the verdict Waiting, the operator is moving that data.',
    remedy:
      'Scale back up with the member’s PVC, move its replicas to other members, then scale down again. With NATS, scaling down with spec.replicas moves them for you. To accept the loss instead, add the member’s status.members[].departure to spec.removal.acceptDataLoss.',
  },
  DataMayExpire: {
    meaning: 'Event: a removed Arc writer may have had unpublished files, which Arc’s next reconciliation may delete.',
    remedy: 'Scale back up with the writer’s PVC now, so that it can publish them.',
  },
  NoLeader: {
    meaning: 'Enough voters respond to form a quorum, but they have no leader.',
    remedy:
      'Wait for an election. If none succeeds within a minute, check the logs of the responding voters and that ' +
      'they can reach each other on the Raft port.',
  },
  QuorumLost: {
    meaning:
      'Too few voters are live for quorum, so the store cannot elect a leader. With the status Unknown, the voters that do not respond are Ready, and may only be cut off.',
    remedy:
      'Follow the message, which names the pods to get running, or says whether enough voters still have their data. Do not start pods on empty volumes. Removing members cannot help: without quorum, no membership change commits.',
  },
  SplitBrain: {
    meaning: 'Several nodes claim to be the leader, or the nodes belong to different clusters or hold different data.',
    remedy:
      'Find out which cluster has your data before you stop any pod (docs/runbooks/split-brain.md). No member is ' +
      'removed in the meantime.',
  },
  ViewsDisagree: {
    meaning: 'The nodes do not yet agree on the leader, term or Raft configuration.',
    remedy:
      'This usually resolves within seconds. If it persists, check the logs of the nodes in the message and that ' +
      'they can reach the leader on the Raft port.',
  },
  ...accessReasons,
  NotClustered: {
    meaning: 'The pods respond, but are not part of a Raft cluster.',
    remedy:
      'Vault and OpenBao: use Raft storage, initialize the first pod, and join the others to it. Arc: check the ' +
      'clustering settings and the licence. NATS: enabling clustering on a server deletes its existing streams.',
  },
  StoreAlarm: {
    meaning:
      'The store rejects requests, for example because it has run out of space, found corrupt data or cannot load a stream.',
    remedy: 'Fix the cause that the message names. On etcd, then disarm the alarm (docs/runbooks/writes-refused.md).',
  },
  StoreAnswerInvalid: {
    meaning: 'The response of a node cannot be parsed.',
    remedy:
      'Check that spec.admin.port is the admin port of the store and that the store version is supported. No ' +
      'member is removed in the meantime.',
  },
  StoreUnsupported: {
    meaning: 'The operator does not support this version or configuration of the store.',
    remedy: 'Change what the message names, or upgrade the store (Arc: v26.05.1 or newer).',
  },
  LeaderUnmanaged: {
    meaning: 'The leader is outside the StatefulSets in spec.members, so the operator cannot query it.',
    remedy: 'Add its StatefulSet to spec.members, or transfer leadership to a member that has a pod there.',
  },
  InvalidSpec: {
    meaning: 'The spec is invalid, or a StatefulSet has too many replicas. The message names the field.',
    remedy: 'Correct the field.',
  },
  DeadVoterPending: {
    meaning: 'A dead member is still in the Raft configuration.',
    remedy:
      'If the RemovalBlocked condition is True, follow its message. Otherwise the operator removes the member when ' +
      'its wait ends, if spec.removal.mode is Automatic. A removal by hand skips the data checks.',
  },
  MemberMissing: {
    meaning:
      'A desired pod is not in the Raft configuration, although it should be a member by now, or it cannot be created or start. It can also be a learner that is not promoted, or an Arc node that its leader has lost.',
    remedy:
      'Check the logs of the pod in the message. Pods must join on their own, unless spec.scaling.addMembers lets ' +
      'the operator add them (etcd only).',
  },
  NoMargin: {
    meaning: 'At least one StatefulSet cannot be scaled down safely right now.',
    remedy:
      'Before scaling down, restore voters that are not live and wait for rollouts to finish. ' +
      'status.statefulSets[].minSafeReplicas gives the lowest safe replica count.',
  },
  MayHaveLostDisk: {
    meaning:
      'The pod is desired but is crash-looping. If it lost its volume, its member can never return, and the pod ' +
      'cannot start until that member is removed.',
    remedy:
      'Check the logs of the pod. docs/runbooks/lost-disk.md explains how to confirm volume loss and restore the voter.',
  },
  DisksUnseen: {
    meaning:
      'spec.removal.lostDisks is Remove, but the operator cannot detect volume loss for a pod. The message gives ' +
      'the cause.',
    remedy:
      'If permissions are missing, apply config/rbac-disks or set rbac.readVolumes in the chart. If the pod has no ' +
      'PersistentVolume, or also writes to another volume, unset the field: the member of such a pod is never ' +
      'removed for volume loss.',
  },
  VoterNotLive: {
    meaning:
      'A member whose pod is desired is not live, or on NATS stays behind in its streams. Quorum holds, and status.faultTolerance says how many more can fail.',
    remedy: 'Fix the pod in the message, which also gives the cause. Do not stop any other pod until it is back.',
  },
  Healthy: {
    meaning:
      'On Ready: every desired pod is a live member, every voter has a desired pod, and no work is unfinished. On QuorumHealthy: a quorum of live voters follows one leader.',
    remedy: '',
  },
  InSync: { meaning: 'No member is waiting to be removed, and every clustered pod is a member.', remedy: '' },
  ScaleDownPossible: { meaning: 'Every StatefulSet can be scaled down by one pod safely.', remedy: '' },
  NotBlocked: { meaning: 'No removal is blocked by a safety check.', remedy: '' },
  SizeReached: { meaning: 'The StatefulSet matches spec.replicas, and every pod is a live member.', remedy: '' },
  ScalingDown: {
    meaning: 'The operator is scaling the StatefulSet down to spec.replicas, one pod at a time.',
    remedy: '',
  },
  ScalingUp: {
    meaning:
      'A desired pod has yet to join. With spec.replicas, each pod must become a live member before the ' +
      'next is added. On QuorumHealthy: the store is new or was scaled to 0, and too few of its pods have started for quorum.',
    remedy: '',
  },
  ScalingWaits: {
    meaning:
      'The next step towards spec.replicas could break quorum right now. Scaling continues when the step is safe.',
    remedy: 'The message says what the step is waiting for.',
  },
  ScalingBlocked: {
    meaning: 'The next step towards spec.replicas is unsafe or not permitted, or has been waiting for ten minutes.',
    remedy:
      'Make the change that the message describes, or set spec.replicas to the current replicas of the StatefulSet.',
  },
  ScalingOverruled: {
    meaning:
      'Another client set the replicas of the StatefulSet to a value other than spec.replicas. The operator does ' +
      'not revert it.',
    remedy:
      'Remove spec.replicas from the RaftCluster, or configure the other tool as in ' +
      'docs/guides/scaling.md#other-writers-of-replicas. Deleting replicas from its manifest can reset them to 1.',
  },
  ScaleDownOneWay: {
    meaning:
      'Fewer pods were requested, and a pod cannot join again after its member is removed, or the pod template does not show that it can.',
    remedy:
      'Scale back up before the removal, or change the pod template before you next scale up (docs/guides/replace-member.md).',
  },
  SizeOwnedElsewhere: {
    meaning:
      'The tool in the message scaled the StatefulSet down ahead of the operator. If its next release does so ' +
      'again in one step, quorum will be lost.',
    remedy:
      'Install the scale-down guard and set spec.scaleDownGuard to Enforce to deny such a step. Alternatively, set ' +
      'the replica count in the tool to match spec.replicas and run the command in the message. The warning also ' +
      'clears when the tool next updates the StatefulSet without changing its replicas.',
  },
  ...disruptionReasons,
  CRDOutdated: {
    meaning: 'The installed CRD is older than the operator, so the API server drops newer spec and status fields.',
    remedy: 'Upgrade the CRD, then apply your RaftCluster manifests again to restore erased fields.',
  },
  Suspended: {
    meaning: 'spec.suspend is true, so the operator neither polls nor changes the store.',
    remedy: 'Run kubectl raft resume NAME, or set spec.suspend to false.',
  },
} as const satisfies Record<string, Definition>;

export type Reason = keyof typeof texts;

export const reasonTexts: Readonly<Record<Reason, Definition>> = texts;

export const reasons: readonly Reason[] = Object.keys(texts).filter((key): key is Reason => key in texts);
