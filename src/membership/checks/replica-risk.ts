import { counted, labelOf, someOf } from '../../api/text.ts';
import type { Context } from '../state/context.ts';
import { evacuationDeadline, evacuationDueAt } from '../state/evacuations.ts';
import type { Target } from '../state/target.ts';
import { holdingsOf } from '../views/replicas.ts';
import { refuse } from './check.ts';
import type { Refusal } from './check.ts';
import { groupsToMove, nounOf } from './evacuation-checks.ts';
import type { ReplicaInputs } from './evacuation-checks.ts';

/** Names the replica groups that removing this member puts at risk. Undefined if it is verified to be in none. */
export function replicaRisk(target: Target, context: ReplicaInputs): string | undefined {
  const holdings = holdingsOf(target.id, context.facts);
  const [member, noun] = [labelOf(target), nounOf(context)];
  if (holdings.kind === 'unknown') return `The ${noun}s of ${member} are unknown: ${holdings.cause}.`;
  const { groups, hidden } = holdings;
  const sentences = [
    hidden.length > 0 &&
      `${member} may hold ${counted(hidden.length, noun)} that no responding member has: ${someOf(hidden)}.`,
    groups.length > 0 &&
      `${member} holds replicas of ${counted(groups.length, noun)}: ${someOf(groups.map(({ name }) => name))}.`,
  ].filter(Boolean);
  return sentences.length > 0 ? sentences.join(' ') : undefined;
}

/**
 * The state of an evacuation that is not blocked. `wait` is what it waits for before it can start. Past the deadline it is
 * reported as blocked, but continues.
 */
export function evacuationState(target: Target, wait: Refusal | undefined, context: Context): Refusal {
  const message = wait?.message ?? describeMoves(target, context);
  if (context.now.monotonic < evacuationDueAt(target, context.memory)) return refuse('Waiting', 'DataAtRisk', message);
  const stuck = `No ${nounOf(context)} has moved for ${evacuationDeadline / 60_000} minutes.`;
  return refuse('Blocked', 'DataAtRisk', `${message} ${stuck}`);
}

function describeMoves(target: Target, context: Context): string {
  const { id } = target;
  const { facts, memory } = context;
  const failure = memory.lastEvacuation?.member === id ? memory.lastEvacuation.failure : undefined;
  // A request without a response may have taken effect.
  if (failure !== undefined && groupsToMove(target, context).length > 0)
    return `The request to evacuate it failed: ${failure}.`;
  const holdings = holdingsOf(id, facts);
  const moving = holdings.kind === 'known' && holdings.groups.find(({ progress }) => progress !== undefined);
  return `Evacuating them to other members${moving ? ` (${moving.name}: ${moving.progress})` : ''}.`;
}
