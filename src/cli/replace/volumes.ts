import { dataPathsOf, mountAt } from '../../controller/observe/data-location.ts';
import { persistentVolumeClaims, persistentVolumes, statefulSets } from '../../kube/resource.ts';
import { pvcsOf } from '../../membership/views/volumes.ts';
import { configuredDataDirectory } from '../discover/data-directory.ts';
import type { Workload } from '../discover/workloads.ts';
import { at, Forbidden, listAt, textAt } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';

export interface Volumes {
  /** The existing PVCs with the store's data. None for a pod that keeps it on an `emptyDir`. */
  readonly data: readonly DataPvc[];
  /** The pod's other PVCs, such as one for an audit log. */
  readonly others: readonly string[];
  /** Why deleting PVCs may not give the pod an empty data directory. */
  readonly problem?: string;
}

interface DataPvc {
  readonly name: string;
  /** The PersistentVolume that it is bound to. Absent if there is none, or the user may not read it. */
  readonly volume?: string;
  /** It is bound to a volume that the user may not read. */
  readonly isVolumeHidden?: boolean;
  /** The storage class of its successor, if that is another. */
  readonly nextClass?: string;
}

export async function readVolumes(api: Api, workload: Workload, pod: string): Promise<Volumes> {
  const { set } = workload;
  const { namespace } = set;
  const claims = dataClaimsOf(workload, await configuredDataDirectory(api, workload, workload.podSpec));
  if (typeof claims === 'string') return { data: [], others: [], problem: claims };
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
      data: [],
      others: [],
      problem: `The volumeClaimTemplate ${seeded} has a data source, so a new PVC is not empty.`,
    };

  const data = claims.map(async (claim): Promise<readonly DataPvc[]> => {
    const name = `${claim}-${pod}`;
    const pvc = await api.find(persistentVolumeClaims, { namespace, name });
    if (!pvc) return [];
    const nextClass = textAt(specOf(claim), 'storageClassName');
    const isMove = nextClass !== undefined && nextClass !== textAt(pvc, 'spec', 'storageClassName');
    return [{ name, ...(await boundVolume(api, textAt(pvc, 'spec', 'volumeName'))), ...(isMove && { nextClass }) }];
  });
  const others = pvcsOf({ ...set, claims: set.claims.filter((claim) => !claims.includes(claim)) }, pod);
  return { data: (await Promise.all(data)).flat(), others };
}

/** The volumeClaimTemplates with the data and the WAL, or why they are unknown. */
function dataClaimsOf(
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
  return volumes.filter((name) => set.claims.includes(name));
}

async function boundVolume(api: Api, name: string | undefined): Promise<Pick<DataPvc, 'volume' | 'isVolumeHidden'>> {
  try {
    return name && (await api.find(persistentVolumes, { name })) ? { volume: name } : {};
  } catch (error) {
    if (error instanceof Forbidden) return { isVolumeHidden: true };
    throw error;
  }
}
