import { createHash } from 'node:crypto';

import type { Command } from '../../api/advice/command.ts';
import { render } from '../../api/advice/message.ts';
import type { Message } from '../../api/advice/message.ts';
import { sentences, text } from '../../api/advice/text.ts';
import { counted } from '../../api/text.ts';
import { explain } from '../../membership/diagnose/advice/explain.ts';
import { replacementVerdict } from '../../membership/diagnose/pods/stop-verdict.ts';
import { firstFailure } from '../../membership/model/check.ts';
import { inTermsOfFlags } from '../io/arguments.ts';
import type { Verdict } from '../io/outcome.ts';
import { reaching, viaStatefulSets } from '../io/steps.ts';
import { dataRisks, replacementChecks, rolloutOf } from './checks.ts';
import { commandsFor, scriptLine } from './commands.ts';
import { unsafe, unverified } from './procedure.ts';
import type { Objection } from './procedure.ts';
import { procedures } from './procedures.ts';
import type { Subject } from './subject.ts';

/** The field `replacement` of the JSON and YAML output. */
export interface Replacement<Words = string> {
  readonly pod: string;
  readonly verdict: Verdict;
  readonly summary: string;
  readonly notes: readonly Words[];
  /** What may be lost with the volume. Absent if nothing is, or if something else already forbids the replacement. */
  readonly losses?: readonly string[];
  /** Changes with the pod, the losses and the commands. Only if the verdict is healthy. */
  readonly plan?: string;
  /** Shell commands, to be joined with `&&`. Empty unless the verdict is healthy. */
  readonly commands: readonly Words[];
}

/** Decides whether the pod's member can be replaced now. `preview` has the arguments that repeat this decision. */
export function replacementOf(
  subject: Subject,
  acceptsLosses: boolean,
  preview: Pick<Command<'RecheckReplacement'>, 'target' | 'flags'>,
): Replacement<Message> {
  const { name: pod, namespace } = subject.pod;
  const rolling = rolloutOf(subject);
  const procedure = firstFailure(replacementChecks, subject, rolling) ?? procedures[subject.workload.type](subject);
  if ('verdict' in procedure) return refused(subject, procedure);
  const risks = dataRisks(subject);
  const passing = risks.find(({ isLasting }) => !isLasting);
  if (passing) return refused(subject, unverified(passing.message));
  const losses = [
    ...risks.map(({ message, remedy }) => render(explain(sentences(message, remedy), subject.cluster))),
    ...(procedure.losses ?? []),
  ].map((loss) => inTermsOfFlags(loss));
  const isLossy = losses.length > 0;
  if (isLossy && !acceptsLosses) {
    const advice =
      'Keep the volume, or see docs/guides/replace-member.md#data-on-one-member-only. To replace it anyway, pass --accept-data-loss.';
    return { ...refused(subject, unsafe(sentences(...losses, advice))), losses };
  }
  const verdict = replacementVerdict({ set: subject.workload.set, pod: subject.pod }, rolling, losses);
  if (!verdict) throw new TypeError(`the checks have passed, but the stop rule holds ${pod}`);
  const commands = commandsFor(subject, procedure, verdict);
  const plan = createHash('sha256')
    .update(JSON.stringify([subject.pod.uid, losses, commands.map((command) => render(command))]))
    .digest('hex')
    .slice(0, 10);
  const recheck = scriptLine({ kind: 'RecheckReplacement', namespace, pod, ...preview, plan });
  return {
    pod,
    verdict: 'healthy',
    summary: `Replacing ${pod} ${isLossy ? 'keeps quorum, but may lose data' : 'is safe now'}.`,
    notes: [
      quorumNote(subject, isLossy),
      ...losses.map((loss) => text`Accepted: ${loss}`),
      ...warnings(subject),
      ...volumeNotes(subject),
      ...procedure.notes.map((note) => forUser(note, subject)),
    ],
    ...(isLossy && { losses }),
    plan,
    commands: [recheck, ...commands],
  };
}

function refused(subject: Subject, { verdict, message }: Objection): Replacement<Message> {
  const { name: pod } = subject.pod;
  const summary = `Replacing ${pod} ${verdict === 'unknown' ? 'is not known to be safe' : 'is not safe now'}.`;
  return { pod, verdict, summary, notes: [forUser(message, subject)], commands: [] };
}

function forUser(message: Message, { inspection }: Subject): Message {
  return reaching(inTermsOfFlags(message), viaStatefulSets(inspection.given));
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
