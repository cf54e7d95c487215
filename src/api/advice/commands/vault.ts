import { sh } from '../../shell.ts';
import { local } from './builder.ts';
import type { Shell } from './builder.ts';

/** Where the CLI of Vault or OpenBao runs. */
export interface VaultCli {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly program: string;
}

interface TokenSecret {
  readonly namespace: string;
  readonly secret: string;
}

const vaultPolicyName = 'raftcluster-operator';

/** Steps of the plugin for Vault and OpenBao. Tokens pass only through standard input, so no process list or audit log has them. */
export const vaultCommands = {
  InitializeVault: local<VaultCli>('Changes', (cli, shell) => interactive(cli, ['init'], shell)),
  UnsealVault: local<VaultCli>('Changes', (cli, shell) => interactive(cli, ['unseal'], shell)),
  JoinVault: local<VaultCli & { readonly address: string }>('Changes', (cli, shell) =>
    interactive(cli, ['raft', 'join', cli.address], shell),
  ),
  ShowAutopilotState: local<VaultCli>('Reads', (cli, shell) => withToken(cli, 'operator raft autopilot state', shell)),
  RemoveVaultPeer: local<VaultCli & { readonly member: string }>('MayLoseQuorum', (cli, shell) =>
    withToken(cli, sh`operator raft remove-peer ${cli.member}`, shell),
  ),

  // The lines of one script, in their order. The token and the policy follow the first as a here-document.
  WriteVaultPolicy: local<VaultCli>(
    'Changes',
    (cli, shell) => `${withToken(cli, `policy write ${vaultPolicyName} -`, shell)} <<EOF &&`,
  ),
  CreateVaultToken: local<VaultCli>('Changes', (cli, shell) => {
    const create = withToken(cli, `token create -orphan -period=24h -policy=${vaultPolicyName} -field=token`, shell);
    return `token=$(echo "$${tokenVariableOf(cli)}" | ${create}) &&`;
  }),
  StoreVaultToken: local<TokenSecret>(
    'Changes',
    ({ namespace, secret }, { kubectl }) =>
      `printf %s "$token" | ${kubectl`create secret generic ${secret} -n ${namespace} --from-file=token=/dev/stdin`} &&`,
  ),
  ApplyVaultManifest: local<TokenSecret & { readonly store: readonly string[]; readonly hasGuards: boolean }>(
    'Changes',
    ({ namespace, secret, store, hasGuards }, { kubectl, raft }) =>
      [
        raft`init ${store} -n ${namespace} --token-secret=${secret} ${hasGuards ? ['--guards'] : []}`,
        kubectl`apply -n ${namespace} -f -`,
      ].join(' | '),
  ),
} as const;

export function tokenVariableOf({ program }: Pick<VaultCli, 'program'>): string {
  return `${program.toUpperCase()}_TOKEN`;
}

function interactive({ namespace, pod, container, program }: VaultCli, words: readonly string[], { kubectl }: Shell) {
  return kubectl`exec -it -n ${namespace} ${pod} -c ${container} -- ${program} operator ${words}`;
}

function withToken(cli: VaultCli, words: string, { kubectl }: Shell): string {
  const variable = tokenVariableOf(cli);
  const script = `read -r ${variable}; export ${variable}; ${cli.program} ${words}`;
  return kubectl`exec -i -n ${cli.namespace} ${cli.pod} -c ${cli.container} -- sh -c ${script}`;
}
