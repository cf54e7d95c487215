import { stored } from './builder.ts';
import { named } from './names.ts';

/** Steps that concern a guard or a guarded rollout. */
export const guardCommands = {
  RestoreGuard: stored(
    'Changes',
    named('namespace', 'raftCluster'),
    ({ namespace, raftCluster }, { raft }) => raft`guard restore ${raftCluster} -n ${namespace}`,
  ),
} as const;
