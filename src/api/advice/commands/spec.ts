import { manualManager } from '../../manual-change.ts';
import { stored } from './builder.ts';
import type { Shell } from './builder.ts';
import { named } from './names.ts';

/** Steps that change the spec of a RaftCluster. */
export const specCommands = {
  /** `values` is the whole list, because a merge patch replaces it. */
  Decommission: stored('Changes', named('namespace', 'raftCluster', 'values'), (names, shell) =>
    patch(names, { decommission: names.values }, shell),
  ),
  /** `values` are departure IDs. */
  AcceptDataLoss: stored('MayLoseData', named('namespace', 'raftCluster', 'values'), (names, shell) =>
    patch(names, { removal: { acceptDataLoss: names.values } }, shell),
  ),
  UnsetReplicas: stored('Changes', named('namespace', 'raftCluster'), (names, shell) =>
    patch(names, { replicas: null }, shell),
  ),
  CorrectSpec: stored<object>('Changes', named(), () => undefined),
  EditSpec: stored('Changes', named('namespace'), () => undefined),
} as const;

function patch(
  { namespace, raftCluster }: { readonly namespace: string; readonly raftCluster: string },
  spec: object,
  { kubectl }: Shell,
): string {
  return kubectl`patch raft ${raftCluster} -n ${namespace} --field-manager=${manualManager} --type=merge -p ${JSON.stringify({ spec })}`;
}
