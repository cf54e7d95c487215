import type { Message } from '../../../api/advice/message.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import type { CommandOutcome } from '../../io/outcome.ts';
import { withoutBackup } from '../read/volumes.ts';
import { riskRefusal } from './consent.ts';
import { planFor } from './plan.ts';
import { unsafe } from './procedure.ts';
import type { Objection } from './procedure.ts';
import { requestStep } from '../request.ts';
import type { PodToReplace } from '../read/subject.ts';

/** The field `replacement` of the JSON and YAML output of `status --replace`. */
export interface Replacement<Words = string> {
  readonly pod: string;
  readonly verdict: CommandOutcome;
  readonly summary: string;
  readonly notes: readonly Words[];
  /** What may be lost with the volume. Absent if nothing is, or if something else already forbids the replacement. */
  readonly losses?: readonly string[];
  /** Changes with the pod, its member and the losses. Only if the verdict is healthy. */
  readonly plan?: string;
  /** Shell commands, to be joined with `&&`. Empty unless the verdict is healthy. */
  readonly commands: readonly Words[];
}

/** A script gets a command that cannot prompt, runs only this plan, and leaves steps such as unsealing to the script. */
export function previewReplacement(
  subject: PodToReplace,
  acceptsLosses: boolean,
  isForScript: boolean,
): Replacement<Message> {
  const { name: pod, namespace } = subject.pod;
  const keeping = planFor(subject);
  // With a loss, every volume that can be kept is kept.
  const noBackup = 'unkept' in keeping && keeping.unkept.length > 0 && keeping.losses.length === 0;
  const plan = noBackup ? planFor({ ...subject, volumes: withoutBackup(subject.volumes) }) : keeping;
  if ('verdict' in plan) return refused(pod, plan);
  const { id, losses, unkept, notes } = plan;
  const isLossy = losses.length > 0;
  if (isLossy && !acceptsLosses) return { ...refused(pod, unsafe(riskRefusal({ losses, unkept: [] }))), losses };
  const isStated = plan.data.kind === 'vouched' || ['declared', 'vouched'].includes(plan.procedure.joins.kind);
  const safety = isStated ? 'is safe now, if what you state is true' : 'is safe now';
  const flags = [
    ...(isLossy ? ['--accept-data-loss'] : []),
    ...(noBackup ? ['--no-backup'] : []),
    ...(isForScript ? ['--yes', '--no-wait', `--plan=${id}`] : []),
  ];
  return {
    pod,
    verdict: 'healthy',
    summary: `Replacing ${pod} ${isLossy ? 'keeps quorum, but may lose data' : safety}.`,
    notes: [...notes, ...unkept, ...losses.map((loss) => text`Accepted: ${loss}`)],
    ...(isLossy && { losses }),
    plan: id,
    commands: [sentences(requestStep(namespace, subject.request, { lead: '', form: 'bare', tail: '' }, flags))],
  };
}

function refused(pod: string, objection: Objection): Replacement<Message> {
  const { verdict, message } = objection;
  return { pod, verdict, summary: refusalSummary(pod, objection), notes: [message], commands: [] };
}

export function refusalSummary(pod: string, { verdict }: Objection): string {
  return `Replacing ${pod} ${verdict === 'unknown' ? 'is not known to be safe' : 'is not safe now'}.`;
}
