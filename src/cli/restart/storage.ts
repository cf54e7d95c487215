import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import type { StoreType } from '../../api/stores.ts';
import { persistentVolumeClaims } from '../../kube/resource.ts';
import { Container } from '../discover/container.ts';
import { profiles } from '../discover/stores.ts';
import type { Workload } from '../discover/workloads.ts';
import { Refusal } from '../io/outcome.ts';
import { at, listAt, textAt } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';
import type { Pod } from '../kube/snapshot.ts';

/** Throws `Refusal` unless the pod that replaces this one will find its data: at the same place on a PVC that stays. */
export async function checkStorage(
  api: Pick<Api, 'find'>,
  workload: Workload,
  pod: Pod,
  dataDir: string | undefined,
): Promise<void> {
  const { type, set, podSpec, container, hints } = workload;
  const refusal = (cause: string) => new Refusal(`The data of pod ${pod.name} may not survive a restart: ${cause}`);
  const index = Container.allIn(podSpec).findIndex(({ spec }) => isDeepStrictEqual(spec, container.spec));
  const name = at(listAt(podSpec, 'containers')[index], 'name');
  const locate = (spec: unknown, claims: readonly string[]) => {
    const found = listAt(spec, 'containers').find((each) => at(each, 'name') === name);
    return directoriesOf(type, new Container(found, spec), dataDir ?? hints.dataDirectory).map((path) => {
      if (path?.startsWith('/') !== true) throw refusal('its data directory is unknown. Pass --data-dir.');
      const { volume, within } = mountAt(found, path);
      const listed = listAt(spec, 'volumes').find((each) => at(each, 'name') === volume);
      const claim = claims.includes(volume)
        ? `${volume}-${pod.name}`
        : textAt(listed, 'persistentVolumeClaim', 'claimName');
      return { path, claim, within };
    });
  };
  const current = locate(pod.spec, []);
  const volatile = current.find(({ claim }) => claim === undefined);
  if (volatile) throw refusal(`${volatile.path} is not on a PVC. If the data is elsewhere, pass --data-dir.`);
  const places = (found: typeof current) => found.map(({ claim, within }) => [claim, within]);
  if (!isDeepStrictEqual(places(current), places(locate(podSpec, set.claims))))
    throw refusal(`the template of StatefulSet ${set.name} keeps the data in another place.`);
  for (const claim of new Set(current.flatMap((each) => each.claim ?? []))) {
    const pvc = await api.find(persistentVolumeClaims, { namespace: pod.namespace, name: claim });
    if (!pvc || pvc.metadata.deletionTimestamp !== undefined) throw refusal(`PVC ${claim} is being deleted.`);
    if (pvc.metadata.ownerReferences?.some(({ kind }) => kind === 'Pod') === true)
      throw refusal(`PVC ${claim} belongs to a pod, and is deleted with it.`);
  }
}

function directoriesOf(type: StoreType, container: Container, named: string | undefined) {
  const data = named ?? container.flag('data-dir') ?? profiles[type].dataDirectory(container);
  const wal = container.flag('wal-dir') ?? container.variable('ETCD_WAL_DIR');
  return wal === undefined ? [data] : [data, wal];
}

/** The innermost volume that holds `path`, and the path within it. The volume is empty if there is none. */
function mountAt(container: unknown, path: string): { readonly volume: string; readonly within: string } {
  const [found] = listAt(container, 'volumeMounts')
    .map((mount) => ({ mount, rest: posix.relative(posix.resolve('/', textAt(mount, 'mountPath') ?? ''), path) }))
    .filter(({ rest }) => rest !== '..' && !rest.startsWith('../'))
    .toSorted((a, b) => a.rest.length - b.rest.length);
  const subPath = textAt(found?.mount, 'subPath') ?? textAt(found?.mount, 'subPathExpr') ?? '';
  return { volume: textAt(found?.mount, 'name') ?? '', within: posix.join(subPath, found?.rest ?? '') };
}
