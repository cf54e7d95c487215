import { allowDeletionKey } from '../../../deletion-guard.ts';
import { bypassKey } from '../../../disruption-guard.ts';
import { local } from '../builder.ts';

interface OfStatefulSet {
  readonly namespace: string;
  readonly statefulSet: string;
}

/** Steps after a command of the plugin was mistyped or has failed. No status holds them. */
export const usageCommands = {
  ListReasons: local<object>('Reads', (_, { raft }) => raft`explain`),
  FindStores: local<{ readonly namespace?: string | undefined }>(
    'Reads',
    ({ namespace }, { raft }) => raft`scan ${namespace === undefined ? ['-A'] : ['-n', namespace]}`,
  ),
  ListKubeconfigEntries: local<{ readonly entry: 'context' | 'cluster' | 'user' }>(
    'Reads',
    ({ entry }, { config }) => config`get-${entry}s`,
  ),
  ChooseContext: local<object>('Changes', (_, { config }) => config`use-context`),
  WithdrawBypass: local<OfStatefulSet>(
    'Changes',
    ({ namespace, statefulSet }, { kubectl }) => kubectl`annotate sts/${statefulSet} -n ${namespace} ${bypassKey}-`,
  ),
  RemoveDeletionOverride: local<{
    readonly type: 'pod' | 'pvc' | 'statefulset' | 'namespace';
    readonly names: readonly string[];
    readonly namespace: string | undefined;
  }>(
    'Changes',
    ({ type, names, namespace }, { kubectl }) =>
      kubectl`annotate ${type} ${names} ${namespace === undefined ? [] : ['-n', namespace]} ${allowDeletionKey}-`,
  ),
} as const;
