/** The steps from a new installation of Vault or OpenBao to a RaftCluster that is Ready. */
import { sh } from '../../api/shell.ts';
import { stores } from '../../api/stores.ts';
import type { ReadResult } from '../../membership/model/evidence.ts';
import { servers } from '../../controller/observe/servers.ts';
import { profiles } from '../discover/stores.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { storeWords, withoutLogin } from '../io/printed-commands.ts';

const policyName = 'raftcluster-operator';

function policyOf(identityPath: string): readonly string[] {
  const rule = (path: string, capability: string) =>
    `path ${`"${path}"`.padEnd(34)} { capabilities = ["${capability}"] }`;
  return [
    ...['sys/storage/raft/configuration', 'sys/storage/raft/autopilot/state', identityPath].map((path) =>
      rule(path, 'read'),
    ),
    rule('sys/storage/raft/remove-peer', 'update'),
  ];
}

/**
 * Shell commands that create the policy and the token's Secret, and apply the RaftCluster. Empty for other stores, and until
 * a pod is unsealed. Tokens pass only through standard input, so they reach no process list and no audit log of Kubernetes.
 */
export function tokenCommands(inspection: Inspection): readonly string[] {
  const { group } = inspection.discovered;
  const [{ set, type, container }] = group;
  const [pod] = podsWhere(inspection, isUnsealed);
  const { program: cli } = servers[type];
  const { identityPath } = profiles[type];
  if (identityPath === undefined || pod === undefined) return [];
  const variable = `${cli.toUpperCase()}_TOKEN`;
  const { namespace } = set;
  const run = (command: string) => {
    const script = `read -r ${variable}; export ${variable}; ${cli} ${command}`;
    return sh`kubectl exec -i -n ${namespace} ${pod} -c ${container.name} -- sh -c ${script}`;
  };
  const secret = `${set.name}-operator`;
  const store = storeWords({ ...withoutLogin(inspection.given), named: group.map((each) => each.set.name) });
  return [
    `# ${stores[type].name} needs a policy and a token for the operator.`,
    `# Set ${variable} to the token of an administrator, and run:`,
    `${run(`policy write ${policyName} -`)} <<EOF &&`,
    `$${variable}`,
    ...policyOf(identityPath),
    'EOF',
    `token=$(echo "$${variable}" | ${run(`token create -orphan -period=24h -policy=${policyName} -field=token`)}) &&`,
    sh`printf %s "$token" | kubectl create secret generic ${secret} -n ${namespace} --from-file=token=/dev/stdin &&`,
    sh`kubectl raft init ${store} -n ${namespace} --token-secret=${secret} | kubectl apply -n ${namespace} -f -`,
  ];
}

/** How to initialize, join and unseal the pods that need it. Empty for other stores. */
export function startAdvice(inspection: Inspection): readonly string[] {
  const { discovered, snapshot, context } = inspection;
  const [{ set, type, container }] = discovered.group;
  const { program: cli } = servers[type];
  const { identityPath } = profiles[type];
  if (identityPath === undefined) return [];
  const run = (pod: string, ...command: readonly string[]) =>
    sh`kubectl exec -it -n ${set.namespace} ${pod} -c ${container.name} -- ${cli} operator ${command}`;
  const empty = podsWhere(inspection, (result) => result.kind === 'notClustered' && result.usesRaft === undefined);
  const [sealed] = podsWhere(inspection, (result) => result.kind === 'failed' && result.failure === 'sealed');
  const [unsealed] = podsWhere(inspection, isUnsealed);
  const advice = sealed === undefined ? [] : [`Unseal each sealed pod: ${run(sealed, 'unseal')}`];
  const [first] = empty;
  if (first === undefined) return advice;
  // A pod that did not respond may hold the data, and initializing another would start a second cluster.
  if (empty.length === set.replicas && context.raft.newest.size === empty.length)
    return [`If this is a new installation, initialize one pod only: ${run(first, 'init')}`];
  if (unsealed === undefined) return advice;
  const host = [unsealed, snapshot.pods.get(unsealed)?.subdomain].filter(Boolean).join('.');
  const address = `${discovered.isTls ? 'https' : 'http'}://${host}:${discovered.port}`;
  return [
    ...advice,
    `Join each pod that is not initialized, unless it has retry_join: \`${run(first, 'raft', 'join', address)}\`. ` +
      `Then unseal it with the keys of ${unsealed}: \`${run(first, 'unseal')}\`.`,
  ];
}

function isUnsealed(result: ReadResult): boolean {
  return result.kind === 'view' || (result.kind === 'failed' && ['unauthorized', 'forbidden'].includes(result.failure));
}

function podsWhere({ context }: Inspection, test: (result: ReadResult) => boolean): readonly string[] {
  return [...context.raft.newest].flatMap(([pod, { result }]) => (test(result) ? pod : [])).toSorted();
}
