/** What each cause in a log is called, and what to do about it. */
import { step } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import { dataPolicyOf } from '../../../membership/data/policies.ts';
import { setNameOf } from '../../../membership/diagnose/pods/not-running.ts';
import type { LogCause } from '../../../stores/common/log.ts';
import { drivers } from '../../../stores/drivers.ts';
import type { DraftReport } from '../report.ts';
import type { ContainerRun } from './containers.ts';

/** The pods with one cause, and the first of them. */
interface Affected {
  readonly pods: readonly string[];
  readonly pod: string;
  readonly run: ContainerRun;
  readonly diagnosis: DraftReport;
}

interface Remedy {
  /** Completes "Its log shows". */
  readonly shows: (peer: string | undefined) => string;
  readonly steps: (affected: Affected) => readonly Step[];
}

/** Whether a member may be replaced depends on the others, so the finding on that member or on quorum has the step. */
const leftToOthers = () => [];

export const remedies: Readonly<Record<LogCause, Remedy>> = {
  BadSetting: { shows: () => 'a bad setting', steps: badSettingSteps },
  DiskFull: { shows: () => 'a full disk', steps: fullDiskSteps },
  VolumeUnwritable: {
    shows: () => 'that it may not write to its volume',
    steps: correct("Set securityContext.fsGroup to the group of the image's user, or change the owner of the volume"),
  },
  StartScriptFails: {
    shows: () => 'that its start script has no valid member ID',
    steps: correct("Keep the volume, and write the member's ID to the script's file (member_id in Bitnami's image)"),
  },
  MemberStillListed: { shows: () => 'that it cannot add a new member beside its old one', steps: leftToOthers },
  MemberRemoved: { shows: () => 'that its member was removed', steps: leftToOthers },
  VolumeDamaged: { shows: () => 'damaged or outdated data', steps: damageSteps },
  VolumeEmpty: { shows: () => 'an empty data directory', steps: leftToOthers },
  OtherCluster: {
    shows: () => 'a peer of another cluster',
    steps: check('Find out which pods have your data before you change a volume (docs/runbooks/split-brain.md)'),
  },
  OtherNamespace: {
    shows: () => 'an address in another namespace',
    steps: copySteps(
      'If this is a restored copy',
      'stop it, because it can disturb the original. Its settings and its data both name the peers',
    ),
  },
  DuplicateName: {
    shows: () => 'a second server of its name',
    steps: copySteps(
      'If this is a restored copy',
      'stop it and correct its routes. Otherwise give each server its own name',
    ),
  },
  PeerUnreachable: {
    shows: (peer) => `that it cannot reach ${peer ?? 'any peer'}`,
    steps: check('Check what blocks the peer port, such as a network policy or a mesh'),
  },
  PeerUnresolved: {
    shows: (peer) => `that DNS has no record of ${peer}`,
    steps: check('Check the headless Service'),
  },
};

function damageSteps({ pods, run, diagnosis }: Affected): readonly Step[] {
  if (dataPolicyOf(drivers[diagnosis.store]).allowsReplacement) return leftToOthers();
  const lead =
    'Keep the volume and back it up, because it may hold the only copy of a shard (docs/guides/replace-member.md#weaviate)';
  return [
    step({ kind: 'BackUpVolume', pods: [...pods] }, { lead }),
    step(run.log, { lead: 'For the whole error, run' }),
  ];
}

function check(lead: string): Remedy['steps'] {
  return ({ pods }) => [step({ kind: 'CheckPeers', pods }, { lead })];
}

function correct(lead: string): Remedy['steps'] {
  return ({ pods, run }) => [
    step({ kind: 'CorrectSettings', pods }, { lead }),
    step(run.log, { lead: 'For the whole error, run' }),
  ];
}

function copySteps(condition: string, lead: string): Remedy['steps'] {
  return (affected) => [
    step({ kind: 'CorrectSettings', pods: affected.pods }, { condition, lead }),
    step(affected.run.log, { lead: 'For the other addresses, run' }),
  ];
}

function badSettingSteps(affected: Affected): readonly Step[] {
  const { pods, pod, diagnosis } = affected;
  const revert = diagnosis.findings
    .filter(({ subjects }) => subjects.includes(pod))
    .flatMap(({ steps }) => steps)
    .find(({ command }) => command.kind === 'RevertTemplate');
  const lead = 'Correct it in the pod template, ConfigMap or Secret, and keep the volume';
  const isOutdated = [...diagnosis.members, ...(diagnosis.otherPods ?? [])].some(
    (each) => ('pod' in each ? each.pod : each.name) === pod && each.isOutdated === true,
  );
  return [
    ...(revert ? [{ ...revert, condition: 'If the new pod template has it' }] : []),
    step(
      { kind: 'CorrectSettings', pods },
      revert ? { condition: 'Otherwise', lead: 'correct its ConfigMap or Secret' } : { lead },
    ),
    // A StatefulSet may wait forever for a pod that is not Ready, instead of updating it.
    ...(isOutdated ? restartSteps(affected, 'If the current template has corrected it') : []),
    step(affected.run.log, { lead: 'For the whole error, run' }),
  ];
}

/** A server that runs on may have turned its storage off. One that has exited starts again by itself. */
function fullDiskSteps(affected: Affected): readonly Step[] {
  const { pods, run, diagnosis } = affected;
  return [
    step({ kind: 'EnlargeVolumes', pods }, { lead: 'Enlarge the volume, and keep its data' }),
    ...(run.exit ? [] : restartSteps(affected, 'If the pod does not recover then')),
    step({ kind: 'ListPvcs', namespace: diagnosis.namespace }, { lead: 'For its size, run' }),
  ].slice(0, 2);
}

/** `restart` applies the stop rule itself, which needs a leader. */
function restartSteps({ pod, diagnosis: { namespace, members } }: Affected, condition: string): readonly Step[] {
  if (!members.some(({ role }) => role === 'leader')) return [];
  return [
    step(
      { kind: 'RestartPods', namespace, statefulSet: setNameOf(pod), pods: [pod] },
      { condition, lead: 'restart it with' },
    ),
  ];
}
