/** Decides whether a pod's member can be replaced now. The preview and every step of `replace` rest on this. */
import { createHash } from 'node:crypto';

import { render } from '../../../api/advice/message.ts';
import type { Message } from '../../../api/advice/message.ts';
import { sentences } from '../../../api/advice/text.ts';
import { someOf } from '../../../api/text.ts';
import { uncomparedGroupsOf } from '../../../membership/data/fuller-copies.ts';
import { explain } from '../../../membership/diagnose/advice/explain.ts';
import { firstFailure } from '../../../membership/model/check.ts';
import { inTermsOfFlags } from '../../io/arguments.ts';
import { reaching, viaStatefulSets } from '../../io/steps.ts';
import type { NeededFlag } from '../request.ts';
import { dataOnlyOnVolume, replacementChecks, rolloutOf } from './checks.ts';
import { dataEvidence, describeData } from './data-evidence.ts';
import type { DataEvidence } from './data-evidence.ts';
import { describeJoin } from './join-evidence.ts';
import { unverified } from './procedure.ts';
import type { Objection, Procedure } from './procedure.ts';
import { procedures } from './procedures.ts';
import { volumeNotes } from './volume-notes.ts';
import type { PodToReplace } from '../read/subject.ts';

export interface ReplacementPlan {
  /** Changes with the pod, its member and what the user has to accept. */
  readonly id: string;
  readonly data: DataEvidence;
  readonly procedure: Procedure;
  /** What the store may lose with the volume. */
  readonly losses: readonly string[];
  /** Why the old volume cannot be kept. */
  readonly unkept: readonly string[];
  readonly notes: readonly Message[];
}

export function planFor(subject: PodToReplace): ReplacementPlan | Objection {
  const { pod, members, workload, volumes, record, cluster } = subject;
  const data = firstFailure(replacementChecks, subject, rolloutOf(subject)) ?? dataEvidence(subject);
  if ('verdict' in data) return { ...data, message: forUser(data.message, subject) };
  const procedure = procedures[workload.type](subject);
  if ('verdict' in procedure) return { ...procedure, message: forUser(procedure.message, subject) };
  // A stopped pod cannot list its data.
  const known = subject.wasStopped ? record?.losses : undefined;
  const risks = known ? [] : dataOnlyOnVolume(subject);
  const passing = risks.find(({ isLasting }) => !isLasting);
  if (passing) return unverified(forUser(passing.message, subject));
  const losses =
    known ??
    [
      ...risks.map(({ message, remedy }) => render(explain(sentences(message, remedy), subject.cluster))),
      ...(procedure.losses ?? []),
    ].map((loss) => inTermsOfFlags(loss));
  const { unkept } = volumes;
  const id = createHash('sha256')
    .update(JSON.stringify([pod.uid, members.map((member) => member.id), losses, unkept, subject.isStranded]))
    .digest('hex')
    .slice(0, 10);
  const uncompared = subject.isLive ? members.flatMap((each) => uncomparedGroupsOf(each.id, cluster.context)) : [];
  const notes = [
    describeData(data, subject, losses.length > 0 || uncompared.length > 0),
    ...describeUncompared(pod.name, uncompared),
    ...warnings(subject),
    ...volumeNotes(volumes),
    describeJoin(procedure.joins),
    ...procedure.notes.map((note) => forUser(note, subject)),
  ];
  return { id, data, procedure, losses, unkept, notes };
}

/** The plan as it is once the user has passed every flag that lifts an objection, and those flags. */
export function planWithWaivers(subject: PodToReplace): {
  readonly plan: ReplacementPlan | Objection;
  readonly waivers: readonly NeededFlag[];
} {
  const plan = planFor(subject);
  if (!('verdict' in plan) || !plan.waiver) return { plan, waivers: [] };
  const rest = planWithWaivers({ ...subject, assumed: [...subject.assumed, plan.waiver.flag] });
  return { plan: rest.plan, waivers: [plan.waiver, ...rest.waivers] };
}

export function forUser(message: Message, { inspection }: Pick<PodToReplace, 'inspection'>): Message {
  return reaching(inTermsOfFlags(message), viaStatefulSets(inspection.given));
}

function describeUncompared(pod: string, streams: readonly string[]): readonly string[] {
  if (streams.length === 0) return [];
  return [
    `Not verified: that the other pods have every message of ${someOf(streams)}. Traffic or consumers keep those ` +
      `copies from being compared, so ${pod} may have messages that the others lost. To compare them, pause their clients.`,
  ];
}

function warnings({ pod, isStranded, mayBeStranded, hooks }: PodToReplace): readonly string[] {
  const forcing = isStranded
    ? 'does not respond, so the pod is force-deleted'
    : 'may be lost. If it does not stop the pod in time, the pod is force-deleted';
  return [
    ...(isStranded || mayBeStranded ? [`The node of ${pod.name} ${forcing}. Make sure that the node is off.`] : []),
    ...hooks.map((hook) => `${hook}.`),
  ];
}
