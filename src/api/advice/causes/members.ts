import type { Definition } from '../../definition.ts';

/** Causes in the members and their pods, more specific than any reason. */
export const memberCauses = {
  Starting: {
    meaning: 'The store is starting, and has not elected its first leader.',
    remedy: 'Wait. If this lasts, describe the pod that the message names.',
  },
  PodNotRunning: {
    meaning: 'A desired pod does not run. The message has the reason that Kubernetes reports.',
    remedy: 'Describe the pod, and fix its scheduling, image, volume or configuration.',
  },
  OutOfMemory: {
    meaning: 'A container was killed because it ran out of memory.',
    remedy: 'Raise the memory limit of that container in the pod template. Keep the volume.',
  },
  InitContainerFails: {
    meaning: 'An init container fails, so the store cannot start.',
    remedy: 'Read the log of that container, and correct the cause. Keep the volume.',
  },
  SidecarFails: {
    meaning: 'A container beside the store fails, which can keep the pod from becoming Ready.',
    remedy: 'Read the log of that container, and correct the cause. Keep the volume.',
  },
  PodNotStarted: {
    meaning: 'A container takes unusually long to start or to finish its initialization.',
    remedy: 'Read the log of that container to see what it waits for.',
  },
  PodSilent: {
    meaning: 'A pod runs but does not respond. The process may hang, or the network may block it.',
    remedy: 'Check its log, its node and the network policies. If it hangs, restart it as the finding describes.',
  },
  PodsNotCreated: {
    meaning:
      'A desired pod does not exist. A quota or an admission rule may forbid it. With OrderedReady, the ' +
      'StatefulSet also waits for each pod to be Ready, which may need a quorum.',
    remedy:
      'Read the events of the StatefulSet. If its pods wait for a quorum, recreate it as Parallel ' +
      '(docs/runbooks/quorum-lost.md#if-no-pod-is-created).',
  },
  NotPromoted: {
    meaning: 'A member is live but does not vote, although others of its StatefulSet do.',
    remedy:
      'On etcd, promote it. On Vault and OpenBao, check the state of autopilot (docs/runbooks/member-missing.md).',
  },
  NotRegistered: {
    meaning: 'An Arc node is a live member, but the leader has lost it from its registry and refuses its changes.',
    remedy: 'Upgrade Arc to 26.09.2 or later (docs/stores/arc.md#restarts).',
  },
  VolumesLost: {
    meaning: 'So many PVCs were deleted or replaced that the voters with data are not a quorum.',
    remedy:
      'Do not scale up or restart a pod. Reattach the volumes, or else recover from a remaining voter or a backup ' +
      '(docs/runbooks/quorum-lost.md).',
  },
  MarkedRemoved: {
    meaning: 'The pod reports that its member was removed from the cluster.',
    remedy:
      'Check whether a new pod template changed its ID, or its storage was full. Otherwise replace the member ' +
      '(docs/guides/replace-member.md).',
  },
  LeftOverMember: {
    meaning: 'An etcd member is not live, and another member of the same name is. This follows a lost volume.',
    remedy: 'Check that the member does not run elsewhere, then remove it.',
  },
  ReplicaNotCurrent: {
    meaning: 'A NATS server is a live member, but stays behind in its streams.',
    remedy:
      'Read its log. After a failed write, make room on its volume and restart the pod (docs/runbooks/replicas-behind.md).',
  },
  MessagesMissing: {
    meaning: 'The copy of a stream on one server lacks messages that another server kept.',
    remedy: 'Do not restart the server with the fuller copy. Follow docs/runbooks/replicas-behind.md#copies-differ.',
  },
  DataNotCompared: {
    meaning: 'The data of the members could not be compared, so a difference would not be noticed.',
    remedy: 'The message says what prevents the comparison. If this lasts, fix that.',
  },
  TooFewPods: {
    meaning: 'The store is configured as a cluster, but has too few pods to elect a leader.',
    remedy: 'Scale the StatefulSet up, or disable clustering.',
  },
  PodBlocksRollout: {
    meaning: 'A pod fails on an old template. With OrderedReady, Kubernetes does not update it until it is Ready.',
    remedy:
      'If the current template is the fix, restart that pod (docs/guides/restart.md#a-pod-that-blocks-a-rollout).',
  },
  ReplacementUnfinished: {
    meaning: 'A run of kubectl raft replace has started and has not finished.',
    remedy: 'If it no longer runs, continue it or abort it (docs/guides/replace-member.md).',
  },
} as const satisfies Record<string, Definition>;

/** Why a pod is not a member: the values of `status.absentees[].why` that are not reasons. */
export const absenteeCauses = {
  Unreachable: {
    meaning: 'The pod is not a member, and does not respond.',
    remedy: 'Check that it runs, its log, and the error in the message.',
  },
  Unauthorized: {
    meaning: 'The pod is not a member, and rejects the credentials.',
    remedy: 'Check that it has the same credentials as the other pods.',
  },
  Joining: {
    meaning: 'The pod has clustering enabled, but the leader does not list it as a member.',
    remedy: 'Wait if it has just started. Otherwise read its log, and check the addresses that it joins.',
  },
  OtherId: {
    meaning: 'The pod reports another ID than its name and spec.members imply.',
    remedy: 'Correct spec.members, or revert the change that renamed the member.',
  },
  NotAsked: { meaning: 'The pod has not been queried yet.', remedy: '' },
  OldData: {
    meaning: 'The pod started on the data of a member that was removed, so it cannot join.',
    remedy: 'Follow docs/guides/old-data.md.',
  },
  CrashLooping: {
    meaning: 'The pod is crash-looping and is not a member.',
    remedy: 'Read the log of its previous run before you change its volume.',
  },
  Leaving: { meaning: 'The member was removed for a planned scale-down, and its pod is deleted next.', remedy: '' },
  RejoinDelay: {
    meaning: 'The store refuses a removed member for some minutes. The pod joins by itself after that.',
    remedy: '',
  },
} as const satisfies Record<string, Definition>;

/** Why a rollout waits, more specific than the reasons of the disruption guard. */
export const guardCauses = {
  ControllerAsleep: {
    meaning:
      'The guard no longer holds a pod, but the operator cannot make the StatefulSet controller retry. Kubernetes ' +
      'may take 17 minutes.',
    remedy:
      'Run the command in the message, and grant the operator patch on statefulsets/status (docs/reference/rbac.md).',
  },
  OnlySeed: {
    meaning: 'An Arc pod is the only seed, so it could not join again after a restart.',
    remedy: 'Add a second seed, or let that pod become the leader first (docs/stores/arc.md#restarts).',
  },
} as const satisfies Record<string, Definition>;
