/**
 * The room check assumes that one member receives everything, because an evacuation chooses all receivers at once. Groups that
 * move one by one are spread, and each can be checked by itself.
 */
import { text } from '../../api/advice/text.ts';
import type { ReplicaGroup, ReplicaPlacement, StorageKind } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import type { Target } from '../state/target.ts';
import { describeMoveInProgress } from './manual-steps.ts';
import { fits, limitFor } from './room.ts';

export interface Shortage {
  readonly storage: StorageKind;
  /** In the order in which they are emptied. */
  readonly leaving: readonly Target[];
  /** All of them have reported their storage. */
  readonly staying: readonly Target[];
  readonly placement: Extract<ReplicaPlacement, { kind: 'known' }>;
}

/** The way out of a shortage that needs no more storage. Undefined if single moves would not help. */
export function offerSingleMove(shortage: Shortage): Explanation | undefined {
  const { storage, leaving, placement } = shortage;
  const groups = placement.groups.filter(({ footprint }) => footprint.storage === storage);
  const loads = presentLoads(shortage, groups);
  const total = sum(groups.map(({ footprint, replicas }) => footprint.bytes * replicas));
  const unaccounted = sum(loads.map(({ capacity }) => capacity.unaccounted));
  if (limitFor(total + unaccounted) > sum(loads.map(({ capacity }) => capacity.limit))) return undefined;

  const isSafeToMove = ({ immovable, receivers, assigned, footprint }: ReplicaGroup) => {
    const candidates = loads.filter(({ member }) => receivers.includes(member.id) && !assigned.includes(member.id));
    const fitsOnEach = candidates.every((load) => fits({ ...load, bytes: load.bytes + footprint.bytes }));
    // With one candidate, the check has assumed nothing that the move could disprove.
    return !immovable && candidates.length > 1 && fitsOnEach;
  };
  const [next] = groups
    .filter(isSafeToMove)
    .toSorted((a, b) => magnitudeOf(b) - magnitudeOf(a))
    .flatMap((group) => leaving.filter(({ id }) => group.assigned.includes(id)).map(({ id }) => ({ group, id })));
  if (!next) return undefined;
  // The store prefers the emptiest receiver, which would be the member that leaves next.
  if (leaving.filter(({ id }) => placement.reporters.includes(id)).length > 1)
    return text`${symptom({ kind: 'SingleStepsFit' })}`;
  const wait = describeMoveInProgress(groups);
  if (wait !== undefined) return text`${symptom({ kind: 'SingleMoveFits', move: undefined })} ${wait}`;
  const move = next.group.moveCommand?.(next.id);
  return move && text`${symptom({ kind: 'SingleMoveFits', move })}`;
}

function presentLoads({ storage, staying, placement }: Shortage, groups: readonly ReplicaGroup[]) {
  return [...placement.capacities].flatMap(([id, { [storage]: capacity }]) => {
    const member = staying.find((each) => each.id === id);
    const held = groups.filter(({ members }) => members.includes(id)).map(({ footprint }) => footprint.bytes);
    return member ? [{ member, storage, capacity, bytes: sum(held) + capacity.unaccounted }] : [];
  });
}

/** Large groups go first, while there is most room. Coarse, so that the choice does not change with every write. */
function magnitudeOf({ footprint }: ReplicaGroup): number {
  return Math.floor(Math.log2(footprint.bytes));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
