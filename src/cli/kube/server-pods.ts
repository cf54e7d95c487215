import type { StoreType } from '../../api/stores.ts';
import type { CachedSet } from '../../controller/cache/projections.ts';
import { Container } from '../../controller/observe/container.ts';
import { serverEvidence, servers } from '../../controller/observe/servers.ts';
import { desiredPodsOf } from '../../membership/model/observation.ts';
import type { Pod, Snapshot } from './snapshot.ts';

export interface ServerPod {
  readonly set: CachedSet;
  readonly pod: Pod;
  readonly server: Container;
}

/** The desired pods in which one container is plainly the store's server. */
export function serverPods(store: StoreType, { sets, pods }: Snapshot): readonly ServerPod[] {
  return [...sets.values()].flatMap((set) =>
    desiredPodsOf(set).flatMap((name) => {
      const pod = pods.get(name);
      const [server, other] = Container.allIn(pod?.spec)
        .filter(servers[store].matches)
        .toSorted((a, b) => serverEvidence(store, b) - serverEvidence(store, a));
      if (!pod || !server || (other && serverEvidence(store, other) === serverEvidence(store, server))) return [];
      return { set, pod, server };
    }),
  );
}
