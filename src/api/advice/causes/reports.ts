import type { Definition } from '../../definition.ts';

/** Causes that only the plugin can see, in the store and its Kubernetes objects. */
export const reportCauses = {
  StatusOutdated: {
    meaning: 'The status of the RaftCluster may not describe the current spec or pods.',
    remedy: 'Check that the operator runs (docs/runbooks/operator-down.md). Meanwhile, the plugin can query the pods.',
  },
  PvcDeleting: {
    meaning: 'A PVC is being deleted. Kubernetes removes it as soon as its pod stops.',
    remedy: 'Do not restart the pod. Back up its data, or set the reclaim policy of its volume to Retain.',
  },
  PvcNotMounted: {
    meaning: 'The data of the store is not on the pod’s PVC, so it is lost when the pod is replaced.',
    remedy: 'Back up the data first. Then mount the PVC at the data directory.',
  },
  PodIpsChanged: {
    meaning: 'The members know each other by pod IPs, and the pods may have new ones.',
    remedy: 'Advertise DNS names, and give every member the new addresses (docs/runbooks/recover-identity.md).',
  },
  AddressChanged: {
    meaning: 'The store lists a member at an address that its pod no longer has.',
    remedy: 'Give the member its new address (docs/runbooks/recover-identity.md).',
  },
  MemberRenamed: {
    meaning: 'A pod runs under a new name, and the store still counts the member with the old one.',
    remedy: 'Restart no other pod, and follow docs/runbooks/recover-identity.md.',
  },
  PodDown: {
    meaning: 'A pod is missing, is not running, or its container exits.',
    remedy: 'Describe the pod, and read the log of its previous run.',
  },
  PodUnread: {
    meaning: 'The query of a pod failed. The message quotes the error.',
    remedy: 'Check the port, the scheme, the credentials and the log of the pod.',
  },
  PodStaysOutside: {
    meaning: 'A pod is not configured to join the cluster, so the store is Healthy without it.',
    remedy: '',
  },
  MemberNotLive: {
    meaning: 'A member does not follow the leader, or has no pod in these StatefulSets.',
    remedy: 'Read the log of its pod (docs/runbooks/voter-not-live.md).',
  },
  MemberElsewhere: {
    meaning: 'A member has no pod here, but may still run on a lost node or in another cluster.',
    remedy: 'Do not remove it unless it is permanently gone (docs/guides/decommission.md).',
  },
  QuorumUncertain: {
    meaning: 'No pod reports its Raft state, and the PVCs suggest that voters have lost their data.',
    remedy:
      'Do not scale up or restart a pod before you know which volumes have the data (docs/runbooks/quorum-lost.md).',
  },
  VaultSealed: {
    meaning: 'A Vault or OpenBao pod is sealed, so it neither votes nor serves requests.',
    remedy: 'Unseal each sealed pod.',
  },
  VaultUninitialized: {
    meaning: 'A Vault or OpenBao pod is not initialized, and has joined no cluster.',
    remedy: 'Initialize one pod only if the store is new. If any pod may have data, join that pod instead.',
  },
  StreamsUnhealthy: {
    meaning: 'NATS servers report streams that are not current, are offline or exceed a storage limit.',
    remedy: 'Follow docs/runbooks/replicas-behind.md, or docs/runbooks/writes-refused.md if writes fail.',
  },
  StreamsOffline: {
    meaning: 'Some NATS servers are down, so streams that depend on them may be offline.',
    remedy: 'Bring those servers back, and keep their volumes.',
  },
  QueryFailed: {
    meaning: 'The plugin could not query the store, or could not read the credentials for it.',
    remedy: 'Fix the error in the message, which is often a missing permission (docs/guides/kubectl-plugin.md).',
  },
  EvidenceUnread: {
    meaning: 'The plugin could not read a log or a Kubernetes object, so the report may miss a cause.',
    remedy: 'If the message names a permission, run the command as a user who has it.',
  },
  CertificateDue: {
    meaning: 'A certificate has expired, or expires soon.',
    remedy: 'Renew it (docs/runbooks/certificate-expiring.md).',
  },
  PodsOutdated: {
    meaning: 'Some pods do not run the current pod template.',
    remedy: 'Wait for the rollout. With OnDelete, restart the pods (docs/guides/restart.md).',
  },
  SharedFailureDomain: {
    meaning: 'So many voters share a node or a zone that its failure would break quorum.',
    remedy: 'Spread the pods (docs/runbooks/shared-node.md).',
  },
  ToleranceReduced: {
    meaning: 'Dead voters count towards quorum, so the store tolerates fewer failures than it could.',
    remedy: 'Have the dead voters removed (docs/runbooks/dead-voter-stays.md).',
  },
  DeletionGuardInactive: {
    meaning: 'The spec enables the deletion guard, but some deletions are not guarded.',
    remedy: 'Follow the fix in the message (docs/guides/deletion-guard.md).',
  },
  VolumeUnreachable: {
    meaning: 'The node of a pod is not Ready, or no node can mount its volume.',
    remedy: 'Bring the node back. If it is permanently lost, replace the member (docs/guides/replace-member.md).',
  },
  ErrorsLogged: {
    meaning: 'A pod that does not work logs errors or warnings. They may be the cause, or follow from another finding.',
    remedy: 'Read its whole log.',
  },
  NoErrorLogged: {
    meaning: 'A pod that does not work has logged no error in the last two minutes of its run.',
    remedy: 'Describe the pod. A failing probe, for example, shows only in its events.',
  },
  CauseUnknown: {
    meaning: 'Something is wrong, and the plugin does not recognise why. It quotes the newest errors of a failing pod.',
    remedy: 'Read the log and the events of the pod. Keep its volume until you know the cause.',
  },
} as const satisfies Record<string, Definition>;

/** Causes in the Services and network policies between the pods. */
export const networkCauses = {
  ServiceMissing: {
    meaning: 'The Service that the StatefulSet names does not exist, so the pods have no DNS names.',
    remedy: 'Create it with clusterIP: None and publishNotReadyAddresses: true.',
  },
  ServiceMissesPods: {
    meaning: 'The selector of the headless Service misses some pods, so peers cannot resolve them.',
    remedy: 'Correct the selector of the Service.',
  },
  ServiceHidesPods: {
    meaning:
      'The headless Service publishes only Ready pods, so peers cannot resolve a pod that needs them to become Ready.',
    remedy: 'Set publishNotReadyAddresses to true on the Service.',
  },
  ServiceNotHeadless: {
    meaning: 'The Service that the StatefulSet names has a cluster IP, so DNS may not resolve the pods.',
    remedy: 'Recreate it with clusterIP: None. Its clients lose its IP.',
  },
  PolicyBlocksPeers: {
    meaning: 'A NetworkPolicy denies traffic that the members need to reach each other.',
    remedy: 'Allow the traffic that the message names.',
  },
  PoliciesSelectPods: {
    meaning: 'Network policies select the pods, but none is known to block their peers.',
    remedy: 'If the members cannot reach each other, review those policies.',
  },
} as const satisfies Record<string, Definition>;
