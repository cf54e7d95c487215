import { sh } from '../../../shell.ts';
import { local } from '../builder.ts';
import type { Shell } from '../builder.ts';

/** Where a store's client runs. */
export interface ClientPod {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}

/** How etcdctl reaches one member. */
export interface Etcdctl extends ClientPod {
  readonly endpoint: string;
  /** etcdctl refuses an option that is given both as a flag and as a variable. */
  readonly hasEndpointsVariable: boolean;
  /** Paths in the container, by option. */
  readonly files: Readonly<Record<string, string>>;
  readonly login: { readonly user: string; readonly secret: string; readonly key: string } | undefined;
}

interface InEtcd {
  readonly client: Etcdctl;
}

interface InBao {
  readonly client: ClientPod;
}

/** The lines of a replacement that run a store's client in one of its pods. No status holds them. */
export const storeClientCommands = {
  ExecEtcdListMembers: local<InEtcd>('Reads', ({ client }, shell) => etcdctl(client, 'member list', shell)),
  ExecEtcdMoveLeader: local<InEtcd & { readonly to: string }>('Changes', ({ client, to }, shell) =>
    etcdctl(client, sh`move-leader ${to}`, shell),
  ),
  // etcd refuses to remove a live member while another has been connected for less than 5 s.
  ExecEtcdRemoveMember: local<InEtcd & { readonly member: string; readonly isLive: boolean }>(
    'MayLoseQuorum',
    ({ client, member, isLive }, shell) => {
      const remove = etcdctl(client, sh`member remove ${member}`, shell);
      return isLive ? retried(remove, 3) : remove;
    },
  ),
  ExecEtcdDisarmAlarms: local<InEtcd>('Changes', ({ client }, shell) => etcdctl(client, 'alarm disarm', shell)),
  ExecEtcdAddLearner: local<InEtcd & { readonly name: string; readonly peerUrl: string }>(
    'Changes',
    ({ client, name, peerUrl }, shell) => {
      const add = etcdctl(client, sh`member add ${name} --learner --peer-urls=${peerUrl}`, shell);
      // A pipeline has the exit status of its last command.
      return `learner=$(${add} | awk '$1 == "Member" { print $2; added = 1 } END { exit !added }')`;
    },
  ),
  // Without `member`, the one that `ExecEtcdAddLearner` has added.
  ExecEtcdPromoteLearner: local<InEtcd & { readonly member?: string }>('Changes', ({ client, member }, shell) =>
    retried(etcdctl(client, `member promote ${member === undefined ? '"$learner"' : sh`${member}`}`, shell), 120),
  ),
  ExecBaoListPeers: local<InBao>('Reads', ({ client }, shell) => bao(client, 'operator raft list-peers', shell)),
  // The request fails during the election that follows the stop of the active node.
  ExecBaoRemovePeer: local<InBao & { readonly member: string }>('MayLoseQuorum', ({ client, member }, shell) =>
    retried(bao(client, sh`operator raft remove-peer ${member}`, shell), 12),
  ),
} as const;

function etcdctl(client: Etcdctl, args: string, { kubectl }: Shell): string {
  const { namespace, pod, container, endpoint, hasEndpointsVariable, login } = client;
  const files = Object.entries(client.files).map(([option, path]) => `--${option}=${path}`);
  const program = hasEndpointsVariable
    ? sh`env ${`ETCDCTL_ENDPOINTS=${endpoint}`} etcdctl ${files}`
    : sh`etcdctl --endpoints=${endpoint} ${files}`;
  const target = [pod, '-n', namespace, '-c', container];
  if (!login) return `${kubectl`exec ${target} --`} ${program} ${args}`;
  // Through standard input, the password reaches no process list and no audit log.
  const template = `{{index .data ${JSON.stringify(login.key)} | base64decode}}`;
  const read = kubectl`get secret ${login.secret} -n ${namespace} -o go-template=${template}`;
  const exec = kubectl`exec -i ${target} -- sh -c ${'ETCDCTL_USER="$0:$(cat)" exec "$@"'} ${login.user}`;
  return `${read} | ${exec} ${program} ${args}`;
}

function bao({ namespace, pod, container }: ClientPod, args: string, { kubectl }: Shell): string {
  // Through standard input, the token reaches no process list and no audit log.
  const exec = kubectl`exec -i ${pod} -n ${namespace} -c ${container} -- sh -c ${'BAO_TOKEN=$(cat) exec "$0" "$@"'}`;
  return `printf %s "$BAO_TOKEN" | ${exec} bao ${args}`;
}

/** Repeats a command every 5 s, and fails if no attempt succeeds. */
function retried(command: string, attempts: number): string {
  return `for try in $(seq ${attempts}); do ${command} && break; sleep 5; false; done`;
}
