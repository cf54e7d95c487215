/** The steps from a new installation of Vault or OpenBao to a RaftCluster that is Ready. */
import { sh } from '../../api/shell.ts';
import { stores } from '../../api/stores.ts';
import { someOf } from '../../api/text.ts';
import { podsWithoutLiveMember } from '../../membership/checks/anonymous-checks.ts';
import type { Member, ReadResult } from '../../membership/model/evidence.ts';
import { desiredPodsOf } from '../../membership/model/observation.ts';
import { servers } from '../../controller/observe/servers.ts';
import { profiles } from '../discover/stores.ts';
import type { Workload } from '../discover/workloads.ts';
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
export function tokenCommands(inspection: Inspection, hasGuards: boolean): readonly string[] {
  const { group } = inspection.discovered;
  const [{ set, type }] = group;
  const [pod] = podsWhere(inspection, isUnsealed);
  const { identityPath } = profiles[type];
  if (identityPath === undefined || pod === undefined) return [];
  const variable = tokenVariableOf(type);
  const { namespace } = set;
  const run = (command: string) => withToken(command, pod, group[0]);
  const secret = `${set.name}-operator`;
  const store = storeWords({ ...withoutLogin(inspection.given), named: group.map((each) => each.set.name) });
  const flags = [`--token-secret=${secret}`, ...(hasGuards ? ['--guards'] : [])];
  return [
    `# ${stores[type].name} needs a policy and a token for the operator.`,
    `# Set ${variable} to the token of an administrator, and run:`,
    `${run(`policy write ${policyName} -`)} <<EOF &&`,
    `$${variable}`,
    ...policyOf(identityPath),
    'EOF',
    `token=$(echo "$${variable}" | ${run(`token create -orphan -period=24h -policy=${policyName} -field=token`)}) &&`,
    sh`printf %s "$token" | kubectl create secret generic ${secret} -n ${namespace} --from-file=token=/dev/stdin &&`,
    sh`kubectl raft init ${store} -n ${namespace} ${flags} | kubectl apply -n ${namespace} -f -`,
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
  const pods = desiredPodsOf(set);
  const uncreated = pods.filter((pod) => !snapshot.pods.has(pod));
  if (empty.length + uncreated.length === pods.length && context.raft.newest.size === empty.length) {
    if (uncreated.length === 0)
      return [`If this is a new installation, initialize one pod only: ${run(first, 'init')}`];
    // Under OrderedReady, the other pods wait for this one, also if it has lost its volume.
    const pvcs = sh`kubectl get pvc -n ${set.namespace}`;
    return [
      `Check that the pods that are not created yet (${someOf(uncreated)}) have no PVC, which could hold data: \`${pvcs}\`. ` +
        `Then initialize one pod only, if this is a new installation: \`${run(first, 'init')}\`.`,
    ];
  }
  if (unsealed === undefined) return advice;
  const host = [unsealed, snapshot.pods.get(unsealed)?.subdomain].filter(Boolean).join('.');
  const address = `${discovered.isTls ? 'https' : 'http'}://${host}:${discovered.port}`;
  return [
    ...advice,
    `Join each pod that is not initialized, unless it has retry_join: \`${run(first, 'raft', 'join', address)}\`. ` +
      `Then unseal it with the keys of ${unsealed}: \`${run(first, 'unseal')}\`.`,
  ];
}

/** What a direct query can say about a member whose ID and address name no pod, and as which no pod responds. */
export function unknownPodAdvice({ id, address }: Member, { discovered, context }: Inspection): string {
  const state = `No pod responds as this member, and its address ${address} does not name one.`;
  const candidates = podsWithoutLiveMember(context);
  const { leader } = context.state;
  if (!leader || candidates.length > 0) return `${state} It may belong to ${someOf(candidates)}, so do not remove it.`;
  const run = (command: string) => withToken(command, leader.pod, discovered.group[0]);
  return (
    `${state} Every pod runs another member. To see its last contact, pipe the token of an administrator into ` +
    `\`${run('operator raft autopilot state')}\`. If it is permanently gone, pipe the token into ` +
    `\`${run(`operator raft remove-peer ${id}`)}\`.`
  );
}

/** Runs the store's CLI in a pod, with a token from standard input. */
function withToken(command: string, pod: string, { set, type, container }: Workload): string {
  const variable = tokenVariableOf(type);
  const script = `read -r ${variable}; export ${variable}; ${servers[type].program} ${command}`;
  return sh`kubectl exec -i -n ${set.namespace} ${pod} -c ${container.name} -- sh -c ${script}`;
}

function tokenVariableOf(type: Workload['type']): string {
  return `${servers[type].program.toUpperCase()}_TOKEN`;
}

function isUnsealed(result: ReadResult): boolean {
  return result.kind === 'view' || (result.kind === 'failed' && ['unauthorized', 'forbidden'].includes(result.failure));
}

function podsWhere({ context }: Inspection, test: (result: ReadResult) => boolean): readonly string[] {
  return [...context.raft.newest].flatMap(([pod, { result }]) => (test(result) ? pod : [])).toSorted();
}
