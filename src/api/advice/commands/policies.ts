import { hibernationAnnotation } from '../../annotations.ts';
import { allowDeletionKey } from '../../deletion-guard.ts';
import { manualManager } from '../../manual-change.ts';
import { local } from './builder.ts';
import type { Risk } from './builder.ts';

interface OfStatefulSet {
  readonly namespace: string;
  readonly statefulSet: string;
}

const allowDeletion = ['--overwrite', `--field-manager=${manualManager}`, `${allowDeletionKey}=true`];
const retain = JSON.stringify({ spec: { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Retain' } } });

/** Steps that only a refusal by an admission policy offers. The risk of an override is that of the request that it admits. */
export const policyCommands = {
  DisableScaleDownGuard: patching('MayLoseQuorum', { spec: { scaleDownGuard: 'Off' } }),
  DisableDeletionGuard: patching('MayLoseData', { spec: { deletionGuard: null } }),
  AllowRaftClusterDeletion: patching('MayLoseData', { spec: { deletionGuard: { raftCluster: false } } }),
  Hibernate: patching('MayLoseData', {
    metadata: { annotations: { [hibernationAnnotation]: 'true' } },
    spec: { suspend: true },
  }),
  AllowPodDeletion: local<{ readonly namespace: string; readonly pod: string }>(
    'MayLoseQuorum',
    ({ namespace, pod }, { kubectl }) => kubectl`annotate pod ${pod} -n ${namespace} ${allowDeletion}`,
  ),
  AllowPvcDeletion: local<{ readonly namespace: string; readonly pvc: string }>(
    'MayLoseData',
    ({ namespace, pvc }, { kubectl }) => kubectl`annotate pvc ${pvc} -n ${namespace} ${allowDeletion}`,
  ),
  AllowStatefulSetDeletion: local<OfStatefulSet & { readonly pvcReferences: readonly string[] }>(
    'MayLoseData',
    ({ namespace, statefulSet, pvcReferences }, { kubectl }) =>
      kubectl`annotate statefulset/${statefulSet} ${pvcReferences} -n ${namespace} ${allowDeletion}`,
  ),
  AllowNamespaceDeletion: local<{ readonly namespace: string }>(
    'MayLoseData',
    ({ namespace }, { kubectl }) => kubectl`annotate namespace ${namespace} ${allowDeletion}`,
  ),
  RetainPvcs: local<OfStatefulSet>(
    'Changes',
    ({ namespace, statefulSet }, { kubectl }) =>
      kubectl`patch statefulset ${statefulSet} -n ${namespace} --field-manager=${manualManager} -p ${retain}`,
  ),
  OrphanPods: local<OfStatefulSet>(
    'Changes',
    ({ namespace, statefulSet }, { kubectl }) =>
      kubectl`delete statefulset ${statefulSet} -n ${namespace} --cascade=orphan`,
  ),
  // `RestartPods`, in the word order of the released policy.
  RestartProtectedPod: local<OfStatefulSet & { readonly pod: string }>(
    'Changes',
    ({ namespace, statefulSet, pod }, { raft, store }) =>
      raft`restart ${store(statefulSet)} --pod=${pod} -n ${namespace}`,
  ),
} as const;

function patching(risk: Risk, patch: object) {
  return local<{ readonly namespace: string; readonly raftCluster: string }>(
    risk,
    ({ namespace, raftCluster }, { kubectl }) =>
      kubectl`patch raft ${raftCluster} -n ${namespace} --field-manager=${manualManager} --type=merge -p ${JSON.stringify(patch)}`,
  );
}
