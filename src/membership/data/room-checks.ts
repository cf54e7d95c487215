import { sentences } from '../../api/advice/text.ts';
import { formatBytes, labelOf, someOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import { isDesired } from '../model/observation.ts';
import { memberTarget } from '../state/target.ts';
import type { Target } from '../state/target.ts';
import { holdingsOf, notReadYet } from '../views/replicas.ts';
import type { DataInputs } from './data-policy.ts';
import { describeLoad, fits, limitFor, projectLoads } from './room.ts';
import type { Load } from './room.ts';
import { offerSingleMove } from './single-moves.ts';

/** Whether the replicas of `stopping`, in the order in which their pods stop, and those of dead members fit elsewhere. */
export function refuseScaleDown(stopping: readonly Target[], context: DataInputs): Refusal | undefined {
  const unlisted = stopping.find(({ id }) => {
    const holdings = holdingsOf(id, context.facts);
    return holdings.kind === 'unknown' || holdings.hidden.length > 0;
  });
  if (unlisted) return waitingFor([unlisted]);
  const leaving = withDeparted(stopping, context);
  return refuseStranded(leaving, context) ?? refuseOverfull(leaving, context);
}

/** `targets`, and the members whose pod is scaled away, because their replicas need room too. */
export function withDeparted(targets: readonly Target[], context: DataInputs): readonly Target[] {
  const others = membersOf(context).filter(({ id }) => targets.every((target) => target.id !== id));
  return [...targets, ...others.filter((member) => hasDeparted(member, context))];
}

/** Each replica has a member that the store would choose for it. Too few members for a group is not a matter of room. */
export function refuseStranded(leaving: readonly Target[], context: DataInputs): Refusal | undefined {
  const { replicaPlacement: placement = notReadYet } = context.facts;
  if (placement.kind === 'unknown') return unknownPlacement;
  const ids = new Set(leaving.map(({ id }) => id));
  const staying = membersOf(context).filter(
    ({ id, podOrdinal }) => !ids.has(id) && isDesired(podOrdinal, context.facts),
  );
  const isAvailable = ({ id }: Target) => context.raft.stayingVoters.has(id) && placement.reporters.includes(id);
  const stranded = placement.groups.filter(({ assigned, receivers }) => {
    const outside = staying.filter(({ id }) => !assigned.includes(id));
    const needed = Math.min(assigned.filter((id) => ids.has(id)).length, outside.length);
    const found = outside.filter((member) => isAvailable(member) && receivers.includes(member.id));
    return found.length < needed;
  });
  if (stranded.length === 0) return undefined;
  const silent = staying.filter((member) => !isAvailable(member));
  if (silent.length > 0) return waitingFor(silent);
  const pinned = stranded.filter(({ pinnedBy }) => pinnedBy !== undefined);
  const [first] = pinned;
  if (first)
    return blocked(
      sentences(
        `The placement of ${someOf(pinned.map(({ name }) => name))} is restricted by ${first.pinnedBy}, and no remaining`,
        'member that satisfies it can take a replica.',
        symptom({ kind: 'PlacementRestricted' }),
      ),
    );
  return blocked(
    sentences(
      `No remaining member can take a replica of ${someOf(stranded.map(({ name }) => name))}.`,
      symptom({ kind: 'NoReceiver' }),
    ),
  );
}

/**
 * No member would be filled, whichever receivers the store chooses. A full member stops all its groups. The storage of
 * `stopped` need not be known.
 */
export function refuseOverfull(
  leaving: readonly Target[],
  context: DataInputs,
  stopped: ReadonlySet<string> = new Set(),
): Refusal | undefined {
  const { replicaPlacement: placement = notReadYet } = context.facts;
  if (placement.kind === 'unknown') return unknownPlacement;
  const { loads, unreported } = projectLoads(leaving, membersOf(context), placement);
  const overfull = loads.filter((load) => !fits(load));
  const [fullest] = overfull;
  if (fullest) {
    const staying = membersOf(context).filter((member) => leaving.every(({ id }) => id !== member.id));
    const isKnown = staying.every(({ id }) => placement.capacities.has(id));
    const offer = isKnown && offerSingleMove({ storage: fullest.storage, leaving, staying, placement });
    return blocked(sentences(describeShortage(fullest, overfull), offer));
  }
  // The store chooses a stopped member only if it has no other, which `refuseStranded` rules out.
  const unknown = unreported.filter((member) => !hasDeparted(member, context) && !stopped.has(member.id));
  return unknown.length > 0 ? waitingFor(unknown) : undefined;
}

/** The loads that `refuseScaleDown` judges, the fullest first. */
export function loadsAfter(stopping: readonly Target[], context: DataInputs): readonly Load[] {
  const { replicaPlacement: placement = notReadYet } = context.facts;
  if (placement.kind === 'unknown') return [];
  return projectLoads(withDeparted(stopping, context), membersOf(context), placement).loads;
}

function describeShortage(fullest: Load, overfull: readonly Load[]): Explanation {
  const alike = overfull.filter(({ storage }) => storage === fullest.storage);
  const limit = formatBytes(limitFor(Math.max(...alike.map(({ bytes }) => bytes))), 'up');
  const members = alike.map(({ member }) => member.name).toSorted();
  return sentences(
    `There is not enough room: ${describeLoad(fullest)}`,
    symptom({ kind: 'NoRoom', setting: fullest.capacity.setting, limit, members }),
  );
}

function membersOf({ facts, settings, raft }: DataInputs): readonly Target[] {
  return raft.configuration.map((member) => memberTarget(member, facts, settings));
}

/** A member that matches no pod may run elsewhere, unless a user has decommissioned it. */
function hasDeparted({ podOrdinal, decommission }: Target, { facts }: DataInputs): boolean {
  return podOrdinal ? !isDesired(podOrdinal, facts) : decommission === 'open';
}

const unknownPlacement = refuse('Waiting', 'DataAtRisk', 'The free room is unknown while the placement is.');

function waitingFor(members: readonly Target[]): Refusal {
  const names = someOf(members.map(labelOf));
  return refuse('Waiting', 'DataAtRisk', `Waiting for ${names} to be live and report the storage in use.`);
}

function blocked(message: Explanation): Refusal {
  return refuse('Blocked', 'DataAtRisk', message);
}
