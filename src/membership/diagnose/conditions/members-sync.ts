import { render } from '../../../api/advice/message.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { labelOf } from '../../../api/text.ts';
import type { Assessment } from '../../assess/assessment.ts';
import { describeVerdict } from '../../assess/member-assessment.ts';
import { hasLostDisk } from '../../checks/disk-checks.ts';
import { isDesired } from '../../model/observation.ts';
import { isBeingRemoved } from '../../state/removal-progress.ts';
import { isHibernating } from '../../views/hibernation.ts';
import type { Draft } from '../advice/explain.ts';
import { missingPods } from './joining.ts';
import type { Reported, Results } from './results.ts';
import { rejoining } from './progress.ts';

const inSync = {
  status: 'True',
  reason: 'InSync',
  message: 'No member is waiting to be removed, and every clustered pod is a member.',
} as const;

/** True if the members match the desired pods. False from when a member's pod is scaled away until its removal is verified. */
export function membersSync(results: Results): Reported {
  return membershipFault(results) ?? blockedDeparture(results) ?? describeDepartures(departing(results)) ?? inSync;
}

/** What keeps the cluster from being Ready. A member that only waits for its pod to stop or for the delay does not. */
export function membershipFault(results: Results): Reported | undefined {
  const { context, assessments, absentees } = results;
  const { state, removalProgress } = context;
  if (!state.leader) return { status: 'Unknown', ...state.problem };
  const isPlanned = removalProgress.kind === 'inFlight' && removalProgress.record.planned === true;
  const removing = assessments.filter(({ target }) => isBeingRemoved(target.id, removalProgress) && !isPlanned);
  const dead = assessments.filter((assessment) => assessment.isDead || removing.includes(assessment));
  if (dead.length > 0) {
    const reason = removing.length > 0 ? 'RemovingVoter' : 'DeadVoterPending';
    return {
      status: 'False',
      reason,
      message: text`Dead members not yet removed: ${namesOf(dead)}. ${describePendingRemoval(dead)}`,
    };
  }
  // Pods about which the same would be said share one sentence.
  const causes = [...Map.groupBy(missingPods(results), ({ message }) => render(message)).values()].map(
    (alike) =>
      text`${alike.map(({ pod }) => pod).join(', ')}: ${sentences(...alike.slice(0, 1).map(({ message }) => message))}`,
  );
  if (causes.length > 0) return { status: 'False', reason: 'MemberMissing', message: sentences(...causes) };
  const wait = rejoining(absentees);
  return wait && { ...wait, status: 'False' };
}

/** A member without a desired pod that stays until a user acts. Scaling to 0 is meant to keep every member. */
export function blockedDeparture(results: Results): Reported | undefined {
  const { facts, settings } = results.context;
  const blocked = departing(results).filter(({ refusal }) => refusal.verdict === 'Blocked');
  return isHibernating(facts, settings) ? undefined : describeDepartures(blocked);
}

/** The members whose pod is not desired, or has lost their data. */
function departing({ context, assessments }: Results): readonly Assessment[] {
  return assessments.filter(({ target }) =>
    isDesired(target.podOrdinal, context.facts)
      ? hasLostDisk(target, context)
      : target.podOrdinal !== undefined || target.decommission === 'open',
  );
}

function describeDepartures(members: readonly Assessment[]): Reported | undefined {
  const [first] = members.toSorted(byProgress);
  if (!first) return undefined;
  const message = text`Members not yet removed: ${namesOf(members)}. ${describePendingRemoval(members)}`;
  return { status: 'False', reason: first.refusal.reason, message };
}

function namesOf(members: readonly Assessment[]): string {
  return members.map(({ target }) => labelOf(target)).join(', ');
}

/** The next step for the member whose removal is most advanced. */
function describePendingRemoval(members: readonly Assessment[]): Draft {
  const steps = members
    .toSorted(byProgress)
    .map((each) =>
      members.length > 1 ? text`${labelOf(each.target)}: ${describeVerdict(each)}` : describeVerdict(each),
    );
  return sentences(...steps.slice(0, 1));
}

/** Verdicts, from least to most advanced. */
const progress: readonly string[] = ['Waiting', 'Removing'];

function byProgress(a: Assessment, b: Assessment): number {
  return progress.indexOf(b.refusal.verdict) - progress.indexOf(a.refusal.verdict);
}
