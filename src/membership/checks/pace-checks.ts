import { dataPolicyOf } from '../data/policies.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { isVerified } from '../state/removal-progress.ts';
import { hour, recentStart } from '../state/removal-history.ts';
import type { RemovalContext } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { isDesired } from '../model/observation.ts';
import { labelIn } from '../model/identity.ts';

export function backoff({ id }: Target, { memory, now }: RemovalContext): Refusal | undefined {
  const failure = memory.failures.get(id);
  if (!failure || now.monotonic >= failure.backoffUntil) return undefined;
  const times = failure.count === 1 ? 'once' : `${failure.count} times`;
  const message = `The removal was attempted ${times} and did not take effect. Retrying after a backoff.`;
  return refuse('Waiting', 'RemovalUnconfirmed', message, failure.backoffUntil);
}

/**
 * Uses wall time, so that the limit survives a restart. Only voter removals count against a dead voter: otherwise four
 * read replicas could use up the hour while two dead voters stay. All removals count against a non-voter.
 */
export function hourlyLimit({ kind }: Target, { facts, settings, now }: RemovalContext): Refusal | undefined {
  if (kind === 'leftover') return undefined;
  const { removal, removals = [] } = facts.cluster.status;
  const sent = removal?.phase === 'Removing' ? [...removals, removal] : removals;
  const counted = kind === 'voter' ? sent.filter(({ suffrage }) => suffrage === undefined) : sent;
  const recent = counted.flatMap((each) => recentStart(each, now.wall) ?? []);
  const last = recent.toSorted((a, b) => b - a)[settings.maxPerHour - 1];
  if (last === undefined) return undefined;
  const frees = last + hour;
  const whose = kind === 'voter' ? 'voter removals' : 'removals';
  const spent =
    `Hourly limit reached: ${recent.length} ${whose} in the last hour (spec.removal.maxPerHour is ` +
    `${settings.maxPerHour}).`;
  return refuse('Waiting', 'BudgetSpent', spent, now.monotonic + frees - now.wall);
}

export function nothingInFlight(target: Target, context: RemovalContext): Refusal | undefined {
  return waitForInFlight(context) ?? awaitsRestore(target, context);
}

/** Planned scaling restores no pod whose data a pending removal would drop. Its member must stay meanwhile. */
function awaitsRestore({ podOrdinal }: Target, context: RemovalContext): Refusal | undefined {
  const { facts, settings, pendingRemovals } = context;
  const set = settings.size && facts.sets.get(settings.size.set);
  const isHarmless = dataPolicyOf(context).lostToLateRemoval === undefined;
  if (isHarmless || pendingRemovals.length === 0 || typeof set !== 'object') return undefined;
  const restored = new Map([[set.name, { ...set, replicas: Number(settings.size?.replicas) }]]);
  if (!isDesired(podOrdinal, { sets: restored })) return undefined;
  return refuse('Waiting', 'Queued', 'The pod is restored once no removal request is pending.');
}

/** Passes if no membership change is in flight, including any that an earlier operator process sent. */
export function waitForInFlight(context: RemovalContext): Refusal | undefined {
  const { inFlight, removalProgress, pendingRemovals, raft, memory, now } = context;
  const { quietUntil, learnerChange } = memory;
  if (removalProgress.kind === 'inFlight' && isVerified(removalProgress))
    return refuse(
      'Waiting',
      'Queued',
      'The previous removal is verified, but its request is still waiting for a response.',
      removalProgress.until,
    );
  if (inFlight) return refuse('Waiting', 'Queued', 'Waiting for another removal to finish.');
  const pending = pendingRemovals.find(({ member }) => raft.live.has(member));
  if (pending) {
    const member = labelIn(raft.configuration, pending.member);
    return refuse('Waiting', 'Queued', `An earlier request to remove live member ${member} may still take effect.`);
  }
  if (learnerChange?.isOver === false)
    return refuse('Waiting', 'Queued', 'Waiting for a learner to be added or promoted.', learnerChange.until);
  if (now.monotonic >= quietUntil) return undefined;
  return refuse(
    'Waiting',
    'Queued',
    'Waiting for a removal request from the previous operator process to expire.',
    quietUntil,
  );
}

export function automatic(_: Target, { settings }: RemovalContext): Refusal | undefined {
  if (settings.automatic) return undefined;
  return refuse('Blocked', 'ObserveOnly', 'The member is ready for removal, but spec.removal.mode is Observe.');
}
