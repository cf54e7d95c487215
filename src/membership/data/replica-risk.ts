import { evidence, sentences, text } from '../../api/advice/text.ts';
import { counted, labelOf, someOf } from '../../api/text.ts';
import { firstFailure, refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import { podOrdinalOf } from '../model/identity.ts';
import type { Size } from '../model/symptoms.ts';
import type { RemovalContext } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { withFact } from '../views/quotation.ts';
import { cannotRemoveIn, holdingsOf } from '../views/replicas.ts';
import { departureId, heldBy, isAccepted } from './accepted-loss.ts';
import type { DataInputs } from './data-policy.ts';
import { evacuationChecks, groupsToMove, nounOf, roomKept, versionEvacuates } from './evacuation-checks.ts';
import { arrivalsOn, evacuationDeadline, evacuationDueAt } from './evacuations.ts';

/** Names the replica groups that removing this member puts at risk. Undefined if it is verified to be in none. */
export function replicaRisk(target: Target, context: DataInputs): Explanation | undefined {
  const holdings = holdingsOf(target.id, context.facts);
  const [member, noun] = [labelOf(target), nounOf(context)];
  if (holdings.kind === 'unknown')
    return withFact(`The ${noun}s of ${member} are unknown: ${holdings.cause}.`, holdings.fact);
  const { groups, hidden } = holdings;
  const risks = [
    hidden.length > 0 &&
      `${member} may hold ${counted(hidden.length, noun)} that no responding member has: ${someOf(hidden)}.`,
    groups.length > 0 &&
      `${member} holds replicas of ${counted(groups.length, noun)}: ${someOf(groups.map(({ name }) => name))}.`,
  ].filter(Boolean);
  return risks.length > 0 ? risks.join(' ') : undefined;
}

/**
 * The state of an evacuation that is not blocked. `wait` is what it waits for before it can start. Past the deadline it is
 * reported as blocked, but continues.
 */
export function evacuationState(target: Target, wait: Refusal | undefined, context: RemovalContext): Refusal {
  const message = wait?.message ?? describeMoves(target, context);
  if (context.now.monotonic < evacuationDueAt(target, context.memory)) return refuse('Waiting', 'DataAtRisk', message);
  const stuck = `No ${nounOf(context)} has moved for ${evacuationDeadline / 60_000} minutes.`;
  return refuse('Blocked', 'DataAtRisk', text`${message} ${stuck}`);
}

function describeMoves(target: Target, context: RemovalContext): Explanation {
  const { id } = target;
  const { facts, memory } = context;
  const failure = memory.lastEvacuation?.member === id ? memory.lastEvacuation.failure : undefined;
  // A request without a response may have taken effect.
  if (failure !== undefined && groupsToMove(target, context).length > 0)
    return text`The request to evacuate it failed: ${evidence('the store', failure)}.`;
  const holdings = holdingsOf(id, facts);
  const moving = holdings.kind === 'known' && holdings.groups.find(({ progress }) => progress !== undefined);
  const example = moving ? text` (${moving.name}: ${evidence('the store', String(moving.progress))})` : '';
  const progress = text`Evacuating them to other members${example}.`;
  const arrivals = arrivalsOn(target, context);
  if (arrivals.length === 0) return progress;
  const arriving = `New ${nounOf(context)}s are still being placed on it (${someOf(arrivals)}), so this may never finish.`;
  return sentences(progress, arriving, symptom({ kind: 'GroupsKeepArriving' }));
}

/** Why a dead member's replicas have not moved yet. The loss is offered only once the operator can do no more. */
export function replicasFirst(
  target: Target,
  context: RemovalContext,
  pace: () => Refusal | undefined,
): Refusal | undefined {
  const risk = replicaRisk(target, context);
  if (risk === undefined) return versionRemoves(context);
  // A version that cannot evacuate also damages the groups that stay, which no user can be expected to accept.
  const departure = versionEvacuates(target, context) ? undefined : departureId(target, context);
  // Accepting the loss of this member's replicas does not accept filling the others.
  const noRoom = departure === undefined ? undefined : roomKept(target, context);
  const isLossAccepted = isAccepted(departure, context);
  if (isLossAccepted && !noRoom) return undefined;
  const acceptance =
    departure !== undefined && !noRoom && symptom({ kind: 'LossNotAccepted', departure, deletesOnReturn: true });
  const obstacle =
    isLossAccepted || noRoom?.verdict === 'Blocked' ? noRoom : firstFailure(evacuationChecks, target, context);
  const stopped = (isMoving: boolean) =>
    symptom({ kind: 'ReplicasOnStoppedPod', isMoving, size: sizeWithAll(target, context) });
  const blocked = (cause: Explanation) =>
    refuse('Blocked', 'DataAtRisk', heldBy(risk, cause, stopped(false), acceptance));
  if (obstacle?.verdict === 'Blocked') return blocked(obstacle.message);
  if (!context.settings.automatic) {
    const observing =
      'spec.removal.mode is Observe, so it is not evacuated. Do not remove it by hand until it holds none.';
    return refuse('Blocked', 'ObserveOnly', sentences(risk, observing));
  }
  const wait = pace();
  if (wait) return wait;
  const { verdict, message } = evacuationState(target, obstacle, context);
  if (verdict === 'Blocked') return blocked(message);
  return refuse('Waiting', 'DataAtRisk', heldBy(risk, message, stopped(true)));
}

/** A member that still holds replicas is refused for them first, because a user must not remove it by hand. */
export function versionRemoves({ raft }: DataInputs): Refusal | undefined {
  const cause = cannotRemoveIn(raft);
  return cause && refuse('Blocked', 'StoreUnsupported', withFact(cause.message, cause.fact));
}

/** Restores every stopped member of the StatefulSet, because a group may need any of them. */
function sizeWithAll({ podOrdinal }: Target, { facts, settings, raft }: DataInputs): Size | undefined {
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  if (!podOrdinal || typeof set !== 'object' || podOrdinal.ordinal < set.start) return undefined;
  const ordinals = raft.configuration
    .flatMap(({ name }) => podOrdinalOf(name, settings) ?? [])
    .flatMap((each) => (each.set === set.name ? each.ordinal : []));
  const replicas = Math.max(podOrdinal.ordinal, ...ordinals) - set.start + 1;
  return { statefulSet: set.name, replicas };
}
