/** What the identity and heartbeat checks add for a member that only its pod can name. */
import { sentences } from '../../api/advice/text.ts';
import { labelOf, someOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { symptom } from '../model/explanation.ts';
import { desiredPodsOf } from '../model/observation.ts';
import type { RemovalContext } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { hasUnknownPod } from '../views/anonymous-members.ts';

type Inputs = Pick<RemovalContext, 'facts' | 'settings' | 'raft'>;

/** The verdict on an anonymous member as which no pod has responded. Undefined for any other member. */
export function unknownPod({ id, address }: Target, context: Inputs): Refusal | undefined {
  if (!context.raft.configuration.some((member) => member.id === id && hasUnknownPod(member))) return undefined;
  const state = `No pod has responded as member ${id}, and its address ${address} does not name one.`;
  const candidates = podsWithoutLiveMember(context);
  const action =
    candidates.length > 0
      ? `It may belong to ${someOf(candidates)}, so do not remove it.`
      : sentences('Every pod runs another member.', symptom({ kind: 'MayBeGone', member: id }));
  return refuse('Unmanaged', 'Unmanaged', sentences(state, action));
}

/**
 * A pod may have been matched to an anonymous member by an address that it inherited, so the absence of that pod proves nothing.
 * Heartbeats carry the true ID: a silent member belongs to no pod that runs. `isSilent` is false if the store reports none.
 */
export function inNoOtherPod(target: Target, isSilent: boolean, context: Inputs): Refusal | undefined {
  const member = context.raft.configuration.find(({ id }) => id === target.id);
  if (member?.isAnonymous !== true) return undefined;
  const isDecommissioned = target.decommission === 'open';
  if (isDecommissioned && !hasUnknownPod(member)) return undefined;
  const state = `Cannot verify that ${labelOf(target)} is gone, because neither its ID nor its address names a pod.`;
  const candidates = podsWithoutLiveMember(context);
  if (candidates.length > 0)
    return refuse(
      'Blocked',
      'IdentityAmbiguous',
      sentences(state, `It may belong to ${someOf(candidates)}.`, symptom({ kind: 'MayRunInOtherPod' })),
    );
  if (isSilent || isDecommissioned) return undefined;
  const mayBeGone = symptom({ kind: 'MayBeGone', member: target.id });
  return refuse('Blocked', 'IdentityAmbiguous', sentences(state, 'The leader reports no heartbeats.', mayBeGone));
}

/** The desired pods that are not verified to run a live member. */
export function podsWithoutLiveMember({ facts, settings, raft: { views, live } }: Inputs): readonly string[] {
  return settings.statefulSets
    .map(({ set }) => facts.sets.get(set))
    .filter((set) => typeof set === 'object')
    .flatMap(desiredPodsOf)
    .filter((name) => !views.some(({ pod, view }) => pod === name && live.has(view.memberId)));
}
