import { manualManager } from '../../manual-change.ts';
import { sh } from '../../shell.ts';
import { local } from './builder.ts';
import type { Shell } from './builder.ts';

interface OfPod {
  readonly namespace: string;
  readonly pod: string;
}

interface OfContainer extends OfPod {
  readonly container: string;
}

/** `store` has the words that name StatefulSets to the plugin, with the flags that reach them. */
interface OfStore {
  readonly namespace: string;
  readonly store: readonly string[];
}

/** `verb` is the subcommand that the user runs again, with its own flags. */
interface Retry extends OfStore {
  readonly verb: readonly string[];
}

interface OfRaftCluster {
  readonly namespace: string;
  readonly raftCluster: string;
}

const described = () => undefined;

/** Steps that only the plugin's report on a store offers. No status holds them. */
export const reportCommands = {
  ShowContainerLog: local<OfContainer & { readonly isPrevious: boolean }>(
    'Reads',
    ({ namespace, pod, container, isPrevious }, { kubectl }) =>
      kubectl`logs -n ${namespace} ${pod} -c ${container} ${isPrevious ? ['--previous'] : []}`,
  ),
  QueryPods: local<OfStore>('Reads', ({ namespace, store }, { raft }) => raft`status ${store} -n ${namespace}`),
  PrintManifest: local<OfStore>('Reads', ({ namespace, store }, { raft }) => raft`init ${store} -n ${namespace}`),

  NameLogin: local<Retry & { readonly login: 'token' | 'password' }>(
    'Reads',
    (names, shell) => `${retry(names, shell)} --${names.login}-secret=NAME[:KEY]`,
  ),
  NameClientCertificate: local<Retry & { readonly needsPassword: boolean }>(
    'Reads',
    (names, shell) =>
      `${retry(names, shell)} --client-cert-secret=NAME${names.needsPassword ? ' --password-secret=NAME' : ''}`,
  ),
  // The token passes only through pipes, so it reaches no process list and no shell history.
  CopyLoggedToken: local<OfContainer & { readonly label: string; readonly secret: string }>(
    'Changes',
    ({ namespace, pod, container, label, secret }, { kubectl }) =>
      [
        kubectl`logs -n ${namespace} ${pod} -c ${container}`,
        sh`sed -n ${String.raw`s/.*${label}\([-_=A-Za-z0-9]*\).*/\1/p`}`,
        kubectl`create secret generic ${secret} -n ${namespace} --from-file=token=/dev/stdin`,
      ].join(' | '),
  ),
  UseTokenSecret: local<Retry & { readonly secret: string }>(
    'Reads',
    (names, shell) => `${retry(names, shell)} ${sh`--token-secret=${names.secret}`}`,
  ),

  LeaveObserveMode: local<OfRaftCluster>('Changes', (names, shell) =>
    patchSpec(names, { removal: { mode: 'Automatic' } }, shell),
  ),
  PlanScaleDown: local<OfRaftCluster & { readonly replicas: number }>('Changes', (names, shell) =>
    patchSpec(names, { replicas: names.replicas }, shell),
  ),

  BackUpDeletingPvcs: local<{ readonly pvcs: readonly string[] }>('Reads', described),
  CheckPeers: local<{ readonly pods: readonly string[] }>('Reads', described),
  CorrectSettings: local<{ readonly pods: readonly string[] }>('Changes', described),
  EnlargeVolumes: local<{ readonly pods: readonly string[] }>('Changes', described),
  NameLeaderStatefulSet: local<object>('Reads', described),
  RenewCertificate: local<object>('Changes', described),
  ReturnDeadPods: local<{ readonly pods: readonly string[] }>('Changes', described),
  SpreadPods: local<{ readonly pods: readonly string[] }>('Changes', described),
} as const;

function retry({ namespace, verb, store }: Retry, { raft }: Shell): string {
  return raft`${verb} ${store} -n ${namespace}`;
}

function patchSpec({ namespace, raftCluster }: OfRaftCluster, spec: object, { kubectl }: Shell): string {
  return kubectl`patch raft ${raftCluster} -n ${namespace} --field-manager=${manualManager} --type=merge -p ${JSON.stringify({ spec })}`;
}
