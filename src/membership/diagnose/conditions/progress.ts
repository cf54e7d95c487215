import { sentences, text } from '../../../api/advice/text.ts';
import { waitKinds } from '../../../api/deadlines.ts';
import type { StalledReason } from '../../../api/stalled-reasons.ts';
import { labelOf } from '../../../api/text.ts';
import type { Assessment } from '../../assess/assessment.ts';
import { describePending, harmfulRequest } from '../../assess/late-removal.ts';
import { describeVerdict } from '../../assess/member-assessment.ts';
import { hasLostDisk } from '../../checks/disk-checks.ts';
import { conflictIn, describeMisnamed } from '../../checks/identity-checks.ts';
import { cannotRemoveMessages } from '../../checks/store-checks.ts';
import type { Verdict } from '../../model/check.ts';
import { knownMembers, labelIn } from '../../model/identity.ts';
import { isDesired } from '../../model/observation.ts';
import type { Context } from '../../state/context.ts';
import { isVerified } from '../../state/removal-progress.ts';
import type { InFlight } from '../../state/removal-progress.ts';
import { reportedUnsupportedIn, unreadableIn } from '../../views/replicas.ts';
import { ordinalIn } from '../../views/responses.ts';
import { inWords } from '../advice/in-words.ts';
import type { Draft } from '../advice/explain.ts';
import { lockoutAdvice } from '../pods/quorum.ts';
import type { Reported, Results } from './results.ts';
import { storeAlarm } from './store-alarm.ts';

/**
 * True if a check blocks a member that should be removed, or that cannot be assessed. A member with a desired pod
 * counts only if its disk is lost.
 */
export function removalBlocked({ context, assessments }: Results): Reported {
  const [first, ...others] = assessments.filter(
    ({ refusal, target }) =>
      refusal.verdict === 'Blocked' && (!isDesired(target.podOrdinal, context.facts) || hasLostDisk(target, context)),
  );
  if (!first) return { status: 'False', reason: 'NotBlocked', message: 'No removal is blocked by a safety check.' };
  const more = others.length > 0 ? ` Also blocked: ${idsOf(others)}.` : '';
  const { reason, message } = first.refusal;
  return { status: 'True', reason, message: text`${labelOf(first.target)}: ${message}${more}` };
}

/** How long removals may keep failing before the operator reports `Stalled`. Milliseconds. */
export const stallAfter = waitKinds.Request.after;

/** A problem that neither time nor a returning pod resolves. A user must change something. */
export function stall(context: Context): Reported | undefined {
  const { facts, settings, memory, now } = context;
  const conflict = conflictIn(facts, settings);
  if (conflict !== undefined) return stalled('TargetConflict', conflict);
  const alarm = storeAlarm(context);
  if (alarm !== undefined) return stalled('StoreAlarm', alarm);
  // Observe mode removes nothing anyway, so only a pod that cannot be read needs a user.
  const unsupported = settings.automatic ? whyRemovalsAreUnsupported(context) : undefined;
  const cause = unsupported ?? unreadableIn(context.raft);
  if (cause !== undefined) return stalled('StoreUnsupported', cause);
  // The permission does not matter if removals are unsupported. With JWT accounts, NATS rejects every password.
  if (facts.mayRemove === 'forbidden' && reportedUnsupportedIn(context.raft) === undefined) {
    return stalled(
      'AdminForbidden',
      text`${cannotRemoveMessages.forbidden(settings.store)} ${lockoutAdvice(facts, settings)}`,
    );
  }
  const misnamed = misnamedSet(context) ?? renamedVoter(context);
  if (misnamed !== undefined) return stalled('IdentityMismatch', misnamed);
  const failing = [...memory.failures].find(([, { firstAt }]) => now.monotonic - firstAt >= stallAfter);
  if (!failing) return undefined;
  const [id, { count }] = failing;
  return stalled(
    'RemovalUnconfirmed',
    sentences(
      `The removal of ${labelIn(context.raft.configuration, id)} was attempted ${count} times and never took effect.`,
      inWords('ReadLogs', { context }, 'Check the logs of the leader'),
    ),
  );
}

/** Why the version or configuration of a store that can be read allows no removal. */
export function whyRemovalsAreUnsupported({ raft, facts, traits }: Context): string | undefined {
  const reported = reportedUnsupportedIn(raft);
  return reported ?? (facts.mayRemove === 'unsupported' ? cannotRemoveMessages.unsupported(traits) : undefined);
}

/** Reports a wrong template: pods of the StatefulSet respond, but none with the expected ID. */
function misnamedSet({ settings: { statefulSets }, raft: { views, misnamed } }: Context): Draft | undefined {
  for (const { set, template } of statefulSets) {
    const stranger = misnamed.find(({ pod }) => ordinalIn(set, pod) !== undefined);
    const isConfirmed = views.some(({ pod }) => ordinalIn(set, pod) !== undefined);
    if (!stranger || isConfirmed) continue;
    return describeMisnamed(stranger.pod, stranger.view.name, template);
  }
  return undefined;
}

/** A leader with the expected ID cannot be verified, because a pod that may follow it has another. */
function renamedVoter({ raft, state: { problem } }: Context): Draft | undefined {
  return raft.leader && problem?.reason === 'IdentityMismatch' ? problem.message : undefined;
}

/** Lost disks should be detected, but one disk can never be read. The cluster is healthy, but a user must know. */
export function disksUnseen({ facts: { disks } }: Context): Reported | undefined {
  const unseen = [...(disks?.pods.values() ?? [])].find((disk) => 'unknown' in disk && disk.isLasting);
  if (!unseen || !('unknown' in unseen)) return undefined;
  return stalled('DisksUnseen', `Cannot detect volume loss: ${unseen.unknown}.`);
}

/** A dead member stays until a user brings its pod back, accepts the loss of its data, or upgrades the store. */
export function memberStuck({ assessments }: Results): Reported | undefined {
  for (const { verdict, reason, message } of assessments.map(({ refusal }) => refusal))
    if (verdict === 'Blocked' && (reason === 'DataAtRisk' || reason === 'StoreUnsupported'))
      return stalled(reason, message);
  return undefined;
}

export function stalled(reason: StalledReason, message: Draft): Reported {
  return { status: 'True', reason, message };
}

/** Work in progress that completes without a user. */
export function reconciliation({ context, assessments, absentees }: Results): Reported | undefined {
  const { removalProgress, facts } = context;
  const having = (verdict: Verdict) => assessments.filter(({ refusal }) => refusal.verdict === verdict);
  const [first, ...others] = [...having('Removing'), ...having('Waiting')];
  if (first) {
    const more = others.length > 0 ? ` Also waiting: ${idsOf(others)}.` : '';
    const message = text`${labelOf(first.target)}: ${describeVerdict(first)}${more}`;
    return { status: 'True', reason: first.refusal.reason, message };
  }
  if (removalProgress.kind !== 'inFlight') return lateRemoval(context) ?? rejoining(absentees);
  const member = labelIn(knownMembers(facts, []), removalProgress.record.member);
  return { status: 'True', reason: 'RemovingVoter', message: describeInFlight(removalProgress, member) };
}

/** A request for a member that is no longer listed can still hit it after a scale-up, and drop its replicas. */
function lateRemoval(context: Context): Reported | undefined {
  const request = harmfulRequest(context);
  return request && { status: 'True', reason: 'RemovalUnconfirmed', message: describePending(request, context) };
}

/** A pod that only waits until the store accepts its removed member again. */
export function rejoining(absentees: Results['absentees']): Reported | undefined {
  const waiting = absentees.find(({ why }) => why === 'RejoinDelay');
  return waiting && { status: 'True', reason: 'Settling', message: text`${waiting.pod}: ${waiting.message}` };
}

function describeInFlight(removalProgress: InFlight, member: string): string {
  if (removalProgress.record.phase === 'CleaningUp') return `Cleaning up leftover records of ${member}.`;
  return isVerified(removalProgress)
    ? `${member} was removed. Waiting for the request to expire before making another change.`
    : `The removal of ${member} is being verified.`;
}

function idsOf(assessments: readonly Assessment[]): string {
  return assessments.map(({ target }) => labelOf(target)).join(', ');
}
