import { createHash } from 'node:crypto';

import { counted } from '../../api/text.ts';
import { firstFailure } from '../../membership/model/check.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import type { Verdict } from '../io/outcome.ts';
import { dataRisks, replacementChecks, rolloutOf } from './checks.ts';
import { commandsFor } from './commands.ts';
import { unsafe, unverified } from './procedure.ts';
import type { Objection } from './procedure.ts';
import { procedures } from './procedures.ts';
import type { Subject } from './subject.ts';

/** The field `replacement` of the JSON and YAML output. */
export interface Replacement {
  readonly pod: string;
  readonly verdict: Verdict;
  readonly summary: string;
  readonly notes: readonly string[];
  /** What may be lost with the volume. Absent if nothing is, or if something else already forbids the replacement. */
  readonly losses?: readonly string[];
  /** Changes with the pod, the losses and the commands. Only if the verdict is healthy. */
  readonly plan?: string;
  /** Shell commands, to be joined with `&&`. Empty unless the verdict is healthy. */
  readonly commands: readonly string[];
}

/** Decides whether the pod's member can be replaced now. `preview` is the command line that repeats this decision. */
export function replacementOf(subject: Subject, acceptsLosses: boolean, preview: string): Replacement {
  const { name: pod } = subject.pod;
  const procedure =
    firstFailure(replacementChecks, subject, rolloutOf(subject)) ?? procedures[subject.workload.type](subject);
  if ('verdict' in procedure) return refused(pod, procedure);
  const risks = dataRisks(subject);
  const passing = risks.find(({ isLasting }) => !isLasting);
  if (passing) return refused(pod, unverified(passing.message));
  const losses = [...risks.map(({ message }) => message), ...(procedure.losses ?? [])].map(inTermsOfFlags);
  const isLossy = losses.length > 0;
  if (isLossy && !acceptsLosses) {
    const advice =
      'Keep the volume, or see docs/guides/replace-member.md#data-on-one-member-only. To replace it anyway, pass --accept-data-loss.';
    return { ...refused(pod, unsafe([...losses, advice].join(' '))), losses };
  }
  const commands = commandsFor(subject, procedure);
  const plan = createHash('sha256')
    .update(JSON.stringify([subject.pod.uid, losses, commands]))
    .digest('hex')
    .slice(0, 10);
  // The commands may be pasted long after they were printed, or twice.
  const recheck = `${preview} -o json | grep ${plan} >/dev/null || ! echo 'The state has changed. Run the preview again.'`;
  return {
    pod,
    verdict: 'healthy',
    summary: `Replacing ${pod} ${isLossy ? 'keeps quorum, but may lose data' : 'is safe now'}.`,
    notes: [
      quorumNote(subject, isLossy),
      ...losses.map((loss) => `Accepted: ${loss}`),
      ...warnings(subject),
      ...volumeNotes(subject),
      ...procedure.notes,
    ],
    ...(isLossy && { losses }),
    plan,
    commands: [recheck, ...commands],
  };
}

function refused(pod: string, { verdict, message }: Objection): Replacement {
  const summary = `Replacing ${pod} ${verdict === 'unknown' ? 'is not known to be safe' : 'is not safe now'}.`;
  return { pod, verdict, summary, notes: [inTermsOfFlags(message)], commands: [] };
}

function quorumNote({ cluster, members }: Subject, isLossy: boolean): string {
  const { liveVoters, quorum } = cluster.context.raft;
  const others = liveVoters.filter((id) => !members.some((member) => member.id === id)).length;
  return `${counted(others, 'other voter')} ${others === 1 ? 'is' : 'are'} live (quorum: ${quorum})${isLossy ? '' : ', with all committed data'}.`;
}

function warnings({ pod, members, isStranded }: Subject): readonly string[] {
  return [
    members.length === 0 &&
      `Pod ${pod.name} is not a member. If it ever ran as a cluster of its own, back up its volume first.`,
    isStranded &&
      `The node of ${pod.name} does not respond, so the pod is force-deleted. Make sure that the node is off.`,
  ].filter((warning) => warning !== false);
}

function volumeNotes({ volumes: { data, others } }: Subject): readonly string[] {
  return [
    ...data.flatMap(({ name, volume, isVolumeHidden, nextClass }) => [
      volume !== undefined && `PersistentVolume ${volume} is kept as a backup until you delete it.`,
      isVolumeHidden === true &&
        `You may not read the volume of PVC ${name}, so the commands do not keep it as a backup.`,
      nextClass !== undefined && `The new PVC ${name} gets the storage class ${nextClass}.`,
    ]),
    ...others.map((name) => `PVC ${name} is kept. If it ties the pod to a dead node, delete it too.`),
  ].filter((note) => note !== false);
}
