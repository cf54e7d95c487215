/** A store that writes to its container instead of its PVC looks healthy until the pods restart. */
import type { Finding } from '../../../api/advice/finding.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences } from '../../../api/advice/text.ts';
import type { StoreType } from '../../../api/stores.ts';
import { someOf } from '../../../api/text.ts';
import { dataPathsOf, mountAt } from '../../../controller/observe/data-location.ts';
import { at, listAt, textAt } from '../../kube/api.ts';
import { found } from '../findings.ts';
import type { ServerPod } from '../../kube/server-pods.ts';

const transient = ['emptyDir', 'configMap', 'secret', 'projected', 'downwardAPI'] as const;

/** One for each StatefulSet. */
export function unmountedPvcFindings(store: StoreType, pods: readonly ServerPod[]): readonly Finding[] {
  const affected = pods.filter((each) => hasPvc(each) && keepsNothing(each) && !hasDataVolume(store, each));
  return [...Map.groupBy(affected, ({ set }) => set.name)].map(([statefulSet, own]) => {
    const names = own.map(({ pod }) => pod.name);
    const message = sentences(
      `The store's container in ${someOf(names)} mounts no PVC, so each restart empties its data.`,
      step({ kind: 'BackUpVolume', pods: names }, { lead: "Back up the data with the store's own tools" }),
      step(
        { kind: 'EditPodTemplate', statefulSet },
        { lead: `Then mount the PVC at its data directory in the pod template of StatefulSet ${statefulSet}` },
      ),
    );
    return found('Volume', 'PvcNotMounted', message, ...names);
  });
}

function hasPvc({ set, pod }: ServerPod): boolean {
  return listAt(pod.spec, 'volumes').some((volume) => set.claims.includes(textAt(volume, 'name') ?? ''));
}

function keepsNothing({ pod, server }: ServerPod): boolean {
  return server.mounts.every((mount) => {
    const volume = listAt(pod.spec, 'volumes').find((each) => at(each, 'name') === at(mount, 'name'));
    return transient.some((kind) => at(volume, kind) !== undefined);
  });
}

/** An emptyDir at the data directory is a choice, and the PVC is then a sidecar's. */
function hasDataVolume(store: StoreType, { server }: ServerPod): boolean {
  return dataPathsOf(store, server)?.some((path) => mountAt(path).volume !== undefined) === true;
}
