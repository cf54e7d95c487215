/** What to do about a changed name or address. docs/runbooks/recover-identity.md says what each repair is tested on. */
import type { Finding, FindingSource } from '../../../api/advice/finding.ts';
import type { Step, Wording } from '../../../api/advice/step.ts';
import { step } from '../../../api/advice/step.ts';
import { evidence, sentences, text } from '../../../api/advice/text.ts';
import { someOf } from '../../../api/text.ts';
import { servers } from '../../../controller/observe/servers.ts';
import { found, orNoStep } from '../findings.ts';
import type { DraftReport } from '../report.ts';
import type { Subject } from '../subject.ts';
import { goesByPodIp } from './compare.ts';
import type { IdentityChange } from './compare.ts';
import type { PresentIdentity } from './present.ts';
import { identitySettings } from './settings.ts';

export interface IdentitySite {
  readonly diagnosis: DraftReport;
  readonly subject: Subject;
  readonly pods: readonly PresentIdentity[];
}

const runbook = 'docs/runbooks/recover-identity.md';
const unlessElsewhere = 'Unless the old members run in another cluster';

/** One finding for changes of one kind. Members without a pod are paired arbitrarily, so it lists each side by itself. */
export function changeFindings(
  changes: readonly IdentityChange[],
  source: FindingSource,
  site: IdentitySite,
): readonly Finding[] {
  const [first] = changes;
  if (!first) return [];
  const pods = changes.map(({ present }) => present.pod.name);
  const before = evidence('the store', someOf(changes.map((each) => each.before)));
  const after = evidence('the pod', someOf(changes.map((each) => each.after)));
  const state = text`The ${first.kind} of ${someOf(pods)} has changed: the store lists ${before}, and ${pods.length === 1 ? 'the pod has' : 'the pods have'} ${after}.`;
  const steps = first.kind === 'name' ? renameSteps(site) : addressSteps(changes, site);
  const cause =
    first.kind === 'name' ? 'MemberRenamed' : goesByPodIp(first.present) ? 'PodIpsChanged' : 'AddressChanged';
  return [
    orNoStep(
      found(source, cause, sentences(state, ...steps), ...pods),
      `No repair is tested on this store (${runbook}).`,
    ),
  ];
}

function renameSteps({
  diagnosis: {
    store,
    namespace,
    statefulSets: [statefulSet = ''],
  },
}: IdentitySite): readonly Step[] {
  const { erasesOnRename, section } = identitySettings[store];
  if (!erasesOnRename)
    return [
      step(
        { kind: 'RevertTemplate', statefulSet },
        { condition: 'If a new pod template renamed it', lead: 'revert that' },
      ),
    ];
  const tail = '. Do not revert the name: a renamed server erases its streams.';
  return [
    step(
      { kind: 'RecoverData', namespace },
      { condition: unlessElsewhere, lead: `remove them before another pod restarts (${runbook}#${section})`, tail },
    ),
  ];
}

function addressSteps(changes: readonly IdentityChange[], { diagnosis, pods }: IdentitySite): readonly Step[] {
  const { store, namespace, name, members } = diagnosis;
  const leader = pods.find(({ pod }) => members.some((each) => each.pod === pod.name && each.role === 'leader'));
  if (!leader) return addressRecovery('Unless you can give the pods their old addresses', diagnosis);
  const wordings = (lead: string, index: number): Wording =>
    index === 0
      ? { condition: 'Unless the member is still at the old address', lead }
      : { lead: `Then ${lead}`, isSequel: true };
  const { readdress, section } = identitySettings[store];
  // An update keeps the member, so it must be known to be this pod's.
  if (readdress === 'UpdateEtcdMember')
    return changes
      .filter(({ member }) => (member.runsIn ?? member.pod) !== undefined)
      .map(({ member, present }, index) =>
        step({ kind: 'UpdateEtcdMember', member: member.id, peerUrl: String(present.address) }, wordings('run', index)),
      );
  const isAnyLive = changes.some(({ member }) => members.some(({ id, state }) => id === member.id && state === 'live'));
  if (readdress === undefined || isAnyLive) return [];
  const cli = { namespace, pod: leader.pod.name, container: leader.container, program: servers[store].program };
  const replacement = {
    kind: 'ReplaceMember',
    namespace,
    raftCluster: name,
    pods: changes.map(({ present }) => present.pod.name),
  } as const;
  return [
    ...changes.map(({ member }, index) =>
      step(
        { kind: 'RemoveVaultPeer', ...cli, member: member.id },
        wordings('pipe the token of an administrator into', index),
      ),
    ),
    step(replacement, { lead: `Then advertise a DNS name (${runbook}#${section}), and rejoin with`, isSequel: true }),
  ];
}

/** Without a leader, no member can be changed. */
export function addressRecovery(condition: string, { store, namespace }: DraftReport): readonly Step[] {
  const { section } = identitySettings[store];
  const lead = `advertise DNS names, and recover the store with them (${runbook}#${section})`;
  return section === undefined ? [] : [step({ kind: 'RecoverData', namespace }, { condition, lead })];
}
