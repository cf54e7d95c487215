import { allowDeletionKey } from '../../deletion-guard.ts';
import { manualManager } from '../../manual-change.ts';
import { sh } from '../../shell.ts';
import { stopping, stored } from './builder.ts';
import type { Shell } from './builder.ts';
import { named } from './names.ts';

/** Steps that stop a pod or delete a volume. */
export const deletionCommands = {
  DeletePods: stopping(
    stored('MayLoseQuorum', named('namespace', 'pods', 'overrides'), (names, shell) =>
      inTurn(allow('pod', names.pods, names, shell), deletePods(names, shell)),
    ),
  ),
  DeletePvcs: stopping(
    stored('MayLoseData', named('namespace', 'pvcs', 'overrides'), (names, shell) =>
      inTurn(allow('pvc', names.pvcs, names, shell), shell.kubectl`delete pvc ${names.pvcs} -n ${names.namespace}`),
    ),
  ),
  // A PVC stays until its pod is gone, so its deletion must not be waited for.
  DeletePvcsAndPods: stopping(
    stored('MayLoseData', named('namespace', 'pvcs', 'pods', 'overrides'), (names, shell) =>
      inTurn(
        allow('pvc', names.pvcs, names, shell),
        allow('pod', names.pods, names, shell),
        shell.kubectl`delete pvc ${names.pvcs} -n ${names.namespace} --wait=false`,
        deletePods(names, shell),
      ),
    ),
  ),
  // Only the user knows which of several PVCs hold the store's data.
  DeleteDataPvcsAndPods: stopping(stored('MayLoseData', named('pvcs', 'pods'), () => undefined)),
  RemoveEtcdMemberAndDeletePod: stopping(
    stored('MayLoseQuorum', named('namespace', 'member', 'pods', 'overrides'), (names, shell) =>
      inTurn(
        sh`etcdctl member remove ${names.member}`,
        allow('pod', names.pods, names, shell),
        deletePods(names, shell),
      ),
    ),
  ),
  // The budget decides whether quorum can spare the pod.
  EvictPod: stopping(
    stored('Changes', named('namespace', 'pods'), ({ namespace, pods }, { kubectl }) =>
      inTurn(
        ...pods.map((name) => {
          const eviction = JSON.stringify({ apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } });
          const create = kubectl`create --raw /api/v1/namespaces/${namespace}/pods/${name}/eviction -f -`;
          return `${sh`echo ${eviction}`} | ${create}`;
        }),
      ),
    ),
  ),
} as const;

interface Deletion {
  readonly namespace: string;
  readonly overrides: readonly string[];
}

/** Overrides the deletion guard for those of `names` that it protects. */
function allow(
  type: 'pod' | 'pvc',
  names: readonly string[],
  { namespace, overrides }: Deletion,
  shell: Shell,
): string | undefined {
  const refused = names.filter((name) => overrides.includes(name));
  return refused.length === 0 ? undefined : allowDeletion(type, refused, namespace, shell);
}

function allowDeletion(type: 'pod' | 'pvc', names: readonly string[], namespace: string, { kubectl }: Shell): string {
  return kubectl`annotate ${type} ${names} -n ${namespace} --overwrite --field-manager=${manualManager} ${allowDeletionKey}=true`;
}

function deletePods({ namespace, pods }: Deletion & { readonly pods: readonly string[] }, { kubectl }: Shell): string {
  return kubectl`delete pod ${pods} -n ${namespace}`;
}

function inTurn(...commands: readonly (string | undefined)[]): string {
  return commands.filter((command) => command !== undefined).join(' && ');
}
