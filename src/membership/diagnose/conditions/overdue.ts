import { step } from '../../../api/advice/step.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { deadlines } from '../../../api/deadlines.ts';
import type { WaitKind } from '../../../api/deadlines.ts';
import { labelOf } from '../../../api/text.ts';
import type { Assessment } from '../../assess/assessment.ts';
import { nounOf } from '../../data/evacuation-checks.ts';
import { wasStalledBy } from '../../model/stored-conditions.ts';
import { describeDeadline, isOverdue } from '../../model/wait.ts';
import { inWords } from '../advice/in-words.ts';
import { setNameOf } from '../pods/not-running.ts';
import { stalled } from './progress.ts';
import type { Reported, Results } from './results.ts';

/** The `Stalled` condition for a scaled-away pod that outlasts its deadline. Its member stays, because it may still run. */
export function overduePod(results: Results): Reported | undefined {
  const { facts, settings } = results.context;
  const { namespace } = settings;
  const pods = overdueMembers('PodDeletion', results)
    .map(({ target }) => facts.pods.get(String(target.pod)))
    .filter((pod) => typeof pod === 'object');
  // The others may be waiting for a terminating one.
  const pod = pods.find(({ terminating }) => terminating) ?? pods.at(-1);
  if (!pod) return undefined;
  const late = describeDeadline('PodDeletion');
  if (!pod.terminating) {
    const message = sentences(
      `Pod ${pod.name} is not desired, but has not been deleted for ${late}, so its member stays.`,
      'With OrderedReady, Kubernetes deletes it only when the other pods are Ready.',
      step({ kind: 'DescribeStatefulSet', namespace, statefulSet: setNameOf(pod.name) }, { lead: 'Check' }),
    );
    return stalled('PodPresent', message);
  }
  const message = sentences(
    `Pod ${pod.name} is still terminating ${late} after its grace period. Its member stays, because its process may be running.`,
    step({ kind: 'DescribePod', namespace, pods: [pod.name] }, { lead: 'To find its node, run' }),
    step(
      { kind: 'ReleaseLostPod', pods: [pod.name] },
      { condition: 'If that node is permanently off', lead: 'delete the Node or force-delete the pod', isSequel: true },
    ),
  );
  return stalled('PodTerminating', message);
}

/** The `Stalled` condition for a removal that outlasts its deadline. An outage is the better cause, but does not end a stall. */
export function overdueRemoval(results: Results): Reported | undefined {
  const { facts, state } = results.context;
  return [overdueEvacuation(results), overdueRequest(results), overdueMember(results)].find(
    (found) => found && (state.leader !== undefined || wasStalledBy(found.reason, facts)),
  );
}

function overdueEvacuation(results: Results): Reported | undefined {
  const [member] = overdueMembers('Evacuation', results);
  if (!member) return undefined;
  const { verdict, message } = member.refusal;
  const stuck = `No ${nounOf(results.context)} has moved for ${describeDeadline('Evacuation')}.`;
  return stalled('DataAtRisk', verdict === 'Blocked' ? message : sentences(message, stuck));
}

function overdueRequest(results: Results): Reported | undefined {
  if (!isOverdue('Request', results.waits, results.context.now)) return undefined;
  const message = sentences(
    `The result of a removal request has been unknown for ${describeDeadline('Request')}. It may still take effect.`,
    inWords('BringBackPods', results, 'Restore the voters that do not respond'),
  );
  return stalled('RemovalUnconfirmed', message);
}

function overdueMember(results: Results): Reported | undefined {
  const { context, waits } = results;
  const isHeld = ({ target }: Assessment) =>
    waits.some(({ kind, member, heldSince }) => kind === 'Removal' && member === target.id && heldSince !== undefined);
  // With a leader, only a user can hold a removal.
  const member = overdueMembers('Removal', results).find((each) => !context.state.leader || !isHeld(each));
  if (!member || !context.settings.automatic) return undefined;
  const late = `The removal of ${labelOf(member.target)} is more than ${describeDeadline('Removal')} late.`;
  return stalled('DeadVoterPending', text`${late} ${member.refusal.message}`);
}

/** Leaves out a member that is held for a reason which this deadline does not bound. An outage hides that reason. */
function overdueMembers(kind: WaitKind, { assessments, waits, context }: Results): readonly Assessment[] {
  return assessments.filter(
    ({ target, refusal }) =>
      isOverdue(kind, waits, context.now, target.id) &&
      (!context.state.leader || deadlines[refusal.reason].includes(kind)),
  );
}
