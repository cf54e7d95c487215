import { speakerOf } from '../model/names.ts';
import type { CountedView } from '../views/leadership.ts';
import type { Obstacle, Scene } from './obstacles.ts';
import type { TransferLeadership } from '../model/action.ts';
import { recipient } from '../views/leadership.ts';

/** An election is over by then. Milliseconds. */
const takesAtMost = 5000;
/** After so long a leader that did not hand over is asked once more. Milliseconds. */
const askedAgain = 300_000;

/** Who leads after a leader whose pod goes next; what is awaited before; or why its pod goes all the same (`whyPodFirst`). */
export function successionOf(
  leader: CountedView,
  { assessments, context }: Pick<Scene, 'assessments' | 'context'>,
): TransferLeadership | Obstacle | string {
  const { memory, now, judgement } = context;
  const { view } = leader;
  const { memberId: from } = view;
  const asked = memory.handOver?.from === from ? memory.handOver.at : -Infinity;
  const until = asked + takesAtMost;
  if (now.monotonic < until) return { message: `${speakerOf(view)} leads, and hands over first.`, until };
  // A live voter that stays, and has all that is committed: the first pod, if it is one.
  const [heir] = assessments
    .flatMap(({ target: { id, place } }) => (place && id !== from && judgement.lasting.has(id) ? { id, ...place } : []))
    .toSorted((a, b) => a.ordinal - b.ordinal);
  if (now.monotonic < asked + askedAgain || !heir) return 'it leads, and nobody else came to lead.';
  return { kind: 'TransferLeadership', leader: recipient(leader), to: heir.id };
}
