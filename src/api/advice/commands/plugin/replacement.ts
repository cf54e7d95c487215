import { manualManager } from '../../../manual-change.ts';
import { local, stopping } from '../builder.ts';
import type { Shell } from '../builder.ts';
import { allowDeletion } from '../deletions.ts';

/** Keeps a deleted pod Terminating, so that neither its container nor its successor starts before its member is removed. */
export const holdFinalizer = 'raftcluster.dev/replacement';

interface OfPod {
  readonly namespace: string;
  readonly pod: string;
}

/** The lines of the script that `status --replace` prints, apart from those of a store's client. No status holds them. */
export const replacementCommands = {
  // The script may be pasted long after it was printed, or twice.
  RecheckReplacement: local<
    OfPod & { readonly target: string; readonly flags: readonly string[]; readonly plan: string }
  >(
    'Reads',
    ({ namespace, pod, target, flags, plan }, { raft }) =>
      raft`status ${target} -n ${namespace} --replace ${pod} ${flags} -o json | grep ${plan} >/dev/null || ! echo 'The state has changed. Run the preview again.'`,
  ),
  RetainVolume: local<{ readonly volume: string }>('Changes', ({ volume }, { kubectl }) => {
    const patch = JSON.stringify({ spec: { persistentVolumeReclaimPolicy: 'Retain' } });
    return kubectl`patch pv ${volume} --field-manager=${manualManager} -p ${patch}`;
  }),
  HoldPod: local<OfPod>('Changes', (pod, shell) => patchPod(pod, { finalizers: [holdFinalizer] }, shell)),
  ReleasePod: local<OfPod>('Changes', (pod, shell) =>
    patchPod(pod, { '$deleteFromPrimitiveList/finalizers': [holdFinalizer] }, shell),
  ),
  // The kubelet sets this once the containers have stopped.
  AwaitPodStop: local<OfPod>(
    'Reads',
    ({ namespace, pod }, { kubectl }) =>
      kubectl`wait pod ${pod} -n ${namespace} --for=${'jsonpath={.metadata.deletionGracePeriodSeconds}=0'} --timeout=5m`,
  ),
  AllowDeletion: local<{ readonly namespace: string; readonly type: 'pod' | 'pvc'; readonly names: readonly string[] }>(
    'Changes',
    ({ namespace, type, names }, shell) => allowDeletion(type, names, namespace, shell),
  ),
  DeleteReplacedPod: stopping(
    local<OfPod & { readonly isForced: boolean; readonly waits: boolean }>(
      'MayLoseQuorum',
      ({ namespace, pod, isForced, waits }, { kubectl }) => {
        const flags = [...(isForced ? ['--force', '--grace-period=0'] : []), ...(waits ? [] : ['--wait=false'])];
        return kubectl`delete pod ${pod} -n ${namespace} ${flags}`;
      },
    ),
  ),
  DeleteReplacedPvcs: stopping(
    local<{ readonly namespace: string; readonly pvcs: readonly string[] }>(
      'MayLoseData',
      ({ namespace, pvcs }, { kubectl }) => kubectl`delete pvc ${pvcs} -n ${namespace} --wait=false`,
    ),
  ),
} as const;

function patchPod({ namespace, pod }: OfPod, metadata: object, { kubectl }: Shell): string {
  return kubectl`patch pod ${pod} -n ${namespace} --field-manager=${manualManager} -p ${JSON.stringify({ metadata })}`;
}
