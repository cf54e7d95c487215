import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';
import { Container } from '../../controller/observe/container.ts';
import { dataPathsOf, locateData } from '../../controller/observe/data-location.ts';
import type { LocateData } from '../../controller/observe/data-location.ts';
import { storageOf } from '../../controller/observe/pod-storage.ts';
import { persistentVolumeClaims } from '../../kube/resource.ts';
import type { PodStorage } from '../../membership/model/storage.ts';
import type { Workload } from '../discover/workloads.ts';
import { Refusal } from '../io/outcome.ts';
import type { Api } from '../kube/api.ts';
import type { Pod } from '../kube/snapshot.ts';

/** The operator's storage check, with the data directory that discovery found. Throws `Refusal` if that is unknown. */
export async function readStorage(
  api: Pick<Api, 'find'>,
  workload: Workload,
  pod: Pod,
  dataDir: string | undefined,
): Promise<PodStorage> {
  const { type, set, podSpec, container, hints } = workload;
  const store: Store = stores[type];
  const locate: LocateData = (spec) => {
    const server = Container.allIn(spec).find(({ name }) => name === container.name);
    // The template may have renamed the container.
    const paths = server ? dataPathsOf(type, server, dataDir ?? hints.dataDirectory) : locateData(type)(spec);
    if (paths) return paths;
    throw new Refusal(
      `The data of pod ${pod.name} may not survive a restart: its data directory is unknown. Pass --data-dir.`,
    );
  };
  const storage = await storageOf({
    pod,
    template: { spec: podSpec, claims: set.claims },
    locate,
    withoutData: store.withoutData,
    findPvc: async (claim) => api.find(persistentVolumeClaims, { namespace: pod.namespace, name: claim }),
  });
  const isGuess = storage.kind === 'volatile' && dataDir === undefined;
  return isGuess ? { ...storage, cause: `${storage.cause} (if the data is elsewhere, pass --data-dir)` } : storage;
}
