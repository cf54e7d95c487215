import { explain } from '../../membership/diagnose/advice/explain.ts';
import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences, text } from '../../api/advice/text.ts';
import type { Absentee } from '../../membership/assess/absentees.ts';
import type { ClusterAssessment } from '../../membership/assess/assess.ts';
import { describeMissingSeed } from '../../membership/assess/seeds.ts';
import { oldDataGuide } from '../../membership/assess/storage.ts';
import { runningPod } from '../../membership/plan/disruption/budget/guard-context.ts';
import type { PodSelection } from './selection.ts';

export interface LostMember {
  readonly pod: string;
  readonly message: Message;
  /** The pod stays out however often it restarts, unless its start script adds it. */
  readonly needsRepair: boolean;
}

/** The causes whose message is a remedy. The others only say that the pod does not respond. */
const advised: ReadonlySet<Absentee['why']> = new Set(['Joining', 'OldData', 'CrashLooping', 'Removed', 'RejoinDelay']);

/** The first pod that was restarted, and that the committed configuration does not list. */
export function lostMember(
  cluster: ClusterAssessment,
  { scope, selected, nonMembers = [] }: PodSelection,
): LostMember | undefined {
  const { context, assessments, absentees } = cluster;
  const { state, facts, traits, settings } = context;
  const pod = scope
    .filter((name) => !nonMembers.includes(name))
    .find(
      (name) =>
        !selected.has(runningPod(name, facts)?.uid ?? '') && !assessments.some(({ target }) => target.pod === name),
    );
  if (!state.committed || pod === undefined) return undefined;
  const seed = seedAdvice(pod, cluster);
  if (seed !== undefined) return { pod, message: seed, needsRepair: true };
  const absentee = absentees.find((each) => each.pod === pod && advised.has(each.why));
  const advice = absentee && explain(absentee.message, cluster);
  const logs = step(
    { kind: 'ShowLog', namespace: settings.namespace, pods: [pod] },
    { condition: 'If this lasts', lead: 'check' },
  );
  const message = traits.rejoins
    ? text`Pod ${pod} is not a member now, and should join by itself. ${advice ?? logs}`
    : sentences(
        `Pod ${pod} is no longer a member. A preStop hook may have removed it.`,
        advice ?? `Unless its start script adds the member again, follow ${oldDataGuide}.`,
      );
  return { pod, message, needsRepair: !traits.rejoins };
}

/** Undefined unless the pod has no seed through which it could join. */
export function seedAdvice(pod: string, cluster: ClusterAssessment): Message | undefined {
  const missing = describeMissingSeed(pod.replace(/-\d+$/, ''), pod, cluster.context);
  return missing && explain(missing, cluster);
}
