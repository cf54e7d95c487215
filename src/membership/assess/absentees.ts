import { expectedNames, ordinalIn } from '../views/answers.ts';
import type { Reading } from '../model/evidence.ts';
import { isWanted, podName } from '../model/observation.ts';
import type { Place } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import type { Context } from '../state/context.ts';
import { leavingPod } from '../state/leaving.ts';
import { isInOwnConfiguration } from '../views/leadership.ts';
import { oldDataOf } from './old-data.ts';

/** A pod that exists but is not seen to be the member that it should be, and why. */
export interface Absentee {
  readonly pod: string;
  readonly why:
    | 'NotClustered'
    | 'Unreachable'
    | 'Unauthorized'
    | 'Joining'
    | 'OtherId'
    | 'NotAsked'
    | 'OldData'
    | 'Leaving';
  readonly message: string;
  readonly inRange: boolean;
}

/** `members`: the names in the configuration or, while none is known, those last known. */
export function absenteesIn(
  context: Pick<Context, 'facts' | 'settings' | 'judgement' | 'state' | 'traits'>,
  members: ReadonlySet<string>,
): readonly Absentee[] {
  const { facts, settings, judgement } = context;
  const next = leavingPod(facts, settings);
  const absentees: Absentee[] = [];
  expectedNames(facts, settings).forEach((name, pod) => {
    if (facts.pods.get(pod) === 'absent') return;
    const found = pod === next ? leaving : whyAbsent(name, judgement.newest.get(pod));
    const isMember = members.has(name);
    if (isMember && found.why !== 'OtherId') return;
    const place = placeOfPod(pod, settings);
    const inRange = isWanted(place, facts);
    absentees.push({ pod, ...(place && inRange && !isMember ? withOldData(found, place, context) : found), inRange });
  });
  return absentees.toSorted((a, b) => (a.pod < b.pod ? -1 : 1));
}

type Found = Pick<Absentee, 'why' | 'message'>;

const leaving: Found = {
  why: 'Leaving',
  message: 'Its vote went before it; the pod goes next, as spec.replicas wants it.',
};

function whyAbsent(name: string, reading: Reading | undefined): Found {
  const result = reading?.result;
  if (!result) return { why: 'NotAsked', message: 'The pod could not be asked yet.' };
  if (result.kind === 'notClustered') return { why: 'NotClustered', message: result.message };
  if (result.kind === 'failed') {
    const isRefused = result.failure === 'unauthorized' || result.failure === 'forbidden';
    return { why: isRefused ? 'Unauthorized' : 'Unreachable', message: result.message };
  }
  return result.view.name === name
    ? { why: 'Joining', message: 'It says that it is clustered, but the leader’s configuration does not list it.' }
    : { why: 'OtherId', message: `It calls itself ${result.view.name}, not ${name}.` };
}

/**
 * A wanted pod that gives no answer may be one that cannot start, or whose old member went with its lost disk; one that does
 * may be out for good.
 */
function withOldData(
  found: Found,
  place: Place,
  context: Pick<Context, 'facts' | 'judgement' | 'state' | 'traits'>,
): Found {
  if (found.why === 'Joining' && isLeftOut(context.judgement.newest.get(podName(place.set, place.ordinal)))) {
    const old = oldDataOf(place, context);
    return old?.isProven === true ? { why: 'OldData', message: old.message } : found;
  }
  const anew = found.why === 'Unreachable' || found.why === 'NotAsked' ? joinsAnew(place, context) : undefined;
  if (anew !== undefined) return { why: 'Joining', message: anew };
  const old = found.why === 'Unreachable' || found.why === 'NotAsked' ? oldDataOf(place, context) : undefined;
  if (!old) return found;
  return old.isProven
    ? { why: 'OldData', message: old.message }
    : { ...found, message: `${found.message} ${old.message}` };
}

/** Of a pod whose disk was lost, and whose old member is removed: who adds it. */
function joinsAnew({ set, ordinal }: Place, { facts, traits }: Pick<Context, 'facts' | 'traits'>): string | undefined {
  const pod = podName(set, ordinal);
  const last = facts.cluster.status.removals?.findLast((removal) => removal.pod === pod);
  return last?.lostDisk ? traits.joinsAnew?.(pod) : undefined;
}

/** It takes itself for a member, and follows nobody. */
function isLeftOut(reading: Reading | undefined): boolean {
  const result = reading?.result;
  return result?.kind === 'view' && result.view.leaderId === null && isInOwnConfiguration(result.view);
}

function placeOfPod(pod: string, { targets }: Settings): Place | undefined {
  return targets
    .map(({ set }) => ({ set, ordinal: ordinalIn(set, pod) }))
    .find((place): place is Place => place.ordinal !== undefined);
}
