import type { Message } from '../../api/advice/message.ts';
import { text } from '../../api/advice/text.ts';
import { assess } from '../../membership/assess/assess.ts';
import { dataPolicyOf } from '../../membership/data/policies.ts';
import { loadsAfter, refuseScaleDown } from '../../membership/data/room-checks.ts';
import { describeLoad, headroomPercent } from '../../membership/data/room.ts';
import { explain } from '../../membership/diagnose/advice/explain.ts';
import type { StorageKind } from '../../membership/model/evidence.ts';
import type { Context } from '../../membership/state/context.ts';
import { memberTargets } from '../../membership/state/target.ts';
import type { Target } from '../../membership/state/target.ts';
import type { MemberReport } from './members.ts';

/** The operator's check of a planned scale-down. */
export interface Room {
  /** Absent if unknown, which blocks the scale-down too. */
  readonly fits?: boolean;
  readonly message: Message;
  readonly headroomPercent: number;
  /** The most that each member which may receive a replica could need, the fullest first. */
  readonly members: readonly {
    readonly name: string;
    readonly storage: StorageKind;
    readonly neededBytes: number;
    readonly limitBytes: number;
  }[];
}

/** Whether the replicas of the members whose pods stop fit on the others. Undefined if no replica would move. */
export function roomOf(stopped: readonly MemberReport[], context: Context): Room | undefined {
  if (!dataPolicyOf(context).evacuation) return undefined;
  const stopping = inStopOrder(stopped, context);
  const [refusal, loads] = [refuseScaleDown(stopping, context), loadsAfter(stopping, context)];
  const members = loads.map(({ member: { name }, storage, bytes, capacity }) => ({
    name,
    storage,
    neededBytes: bytes,
    limitBytes: capacity.limit,
  }));
  const details = { headroomPercent, members };
  const cause = explain(refusal?.message ?? '', assess(context));
  if (refusal?.verdict === 'Blocked')
    return { fits: false, message: text`Planned scaling would not start. ${cause}`, ...details };
  if (refusal) return { message: text`The room is unknown, so planned scaling would wait. ${cause}`, ...details };
  const [fullest] = loads;
  return fullest && { fits: true, message: `There is room for planned scaling: ${describeLoad(fullest)}`, ...details };
}

/** The highest ordinal first. */
export function inStopOrder(members: readonly MemberReport[], context: Context): readonly Target[] {
  return memberTargets(context)
    .filter((target) => members.some(({ id }) => id === target.id))
    .toSorted((a, b) => Number(b.podOrdinal?.ordinal) - Number(a.podOrdinal?.ordinal));
}
