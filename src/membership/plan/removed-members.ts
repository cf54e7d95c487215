import type { Context } from '../state/context.ts';
import { placeOf } from '../model/identity.ts';
import type { Memory } from '../state/memory.ts';
import { podName } from '../model/observation.ts';
import { takenVote } from '../state/leaving.ts';
import type { SizeRecord } from '../model/records.ts';

/**
 * Whether the member of this pod would stay out once it is removed. A start script may add it again, which of two voters
 * costs the quorum for good: so a person says it, or the operator has seen it of a pod of the same template while others
 * were enough. Undefined: nobody knows.
 */
export function staysOut(
  pod: string,
  record: SizeRecord,
  { facts, settings }: Pick<Context, 'facts' | 'settings'>,
): boolean | undefined {
  const told = settings.size?.removedMembersStayOut;
  if (told !== undefined) return told;
  const { removedMembers } = record;
  const found = facts.pods.get(pod);
  const isSame = typeof found === 'object' && found.revision === removedMembers?.revision;
  return isSame && removedMembers ? !removedMembers.comeBack : undefined;
}

/** What has been learnt by now, and what is still watched for that. */
export interface Learnt {
  readonly record: SizeRecord;
  readonly watched: Memory['watched'];
}

/** A pod whose vote went before it tells, once it has started again and ended again, or is listed again. */
export function learnFrom(
  record: SizeRecord,
  { facts, settings, judgement: { configuration }, state, memory }: Context,
): Learnt {
  const taken = takenVote(facts, settings);
  const found = taken?.pod === undefined ? undefined : facts.pods.get(taken.pod);
  if (!taken || typeof found !== 'object' || found.revision === undefined) return { record, watched: undefined };
  if (!state.committed) return { record, watched: memory.watched };
  const { uid: podUid, revision, run } = found;
  const isBack = configuration.some(({ name }) => {
    const place = placeOf(name, settings);
    return place !== undefined && podName(place.set, place.ordinal) === taken.pod;
  });
  const before = memory.watched?.podUid === podUid ? memory.watched : undefined;
  // After another step it is another pod than the one that lost its member: a larger size was wanted meanwhile.
  const isSame = before !== undefined || record.startedAt <= taken.startedAt;
  if (isBack)
    return { record: isSame ? { ...record, removedMembers: { revision, comeBack: true } } : record, watched: before };
  const watched = { podUid, startedAt: before?.startedAt ?? run?.startedAt };
  const hasTried = run?.hasEnded === true && watched.startedAt !== undefined && run.startedAt > watched.startedAt;
  return { record: hasTried ? { ...record, removedMembers: { revision, comeBack: false } } : record, watched };
}
