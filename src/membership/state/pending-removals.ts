import { limits } from '../../api/limits.ts';
import type { PendingRemoval } from '../model/records.ts';
import type { Context } from './context.ts';
import type { Memory } from './memory.ts';
import type { RecordLife } from './removal-progress.ts';
import { fenceWindow, longestAct } from './verify-removal.ts';

type Scene = Pick<Context, 'facts' | 'settings' | 'judgement' | 'state' | 'traits' | 'now'>;

/**
 * The completed removals whose request may still take effect. No timeout bounds a request that a frozen process has yet to
 * read: an etcd leader that woke after 35 s still removed a live member. So the timeout counts only while the receiver responds,
 * or once its pod is gone, and a committed configuration must be read after that.
 */
export function pendingRemovalsIn(
  scene: Scene,
  life: RecordLife,
  before: Memory,
): Pick<Context, 'pendingRemovals'> & Pick<Memory, 'receivers'> {
  const stored = scene.facts.cluster.status.pendingRemovals ?? [];
  const current = unansweredIn(life);
  if (!current && stored.length === 0) return { pendingRemovals: stored, receivers: undefined };

  const { settings, traits, state, now } = scene;
  const requests = current
    ? [...stored.filter((each) => !isSameRoute(each, current.request)), current.request]
    : stored;
  const timers = requests.map((request) => {
    // The receiver confirmed the removal just before the request was sent.
    const sentAt = request === current?.request ? current.sentAt : -Infinity;
    const known =
      before.receivers?.get(request.startedAt) ?? (now.monotonic - sentAt <= fenceWindow ? sentAt : Infinity);
    return { request, since: mayHoldRequest(request, scene) ? Infinity : Math.min(known, now.monotonic) };
  });
  const committedAt = state.leader && state.committed ? state.leader.askedAt : -Infinity;
  const open = timers.filter(({ since }) => committedAt < since + longestAct(settings, traits));
  return {
    pendingRemovals: open
      .map(({ request }) => request)
      .filter((request) => life.kind !== 'inFlight' || request !== current?.request)
      .slice(-limits.removals),
    receivers: new Map(timers.map(({ request, since }) => [request.startedAt, since])),
  };
}

function unansweredIn(life: RecordLife): { readonly request: PendingRemoval; readonly sentAt: number } | undefined {
  if (life.kind === 'none' || life.flight.isOver) return undefined;
  const { member, startedAt, receiverUid } = life.record;
  // A record of an older operator does not name its receiver.
  if (receiverUid === undefined) return undefined;
  return { request: { member, startedAt, receiverUid }, sentAt: life.flight.sentAt ?? -Infinity };
}

function isSameRoute(a: PendingRemoval, b: PendingRemoval): boolean {
  return a.member === b.member && a.receiverUid === b.receiverUid;
}

/** The receiver's pod exists and did not respond. */
function mayHoldRequest(request: PendingRemoval, { facts, judgement }: Scene): boolean {
  const pod = receiverOf(request, facts);
  if (pod === undefined) return false;
  const reading = judgement.newest.get(pod);
  return reading === undefined || reading.result.kind === 'failed';
}

function receiverOf({ receiverUid }: PendingRemoval, { pods }: Context['facts']): string | undefined {
  return [...pods].find(([, pod]) => pod !== 'absent' && pod.uid === receiverUid)?.[0];
}

/** What the user is told about a member that a late request may still remove. */
export function describePending(request: PendingRemoval, { facts, settings, traits }: Scene): string {
  const pod = receiverOf(request, facts);
  const timeout = `${longestAct(settings, traits) / 1000}s (spec.admin.removeTimeout)`;
  const until =
    pod === undefined
      ? `The pod that received it is gone. Waiting ${timeout} to verify the result.`
      : `Waiting until pod ${pod}, which received it, has been responding or deleted for ${timeout}.`;
  return `The removal request of ${request.startedAt} got no response and may still take effect. ${until}`;
}
