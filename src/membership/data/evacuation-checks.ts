import { sentences } from '../../api/advice/text.ts';
import { counted, labelOf, someOf } from '../../api/text.ts';
import { firstFailure, refuse } from '../model/check.ts';
import type { CheckTable, Refusal } from '../model/check.ts';
import type { ImmovableFact } from '../model/driver-fact.ts';
import type { ReplicaGroup } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import { isDesired } from '../model/observation.ts';
import type { UserCommand } from '../model/user-command.ts';
import type { RemovalContext } from '../state/context.ts';
import { longestSilence } from '../state/signs-of-life.ts';
import { memberTarget } from '../state/target.ts';
import type { Target } from '../state/target.ts';
import { holdingsOf, notReadYet } from '../views/replicas.ts';
import type { DataInputs, StopInputs } from './data-policy.ts';
import { refuseDiffering } from './fuller-copies.ts';
import { commandFor, describeMoveInProgress, firstImmovable, needsUser, othersNeedUser } from './manual-steps.ts';
import { refuseOverfull, refuseStranded, withDeparted } from './room-checks.ts';

/**
 * When a member's replicas may be moved, whether it is dead or its pod stops next. The store silently drops a replica for
 * which it finds no other member, so every group must have somewhere to go.
 */
export const evacuationChecks = [
  ['versionEvacuates', versionEvacuates],
  ['noneHidden', noneHidden],
  ['enoughMembers', enoughMembers],
  ['receiverAvailable', receiverAvailable],
  ['roomKept', roomKept],
  ['copiesAgree', copiesAgree],
  // Last, because its advice starts a move, which needs all of the above.
  ['allMovable', allMovable],
] as const satisfies CheckTable<Target, StopInputs>;

/** A move by hand needs no version that evacuates. */
const manualMoveChecks = evacuationChecks.filter(([name]) => name !== 'versionEvacuates');
/** The steps include the remedies for immovable groups. */
const manualStepChecks = manualMoveChecks.filter(([name]) => name !== 'allMovable');

/** The store's word for a replica group. */
export function nounOf({ traits: { data } }: Pick<RemovalContext, 'traits'>): string {
  return data.kind === 'replicas' ? data.noun : 'group';
}

/** The groups that an evacuation would start to move. The others are moving already. */
export function groupsToMove({ id }: Target, { facts }: Pick<RemovalContext, 'facts'>): readonly ReplicaGroup[] {
  const holdings = holdingsOf(id, facts);
  return holdings.kind === 'known' ? holdings.groups.filter(({ assigned }) => assigned.includes(id)) : [];
}

export function versionEvacuates(target: Target, context: StopInputs): Refusal | undefined {
  const { raft, settings } = context;
  const old = raft.views.find(({ view }) => view.replicas?.canEvacuate !== true);
  if (!old) return undefined;
  return blocked(
    sentences(
      `${settings.store.name} ${old.view.version} cannot evacuate a member, so only one without ${nounOf(context)}s is removed.`,
      symptom({ kind: 'VersionCannotEvacuate' }),
      firstMove(target, context),
    ),
  );
}

/** A move by hand has the risks of an evacuation, so its command is given only if the other checks pass. */
function firstMove(target: Target, context: StopInputs): Explanation {
  const groups = groupsToMove(target, context);
  const [move, ...others] = groups.flatMap((group) => group.moveCommand?.(target.id) ?? []);
  if (!move) return '';
  // The other checks would find no receiver for a group that is moving.
  const obstacle = describeMoveInProgress(groups) ?? firstFailure(manualMoveChecks, target, context)?.message;
  return (
    obstacle ??
    sentences(symptom({ kind: 'GroupNeedsUser', move }), others.length > 0 && othersNeedUser(target, context))
  );
}

/** One command that a user can run now. */
export interface ManualStep extends UserCommand {
  readonly fact: ImmovableFact | undefined;
}

/** Every command of which the member's refusal gives the first. They can be run together. */
export function manualSteps(target: Target, context: StopInputs): readonly ManualStep[] {
  const groups = groupsToMove(target, context);
  const isOld = versionEvacuates(target, context) !== undefined;
  if (isOld && !groups.some(({ moveCommand }) => moveCommand?.(target.id))) return [];
  if (isOld && describeMoveInProgress(groups) !== undefined) return [];
  if (firstFailure(manualStepChecks, target, context)) return [];
  const immovable = firstImmovable(groups);
  return (isOld && immovable.length === 0 ? groups : immovable).flatMap((group) => {
    const command = commandFor(group, target.id);
    return command ? [{ ...command, fact: group.immovable?.fact }] : [];
  });
}

/** A group that only stopped members hold can move only once they are back. Unknown placement may hide any. */
function noneHidden(target: Target, context: DataInputs): Refusal | undefined {
  const { replicaPlacement: placement = notReadYet } = context.facts;
  if (placement.kind === 'unknown') return waiting('Nothing is moved while the placement is unknown.');
  const { hidden } = placement;
  if (hidden.kind === 'known' && hidden.names.length === 0) return undefined;
  const silent = silentMember([target, ...stayingMembers(target, context)], context);
  if (silent) return silent;
  const noun = nounOf(context);
  if (hidden.kind === 'known' && context.raft.configuration.every(({ id }) => placement.reporters.includes(id)))
    return waiting(`Waiting for a new ${noun} to appear on its members.`);
  if (hidden.kind === 'known') return blocked(`A ${noun} cannot move while all its members are stopped.`);
  return (hidden.isUnauthorized === true ? blocked : waiting)(`Nothing is moved until every ${noun} can be listed.`);
}

function enoughMembers(target: Target, context: DataInputs): Refusal | undefined {
  const staying = stayingMembers(target, context).length;
  const large = groupsToMove(target, context).filter(({ replicas }) => replicas > staying);
  if (large.length === 0) return undefined;
  return blocked(
    sentences(
      `Only ${counted(staying, 'member')} would remain, which is too few for the replicas of ${namesOf(large)}.`,
      symptom({ kind: 'GroupsTooLarge', members: staying }),
    ),
  );
}

function receiverAvailable(target: Target, context: DataInputs): Refusal | undefined {
  return refuseStranded(withDeparted([target], context), context);
}

/** Also applies to a removal with an accepted loss, after which the store replaces the member's replicas. */
export function roomKept(target: Target, context: DataInputs): Refusal | undefined {
  const records = [...(context.raft.leader?.view.records ?? [])];
  const stopped = records.filter(([, record]) => 'silentFor' in record && record.silentFor > longestSilence);
  return refuseOverfull(withDeparted([target], context), context, new Set(stopped.map(([id]) => id)));
}

function copiesAgree(target: Target, context: StopInputs): Refusal | undefined {
  return refuseDiffering(target.id, groupsToMove(target, context), context);
}

/** One request moves all of a member's groups, so each must be of a kind that moves without loss. */
function allMovable(target: Target, context: DataInputs): Refusal | undefined {
  const groups = firstImmovable(groupsToMove(target, context));
  const [first] = groups;
  if (!first?.immovable) return undefined;
  const { cause } = first.immovable;
  const alike = groups.filter(({ immovable }) => immovable?.cause === cause);
  const others = groups.length > 1 && othersNeedUser(target, context);
  return blocked(sentences(`Cannot move ${namesOf(alike)}: ${cause}.`, needsUser(first, target.id), others));
}

function stayingMembers(target: Target, { facts, settings, raft }: DataInputs): readonly Target[] {
  return raft.configuration
    .map((member) => memberTarget(member, facts, settings))
    .filter(({ id, podOrdinal }) => id !== target.id && isDesired(podOrdinal, facts));
}

/** A member that is expected back may resolve the refusal by itself. */
function silentMember(members: readonly Target[], context: DataInputs): Refusal | undefined {
  const { facts, raft } = context;
  const { replicaPlacement: placement } = facts;
  const hasReported = (id: string) => placement?.kind === 'known' && placement.reporters.includes(id);
  const silent = members.find(
    ({ id, podOrdinal }) => isDesired(podOrdinal, facts) && !(hasReported(id) && raft.stayingVoters.has(id)),
  );
  return silent && waiting(`Waiting for ${labelOf(silent)} to be live and list its ${nounOf(context)}s.`);
}

function namesOf(groups: readonly ReplicaGroup[]): string {
  return someOf(groups.map(({ name }) => name));
}

/** The cause may end by itself, so no user is called before the deadline. */
function waiting(message: Explanation): Refusal {
  return refuse('Waiting', 'DataAtRisk', message);
}

function blocked(message: Explanation): Refusal {
  return refuse('Blocked', 'DataAtRisk', message);
}
