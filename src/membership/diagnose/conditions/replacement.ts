import { diagnosed } from '../../../api/advice/message.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { continueOrAbort, describeHold, describeLearner } from '../../../api/advice/replacement.ts';
import type { StalledReason } from '../../../api/stalled-reasons.ts';
import { describeDeadline, isOverdue } from '../../model/wait.ts';
import type { Reported, Results } from './results.ts';

interface Stage {
  readonly pod: string;
  readonly reason: StalledReason;
  readonly state: string;
}

/** The operator cannot see whether `kubectl raft replace` still runs, so only the deadline makes it `stalled`. */
export function replacementProgress(results: Results): { readonly ongoing?: Reported; readonly stalled?: Reported } {
  const { waits, context } = results;
  const stages = waits.flatMap(({ kind, member }) => (kind === 'Replacement' ? stageOf(String(member), results) : []));
  const [first] = stages;
  if (!first) return {};
  const pods = stages.map(({ pod }) => pod);
  const isLate = pods.some((pod) => isOverdue('Replacement', waits, context.now, pod));
  const progress = isLate ? `has made no progress for ${describeDeadline('Replacement')}` : 'has begun';
  const message = sentences(
    text`${diagnosed('ReplacementUnfinished', pods)}A replacement ${progress}.`,
    ...stages.map(({ state }) => state),
    continueOrAbort(
      { namespace: context.settings.namespace, raftCluster: context.facts.cluster.name, pods },
      'unknown',
    ),
  );
  const ongoing = { status: 'True', reason: first.reason, message } as const;
  return isLate ? { ongoing, stalled: ongoing } : { ongoing };
}

/** The reasons are ones that older versions can read. A new pod without any member is reported like any other. */
function stageOf(pod: string, { context, assessments }: Results): Stage | [] {
  const found = context.facts.pods.get(pod);
  if (typeof found === 'object' && found.isBeingReplaced === true)
    return { pod, reason: found.terminating ? 'PodTerminating' : 'PodPresent', state: describeHold(pod) };
  const isLearner = assessments.some(({ target, suffrage }) => target.pod === pod && suffrage !== 'Voter');
  return isLearner ? { pod, reason: 'MemberMissing', state: describeLearner(pod) } : [];
}
