import { counted, someOf } from '../../api/text.ts';
import { nounOf } from '../../membership/data/evacuation-checks.ts';
import type { ReplicaGroup } from '../../membership/model/evidence.ts';
import type { Context } from '../../membership/state/context.ts';

/** The fewest replicas that keep a quorum without one of them. */
const tolerant = 3;

/** The warnings about the streams of the pods with these UIDs. None of them holds the restart. */
export function streamWarnings(uids: ReadonlySet<string>, context: Context): readonly string[] {
  const { replicaPlacement: placement } = context.facts;
  if (!placement) return [];
  const noun = nounOf(context);
  const pause = 'with one or two replicas (R1, R2) will pause while one of their pods restarts';
  const expiry =
    'with max_age and allow_msg_ttl will lose their messages with "Nats-TTL: never" that are older than max_age ' +
    '(docs/stores/nats.md#messages-that-never-expire)';
  const ids = context.raft.views.filter(({ podUid }) => uids.has(podUid)).map(({ view }) => view.memberId);
  if (placement.kind === 'unknown' || ids.filter((id) => placement.reporters.includes(id)).length < uids.size)
    return [pause, expiry].map((effect) => `Warning: any ${noun}s ${effect}.`);
  const held = placement.groups.filter(({ members }) => members.some((id) => ids.includes(id)));
  const warning = (effect: string, groups: readonly ReplicaGroup[], list: (names: readonly string[]) => string) => {
    const names = groups.map(({ name }) => name).toSorted();
    return names.length > 0
      ? `Warning: ${noun}s ${effect}. This affects ${counted(names.length, noun)}: ${list(names)}.`
      : [];
  };
  const pausing = held.filter(({ replicas }) => replicas < tolerant);
  const expiring = held.filter(({ expiresOnRestart }) => expiresOnRestart);
  // Only the user knows which streams have such messages, so all are named.
  return [warning(pause, pausing, someOf), warning(expiry, expiring, (names) => names.join(', '))].flat();
}
