import type { Context } from './context.ts';
import { podOfMember } from '../model/identity.ts';
import type { Memory } from './memory.ts';
import { fenceWindow } from './verify-removal.ts';
import type { ScalingRecord } from '../model/records.ts';

/**
 * The progress of the learner change in `status.scaling.admission`. It is over once its effect is seen, the store has
 * refused it, or it can no longer take effect. Until then nothing else is sent, even if the record disappears.
 */
export function learnerChangeIn(
  context: Omit<Context, 'removalProgress' | 'inFlight' | 'pendingRemovals' | 'memory'>,
  before: Memory,
): Memory['learnerChange'] {
  const { facts, traits, now } = context;
  const record = facts.cluster.status.scaling?.admission;
  const until = now.monotonic + fenceWindow + traits.maxRequestLifetime;
  const isNew = record !== undefined && record.startedAt !== before.learnerChange?.startedAt;
  const found = isNew ? { startedAt: record.startedAt, until, isOver: false } : before.learnerChange;
  if (!found || found.isOver) return found;
  const isOver = now.monotonic >= found.until || (record !== undefined && isDone(record, context));
  return isOver ? { ...found, isOver } : found;
}

/** Since when each learner has been waiting for its first start. Unchanged while no node shows a configuration. */
export function unstartedLearnersIn(
  { raft: { configuration }, now }: Pick<Context, 'raft' | 'now'>,
  { unstartedLearners }: Memory,
): Memory['unstartedLearners'] {
  if (configuration.length === 0) return unstartedLearners;
  const learners = configuration.filter(({ neverRan, suffrage }) => neverRan === true && suffrage !== 'Voter');
  return new Map(learners.map(({ id }) => [id, unstartedLearners.get(id) ?? now.monotonic]));
}

function isDone(
  { pod, member }: NonNullable<ScalingRecord['admission']>,
  { settings, raft, state }: Pick<Context, 'settings' | 'raft' | 'state'>,
): boolean {
  if (!state.learnerLeader) return false;
  return raft.configuration.some(({ id, name, suffrage }) =>
    member === undefined ? podOfMember(name, settings) === pod : id === member && suffrage === 'Voter',
  );
}
