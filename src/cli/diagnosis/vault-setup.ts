/** The steps from a new installation of Vault or OpenBao to a RaftCluster that is Ready. */
import type { OtherCommand } from '../../api/advice/command.ts';
import { tokenVariableOf } from '../../api/advice/commands/vault.ts';
import type { VaultCli } from '../../api/advice/commands/vault.ts';
import type { Finding } from '../../api/advice/finding.ts';
import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { evidence, sentences, text } from '../../api/advice/text.ts';
import { stores } from '../../api/stores.ts';
import type { StoreType } from '../../api/stores.ts';
import { someOf } from '../../api/text.ts';
import { podsWithoutLiveMember } from '../../membership/checks/anonymous-checks.ts';
import type { Member, ReadResult } from '../../membership/model/evidence.ts';
import { desiredPodsOf } from '../../membership/model/observation.ts';
import { servers } from '../../controller/observe/servers.ts';
import { profiles } from '../discover/stores.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { storeWords, withoutLogin } from '../io/repeated-flags.ts';
import { serverPods } from '../kube/server-pods.ts';
import type { Snapshot } from '../kube/snapshot.ts';
import { found, orNoStep } from './findings.ts';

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

/** A script that creates the policy and the token's Secret, and applies the RaftCluster. Empty for other stores, and until a pod is unsealed. */
export function tokenCommands(inspection: Inspection, hasGuards: boolean): readonly Message[] {
  const { group } = inspection.discovered;
  const [{ set, type }] = group;
  const [pod] = podsWhere(inspection, isUnsealed);
  const { identityPath } = profiles[type];
  if (identityPath === undefined || pod === undefined) return [];
  const cli = cliIn(pod, inspection);
  const variable = tokenVariableOf(cli);
  const secret = { namespace: set.namespace, secret: `${set.name}-operator` };
  const store = storeWords({ ...withoutLogin(inspection.given), named: group.map((each) => each.set.name) });
  const line = (command: OtherCommand) => text`${step(command, { lead: '', form: 'bare', tail: '' })}`;
  return [
    `# ${stores[type].name} needs a policy and a token for the operator.`,
    `# Set ${variable} to the token of an administrator, and run:`,
    line({ kind: 'WriteVaultPolicy', ...cli }),
    `$${variable}`,
    ...policyOf(identityPath),
    'EOF',
    line({ kind: 'CreateVaultToken', ...cli }),
    line({ kind: 'StoreVaultToken', ...secret }),
    line({ kind: 'ApplyVaultManifest', ...secret, store, hasGuards }),
  ];
}

/** How to initialize, join and unseal the pods that need it. Empty for other stores. */
export function startFindings(inspection: Inspection): readonly Finding[] {
  if (profiles[inspection.discovered.group[0].type].identityPath === undefined) return [];
  const sealed = podsWhere(inspection, (result) => result.kind === 'failed' && result.failure === 'sealed');
  const empty = podsWhere(inspection, (result) => result.kind === 'notClustered' && result.usesRaft === undefined);
  const start = empty
    .slice(0, 1)
    .flatMap((pod) => initAdvice(pod, empty, inspection) ?? joinAdvice(pod, inspection) ?? []);
  return [
    ...sealed.slice(0, 1).map((pod) => sealedFinding(cliIn(pod, inspection), sealed)),
    ...start.map((message) => found('Access', 'VaultUninitialized', message, ...empty)),
  ];
}

/** How to unseal the pods that the operator reports as sealed. */
export function unsealFindings(store: StoreType, sealed: readonly string[], snapshot: Snapshot): readonly Finding[] {
  const pods = serverPods(store, snapshot).filter(({ pod }) => sealed.includes(pod.name));
  const names = pods.map(({ pod }) => pod.name);
  const site = { namespace: snapshot.namespace, program: servers[store].program };
  return pods
    .slice(0, 1)
    .map(({ pod, server }) => sealedFinding({ ...site, pod: pod.name, container: server.name }, names));
}

function sealedFinding(cli: VaultCli, pods: readonly string[]): Finding {
  const unseal = step({ kind: 'UnsealVault', ...cli }, { lead: 'Unseal each sealed pod:', form: 'bare', tail: '' });
  return found('Access', 'VaultSealed', text`${unseal}`, ...pods);
}

/** A pod that did not respond may hold the data, and initializing another would start a second cluster. */
function initAdvice(pod: string, empty: readonly string[], inspection: Inspection): Message | undefined {
  const { discovered, snapshot, context } = inspection;
  const [{ set }] = discovered.group;
  const pods = desiredPodsOf(set);
  const uncreated = pods.filter((each) => !snapshot.pods.has(each));
  if (empty.length + uncreated.length !== pods.length || context.raft.newest.size !== empty.length) return undefined;
  const init = { kind: 'InitializeVault', ...cliIn(pod, inspection) } as const;
  if (uncreated.length === 0)
    return text`${step(init, { condition: 'If this is a new installation', lead: 'initialize one pod only:', form: 'bare', tail: '' })}`;
  // Under OrderedReady, the other pods wait for this one, also if it has lost its volume.
  return sentences(
    step(
      { kind: 'ListPvcs', namespace: set.namespace },
      {
        lead: `Check that the pods that are not created yet (${someOf(uncreated)}) have no PVC, which could hold data:`,
      },
    ),
    step(init, { lead: 'Then initialize one pod only, if this is a new installation:', isSequel: true }),
  );
}

function joinAdvice(pod: string, inspection: Inspection): Message | undefined {
  const { discovered, snapshot } = inspection;
  const [unsealed] = podsWhere(inspection, isUnsealed);
  if (unsealed === undefined) return undefined;
  const host = [unsealed, snapshot.pods.get(unsealed)?.subdomain].filter(Boolean).join('.');
  const address = `${discovered.isTls ? 'https' : 'http'}://${host}:${discovered.port}`;
  const cli = cliIn(pod, inspection);
  return sentences(
    step(
      { kind: 'JoinVault', ...cli, address },
      { lead: 'Join each pod that is not initialized, unless it has retry_join:' },
    ),
    step({ kind: 'UnsealVault', ...cli }, { lead: `Then unseal it with the keys of ${unsealed}:`, isSequel: true }),
  );
}

/** What a direct query can say about a member whose ID and address name no pod, and as which no pod responds. */
export function unknownPodFinding({ id, address }: Member, name: string, inspection: Inspection): Finding {
  const state = text`No pod responds as this member, and its address ${evidence('the store', address)} does not name one.`;
  const candidates = podsWithoutLiveMember(inspection.context);
  const { leader } = inspection.context.state;
  const finding = (advice: Message) => found('Pod', 'IdentityAmbiguous', sentences(state, advice), name);
  if (!leader || candidates.length > 0)
    return orNoStep(
      finding(`It may belong to ${someOf(candidates)}, so do not remove it.`),
      'A member can be assessed only once every pod responds.',
    );
  const cli = cliIn(leader.pod, inspection);
  return finding(
    sentences(
      'Every pod runs another member.',
      step(
        { kind: 'ShowAutopilotState', ...cli },
        { lead: 'To see its last contact, pipe the token of an administrator into' },
      ),
      step(
        { kind: 'RemoveVaultPeer', ...cli, member: id },
        { condition: 'If it is permanently gone', lead: 'pipe the token into' },
      ),
    ),
  );
}

function cliIn(pod: string, { discovered }: Inspection): VaultCli {
  const [{ set, type, container }] = discovered.group;
  return { namespace: set.namespace, pod, container: container.name, program: servers[type].program };
}

function isUnsealed(result: ReadResult): boolean {
  return result.kind === 'view' || (result.kind === 'failed' && ['unauthorized', 'forbidden'].includes(result.failure));
}

function podsWhere({ context }: Inspection, test: (result: ReadResult) => boolean): readonly string[] {
  return [...context.raft.newest].flatMap(([pod, { result }]) => (test(result) ? pod : [])).toSorted();
}
