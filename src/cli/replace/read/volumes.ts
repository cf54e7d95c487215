import { dataPathsOf, mountAt } from '../../../controller/observe/data-location.ts';
import { persistentVolumeClaims, persistentVolumes, statefulSets } from '../../../kube/resource.ts';
import { pvcsOf } from '../../../membership/views/volumes.ts';
import { configuredDataDirectory } from '../../discover/data-directory.ts';
import type { Workload } from '../../discover/workloads.ts';
import { at, Forbidden, listAt, textAt } from '../../kube/api.ts';
import type { Api } from '../../kube/api.ts';
import type { Pod } from '../../kube/snapshot.ts';

export interface Volumes {
  /** The existing PVCs with the store's data. None for a pod that keeps it on an `emptyDir`. */
  readonly data: readonly DataPvc[];
  /** The pod's other PVCs, such as one for an audit log. */
  readonly others: readonly string[];
  /** Why old data cannot be kept as a backup. */
  readonly unkept: readonly string[];
  /** Why deleting PVCs may not give the pod an empty data directory. */
  readonly problem?: string;
}

export interface DataPvc {
  readonly name: string;
  readonly uid: string;
  readonly resourceVersion: string;
  readonly isDeleting: boolean;
  /** The PersistentVolume that it is bound to. Absent if there is none, or it cannot be kept. */
  readonly volume?: KeptVolume;
  /** Why it cannot be kept. */
  readonly unkept?: string;
  /** The storage class of its successor, if that is another. */
  readonly nextClass?: string;
}

export interface KeptVolume {
  readonly name: string;
  readonly uid: string;
  /** Its reclaim policy now. */
  readonly policy: string;
}

const unknown = { data: [], others: [], unkept: [] };

/** With `only`, a PVC that has another UID is left out. */
export async function readVolumes(
  api: Api,
  workload: Workload,
  { name: pod, hasNeverRun }: Pod,
  only?: readonly string[],
): Promise<Volumes> {
  const { set } = workload;
  const { namespace } = set;
  const holders = dataVolumesOf(workload, await configuredDataDirectory(api, workload, workload.podSpec));
  if (typeof holders === 'string') return { ...unknown, problem: holders };
  const claims = holders.filter((name) => set.claims.includes(name));
  const templates = listAt(await api.find(statefulSets, set), 'spec', 'volumeClaimTemplates');
  const specOf = (claim: string) =>
    at(
      templates.find((each) => textAt(each, 'metadata', 'name') === claim),
      'spec',
    );
  const seeded = claims.find(
    (claim) => (at(specOf(claim), 'dataSource') ?? at(specOf(claim), 'dataSourceRef')) !== undefined,
  );
  if (seeded !== undefined)
    return {
      ...unknown,
      problem: `The volumeClaimTemplate ${seeded} has a data source, so a new PVC is not empty.`,
    };

  const reads = claims.map(async (claim): Promise<readonly DataPvc[]> => {
    const name = `${claim}-${pod}`;
    const pvc = await api.find(persistentVolumeClaims, { namespace, name });
    if (!pvc || only?.includes(pvc.metadata.uid) === false) return [];
    const nextClass = textAt(specOf(claim), 'storageClassName');
    const isMove = nextClass !== undefined && nextClass !== textAt(pvc, 'spec', 'storageClassName');
    const { uid, resourceVersion, deletionTimestamp } = pvc.metadata;
    const bound = await boundVolume(api, textAt(pvc, 'spec', 'volumeName'));
    const isDeleting = deletionTimestamp !== undefined;
    return [{ name, uid, resourceVersion, isDeleting, ...bound, ...(isMove && { nextClass }) }];
  });
  const others = pvcsOf({ ...set, claims: set.claims.filter((claim) => !claims.includes(claim)) }, pod);
  const data = (await Promise.all(reads)).flat();
  const emptyDirs = hasNeverRun ? [] : holders.filter((name) => !claims.includes(name));
  const unkept = [
    ...emptyDirs.map((name) => `Volume ${name} is an emptyDir, so it cannot be kept as a backup.`),
    ...data.flatMap((pvc) => pvc.unkept ?? []),
  ];
  return { data, others, unkept };
}

/** The volumes with the data and the WAL, or why Kubernetes may not give the pod empty ones. */
function dataVolumesOf(
  { type, container, set, podSpec }: Workload,
  directory: string | undefined,
): readonly string[] | string {
  const mounted = (dataPathsOf(type, container, directory) ?? []).map((path) => mountAt(path).volume);
  const volumes = [...new Set(mounted.filter((volume) => volume !== undefined))];
  if (volumes.length === 0)
    return set.claims.length === 1 ? set.claims : 'The pod template does not show which volume holds the data.';
  const isRenewed = (name: string) =>
    set.claims.includes(name) ||
    listAt(podSpec, 'volumes').some((each) => at(each, 'name') === name && at(each, 'emptyDir') !== undefined);
  const lasting = volumes.find((name) => !isRenewed(name));
  if (lasting !== undefined)
    return `Volume ${lasting} holds the data, and is not from a volumeClaimTemplate, so Kubernetes does not replace it.`;
  return volumes;
}

async function boundVolume(api: Api, name: string | undefined): Promise<Pick<DataPvc, 'volume' | 'unkept'>> {
  if (name === undefined) return {};
  const unkept = (verb: string) => `You may not ${verb} PersistentVolume ${name}, so it cannot be kept as a backup.`;
  try {
    const found = await api.find(persistentVolumes, { name });
    if (!found) return {};
    if (found.metadata.deletionTimestamp !== undefined)
      return { unkept: `PersistentVolume ${name} is being deleted, so it cannot be kept as a backup.` };
    const policy = textAt(found, 'spec', 'persistentVolumeReclaimPolicy') ?? 'Delete';
    const mayKeep = policy === 'Retain' || (await api.allows({ verb: 'patch', resource: persistentVolumes, name }));
    return mayKeep ? { volume: { name, uid: found.metadata.uid, policy } } : { unkept: unkept('patch') };
  } catch (error) {
    if (error instanceof Forbidden) return { unkept: unkept('get') };
    throw error;
  }
}
