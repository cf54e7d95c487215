/** Desired pods that are not full members: progress until their deadline, and then a fault. */
import type { Cause } from '../../../api/advice/causes.ts';
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences } from '../../../api/advice/text.ts';
import { someOf } from '../../../api/text.ts';
import type { JoinStanding } from '../../assess/standings.ts';
import { isJoining } from '../../assess/standings.ts';
import type { Settings } from '../../model/settings.ts';
import { describeDeadline, isOverdue } from '../../model/wait.ts';
import { explain } from '../advice/explain.ts';
import { inWords } from '../advice/in-words.ts';
import { withStuckPodAdvice } from '../guard/stuck-pod.ts';
import { setNameOf } from '../pods/not-running.ts';
import type { Reported, Results } from './results.ts';

/** A pod that should be a full member by now. The message does not name it. */
interface MissingPod {
  readonly pod: string;
  readonly cause: Cause;
  readonly message: Message;
}

export function missingPods(results: Results): readonly MissingPod[] {
  const { standings, absentees, assessments, context } = results;
  const missing: MissingPod[] = absentees
    .filter(({ pod }) => standings.pods.get(pod) === 'Missing')
    .map(({ pod, why, message }) => ({
      pod,
      cause: why,
      message: withStuckPodAdvice(explain(message, results), pod, context),
    }));
  for (const [pod, standing] of standings.pods) {
    if (standing === 'Unregistered')
      missing.push({ pod, cause: 'NotRegistered', message: unregisteredAdvice(results) });
    if (!isJoining(standing) || !isLate(pod, results)) continue;
    const member = assessments.find(({ target }) => target.pod === pod)?.target.id;
    missing.push({ pod, ...joinAdvice({ pod, standing, member }, context.settings) });
  }
  return missing;
}

/** The `Reconciling` condition for the pods that still have time. Older versions could not read a reason of its own. */
export function joining(results: Results): Reported | undefined {
  if (!results.context.state.leader) return undefined;
  const pods = [...results.standings.pods].filter(([, standing]) => isJoining(standing)).map(([pod]) => pod);
  // They may be waiting for a pod that needs a user.
  if (pods.length === 0 || missingPods(results).length > 0) return undefined;
  return { status: 'True', reason: 'ScalingUp', message: describeJoining(pods) };
}

/** The same at every stage, which saves writes of the status. */
export function describeJoining(pods: readonly string[]): string {
  return `Waiting for ${someOf(pods)} to join.`;
}

function isLate(pod: string, { waits, context: { now } }: Results): boolean {
  return isOverdue('PodCreation', waits, now, pod) || isOverdue('Join', waits, now, pod);
}

/** For a pod whose join has stopped at this stage. */
export function joinAdvice(
  {
    pod,
    standing,
    member,
  }: { readonly pod: string; readonly standing: JoinStanding; readonly member: string | undefined },
  { namespace, store }: Settings,
): Omit<MissingPod, 'pod'> {
  if (standing === 'Joining') {
    const describe = step({ kind: 'DescribePod', namespace, pods: [pod] }, { lead: 'Check' });
    return {
      cause: 'MemberMissing',
      message: sentences(`The pod has not joined for ${describeDeadline('Join')}.`, describe),
    };
  }
  if (standing === 'Unpromoted') {
    const promote =
      store.capabilities.addsLearners &&
      step({ kind: 'PromoteEtcdLearner', member: String(member) }, { lead: 'To make it a voter, run' });
    return {
      cause: 'NotPromoted',
      message: sentences('The member is live, but has not been promoted to voter.', promote),
    };
  }
  const message = sentences(
    'The StatefulSet has not created the pod.',
    standing === 'Queued' && 'With OrderedReady, the pods before it must be Ready first.',
    step({ kind: 'DescribeStatefulSet', namespace, statefulSet: setNameOf(pod) }, { lead: 'For its events, run' }),
  );
  return { cause: 'PodsNotCreated', message };
}

function unregisteredAdvice(results: Results): Message {
  return sentences(
    'The member is live, but is missing from the registry of the leader, which therefore refuses its new files.',
    inWords('UpgradeStore', results, 'Upgrade Arc to 26.09.2 or later (docs/stores/arc.md#restarts)'),
  );
}
