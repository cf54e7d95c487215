import { stores } from '../../api/stores.ts';
import type { Store } from '../../api/stores.ts';
import { Container } from '../../controller/observe/container.ts';
import { dataPathsOf, locateData, locateReported } from '../../controller/observe/data-location.ts';
import type { LocateData } from '../../controller/observe/data-location.ts';
import { storageOf } from '../../controller/observe/pod-storage.ts';
import type * as k8s from '../../kube/models.ts';
import { persistentVolumeClaims } from '../../kube/resource.ts';
import type { PodStorage } from '../../membership/model/storage.ts';
import { configuredDataDirectory } from '../discover/data-directory.ts';
import type { Workload } from '../discover/workloads.ts';
import { RefusedError } from '../io/outcome.ts';
import type { Api } from '../kube/api.ts';
import type { Pod } from '../kube/snapshot.ts';

interface Directories {
  /** From `--data-dir`. */
  readonly named?: string | undefined;
  /** By the pod's server. */
  readonly reported?: string | undefined;
}

/** The operator's storage check, with the data directory that discovery found. Throws `RefusedError` if that is unknown. */
export async function readStorage(
  api: Pick<Api, 'find'>,
  workload: Workload,
  pod: Pod,
  { named: dataDir, reported }: Directories,
): Promise<PodStorage> {
  const { type, set, podSpec, container } = workload;
  const store: Store = stores[type];
  const pathsIn = (spec: k8s.PodSpec | undefined, named?: string) => {
    const server = Container.allIn(spec).find(({ name }) => name === container.name);
    // The template may have renamed the container.
    return server ? dataPathsOf(type, server, spec, named) : locateData(type)(spec);
  };
  const [ofPod, ofTemplate] = await Promise.all(
    [pod.spec, podSpec].map(async (spec) => configuredDataDirectory(api, workload, spec)),
  );
  const configuredIn = (spec: k8s.PodSpec | undefined) => (spec === podSpec ? ofTemplate : ofPod);
  // `--data-dir` applies to the pod and to the template, so it would hide that they differ.
  const [current, next] = [pod.spec, podSpec].map((spec) => pathsIn(spec, configuredIn(spec))?.[0]?.path);
  const isMoved = current !== undefined && next !== undefined && current !== next;
  const locate: LocateData = (spec) => {
    // The next pod reads its configuration file again, which may have changed since this one started.
    const edited = spec === podSpec && dataDir === undefined && ofTemplate?.includes('$') === false;
    const known = reported === undefined || edited ? undefined : locateReported(type, reported, pod.spec)(spec);
    if (known) return known;
    const paths = pathsIn(spec, (isMoved ? undefined : dataDir) ?? configuredIn(spec));
    if (paths) return paths;
    throw new RefusedError(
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
  const isGuess = storage.kind === 'volatile' && (reported ?? dataDir) === undefined && !isMoved;
  return isGuess ? { ...storage, cause: `${storage.cause} (if the data is elsewhere, pass --data-dir)` } : storage;
}
