import { allowDeletionKey } from '../../deletion-guard.ts';
import { manualManager } from '../../manual-change.ts';
import { stopping, stored } from './builder.ts';
import type { Shell } from './builder.ts';
import { named } from './names.ts';

/** Steps that stop a pod or delete a volume. */
export const deletionCommands = {
  DeletePods: stopping(
    stored('MayLoseQuorum', named('namespace', 'pods', 'overrides'), ({ namespace, pods, overrides }, shell) =>
      [...allow('pod', pods, overrides, namespace, shell), shell.kubectl`delete pod ${pods} -n ${namespace}`].join(
        ' && ',
      ),
    ),
  ),
} as const;

/** Overrides the deletion guard for those of `names` that it protects. */
function allow(
  type: 'pod' | 'pvc',
  names: readonly string[],
  overrides: readonly string[],
  namespace: string,
  { kubectl }: Shell,
): readonly string[] {
  const refused = names.filter((name) => overrides.includes(name));
  if (refused.length === 0) return [];
  return [
    kubectl`annotate ${type} ${refused} -n ${namespace} --overwrite --field-manager=${manualManager} ${allowDeletionKey}=true`,
  ];
}
