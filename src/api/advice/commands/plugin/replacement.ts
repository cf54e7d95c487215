import { manualManager } from '../../../manual-change.ts';
import { sh } from '../../../shell.ts';
import { local } from '../builder.ts';

/** What a PVC must request to be bound to a volume. */
export interface VolumeRequest {
  readonly storageClassName: string;
  readonly accessModes: readonly string[];
  readonly resources: { readonly requests: { readonly storage: string } };
}

/** The steps before and after `kubectl raft replace`. No status holds them. */
export const replacementCommands = {
  /** `store` is the target as the user typed it, with the flags that reach it. */
  RunReplacement: local<{
    readonly namespace: string;
    readonly store: readonly string[];
    readonly pods: readonly string[];
    readonly flags: readonly string[];
  }>(
    'Changes',
    ({ namespace, store, pods, flags }, { raft }) =>
      raft`replace ${store} -n ${namespace} ${pods.map((pod) => `--pod=${pod}`)} ${flags}`,
  ),
  // Reserved by name, so that no other PVC gets the volume in between.
  ClaimKeptVolume: local<{
    readonly namespace: string;
    readonly volume: string;
    readonly pvc: string;
    readonly request: VolumeRequest;
  }>('Changes', ({ namespace, volume, pvc, request }, { kubectl }) => {
    const patch = JSON.stringify({ spec: { claimRef: { name: pvc, uid: null, resourceVersion: null } } });
    const spec = { ...request, volumeName: volume };
    const object = JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: pvc }, spec });
    const reserve = kubectl`patch pv ${volume} --field-manager=${manualManager} -p ${patch}`;
    return `${reserve} && ${sh`echo ${object}`} | ${kubectl`create -n ${namespace} -f -`}`;
  }),
  // The provisioner then deletes a released volume and its data. A static one reuses the name.
  ReclaimKeptVolume: local<{ readonly volume: string; readonly uid: string }>(
    'MayLoseData',
    ({ volume, uid }, { kubectl }) => {
      const patch = JSON.stringify({ metadata: { uid }, spec: { persistentVolumeReclaimPolicy: 'Delete' } });
      return kubectl`patch pv ${volume} --field-manager=${manualManager} -p ${patch}`;
    },
  ),
  DeleteKeptVolume: local<{ readonly volume: string }>(
    'MayLoseData',
    ({ volume }, { kubectl }) => kubectl`delete pv ${volume}`,
  ),
} as const;
