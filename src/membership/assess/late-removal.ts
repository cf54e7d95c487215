import { sentences } from '../../api/advice/text.ts';
import { dataPolicyOf } from '../data/policies.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import type { PendingRemoval } from '../model/records.ts';
import type { Context } from '../state/context.ts';
import { receiverOf } from '../state/pending-removals.ts';
import { maxRequestLifetime } from '../state/verify-removal.ts';

/** The pending request that would cost a returning member its data, if there is one. */
export function harmfulRequest(context: Context): PendingRemoval | undefined {
  return dataPolicyOf(context).lostToLateRemoval === undefined ? undefined : context.pendingRemovals.at(-1);
}

/** The message for a member that a late request may still remove. */
export function describePending(request: PendingRemoval, context: Context): Explanation {
  const { facts, settings, traits } = context;
  const pod = receiverOf(request, facts);
  const timeout = `${maxRequestLifetime(settings, traits) / 1000}s (spec.admin.removeTimeout)`;
  const until =
    pod === undefined
      ? `The pod that received it is gone. Waiting ${timeout} to verify the result.`
      : `Waiting until pod ${pod}, which received it, has been responding or deleted for ${timeout}.`;
  const state = `The removal request of ${request.startedAt} got no response and may still take effect.`;
  return sentences(state, until, lateRemovalRisk(request, context));
}

/** What a member would lose if it returned before the request took effect. */
export function lateRemovalRisk(
  request: { readonly receiverUid?: string | undefined },
  context: Context,
): Explanation | undefined {
  const lost = dataPolicyOf(context).lostToLateRemoval;
  const receiver = receiverOf(request, context.facts);
  // Without a leader nothing can be verified, and a scale-up may be what restores quorum.
  if (lost === undefined || (receiver === undefined && !context.state.leader)) return undefined;
  return sentences(`A member that returns would lose its ${lost}.`, symptom({ kind: 'RemovalMayBeLate', receiver }));
}
