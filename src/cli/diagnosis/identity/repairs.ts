/** What to do about a changed name or address. docs/runbooks/recover-identity.md says what each repair is tested on. */
import type { Finding, FindingSource } from '../../../api/advice/finding.ts';
import type { Step, Wording } from '../../../api/advice/step.ts';
import { step } from '../../../api/advice/step.ts';
import { evidence, sentences, text } from '../../../api/advice/text.ts';
import { someOf } from '../../../api/text.ts';
import { servers } from '../../../controller/observe/servers.ts';
import { setNameOf } from '../../../membership/diagnose/pods/not-running.ts';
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
  const steps = first.kind === 'name' ? renameSteps(first, site) : addressSteps(changes, site, source !== 'Remark');
  const cause =
    first.kind === 'name' ? 'MemberRenamed' : goesByPodIp(first.present) ? 'PodIpsChanged' : 'AddressChanged';
  return [
    orNoStep(
      found(source, cause, sentences(state, ...steps), ...pods),
      `The plugin has no tested repair for this case (${runbook}).`,
    ),
  ];
}

function renameSteps(
  { present: { pod } }: IdentityChange,
  { diagnosis: { store, namespace, members }, pods }: IdentitySite,
): readonly Step[] {
  const { erasesOnRename, guide } = identitySettings[store];
  const revert = (lead: string) =>
    step(
      { kind: 'RevertTemplate', statefulSet: setNameOf(pod.name) },
      { condition: 'If a new pod template renamed it by mistake', lead },
    );
  if (!erasesOnRename) return [revert('revert that')];
  const removal = (condition: string, tail: string) =>
    step(
      { kind: 'RecoverData', namespace },
      { condition, lead: `remove the old names before another pod restarts (${guide})`, tail },
    );
  // A revert then restarts no other pod, and at least two still have their data.
  const outdated = members.filter((each) => each.isOutdated === true && each.pod !== pod.name).length;
  if (outdated >= 2 && outdated === pods.length - 1)
    return [revert('revert that, and then remove the new name'), removal('Otherwise', '.')];
  return [
    removal('Unless they run in another cluster', '. Do not revert the name: a renamed server erases its streams.'),
  ];
}

function addressSteps(
  changes: readonly IdentityChange[],
  { diagnosis, pods }: IdentitySite,
  isCause: boolean,
): readonly Step[] {
  const { store, namespace, name, members } = diagnosis;
  const leader = pods.find(({ pod }) => members.some((each) => each.pod === pod.name && each.role === 'leader'));
  if (!leader) return isCause ? addressRecovery('Unless you can give the pods their old addresses', diagnosis) : [];
  const wordings = (lead: string, index: number): Wording =>
    index === 0
      ? { condition: 'Unless the member is still at the old address', lead }
      : { lead: `Then ${lead}`, isSequel: true };
  const { readdress, guide } = identitySettings[store];
  // An update keeps the member, so it must be known to be this pod's.
  if (readdress === 'UpdateEtcdMember')
    return changes
      .filter(({ member }) => (member.runsIn ?? member.pod) !== undefined)
      .map(({ member, present }, index) =>
        step({ kind: 'UpdateEtcdMember', member: member.id, peerUrl: String(present.address) }, wordings('run', index)),
      );
  if (readdress === undefined || !isCause) return [];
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
    step(replacement, { lead: `Then advertise a DNS name (${guide}), and rejoin with`, isSequel: true }),
  ];
}

/** Without a leader, no member can be changed. */
export function addressRecovery(condition: string, { store, namespace }: DraftReport): readonly Step[] {
  const { guide } = identitySettings[store];
  const lead = `advertise DNS names, and recover the store with them (${guide})`;
  return guide === undefined ? [] : [step({ kind: 'RecoverData', namespace }, { condition, lead })];
}
