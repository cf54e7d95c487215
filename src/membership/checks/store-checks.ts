import { sentences } from '../../api/advice/text.ts';
import type { Store } from '../../api/stores.ts';
import { labelOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { symptom } from '../model/explanation.ts';
import { viewLabel } from '../model/identity.ts';
import type { StoreTraits } from '../model/store-traits.ts';
import type { RemovalContext } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { isTerminating } from '../views/raft-state.ts';
import { unsupportedIn } from '../views/replicas.ts';

/** Why the store would refuse any removal, and the remedy. */
export const cannotRemoveMessages = {
  // Reads that need no credentials do not show that these are valid.
  forbidden: ({ auth }: Store) =>
    sentences(
      auth.readsAnonymously === true
        ? 'The store rejected the credentials, or does not allow them to remove members.'
        : 'The credentials are valid but not allowed to remove members.',
      symptom({ kind: 'RemovalForbidden' }),
    ),
  unsupported: ({
    lacksRemoval = 'This version of the store has no endpoint to remove members: upgrade the store.',
  }: StoreTraits) => lacksRemoval,
} as const;

/** Passes if `clusterState` has a verified leader that is not terminating and would accept the request. */
export function leaderAccepts(
  _: Target,
  { state, raft, facts, settings, traits }: RemovalContext,
): Refusal | undefined {
  const { leader, problem } = state;
  if (problem) return refuse('Blocked', problem.reason, problem.message);
  if (leader && isTerminating(facts, leader.pod)) {
    const message = `The leader ${viewLabel(leader.view)} is terminating. Waiting for a new leader.`;
    return refuse('Blocked', 'ViewsDisagree', message);
  }
  const unsupported = unsupportedIn(raft);
  if (unsupported !== undefined) return refuse('Blocked', 'StoreUnsupported', unsupported);
  if (facts.mayRemove === 'forbidden') {
    return refuse('Blocked', 'AdminForbidden', cannotRemoveMessages.forbidden(settings.store));
  }
  if (facts.mayRemove === 'unsupported') {
    return refuse('Blocked', 'StoreUnsupported', cannotRemoveMessages.unsupported(traits));
  }
  return undefined;
}

/** Passes if the configuration is committed and no node contradicts it. Live voters show it by definition. */
export function viewsAgree(_: Target, { state: { disagreement } }: RemovalContext): Refusal | undefined {
  return disagreement && refuse('Blocked', disagreement.reason, disagreement.message);
}

export function quorumKept(target: Target, { raft }: RemovalContext): Refusal | undefined {
  const { id } = target;
  const others = [...raft.stayingVoters].filter((live) => live !== id).length;
  if (others >= raft.quorum) return undefined;
  const message =
    `Removing ${labelOf(target)} would leave ${others} live voters that are not being scaled away (quorum: ` +
    `${raft.quorum}).`;
  return refuse('Blocked', 'QuorumGuard', message);
}

/**
 * Also compares pods: a decommissioned ID may map to the leader's pod, which responds under another ID. Only another
 * leader could remove it.
 */
export function notLeader(target: Target, { raft: { leader } }: RemovalContext): Refusal | undefined {
  const { id, pod } = target;
  if (leader?.view.memberId !== id && (pod === undefined || leader?.pod !== pod)) return undefined;
  return refuse(
    'Blocked',
    'TargetIsLeader',
    `Member ${labelOf(target)} is the current leader, or maps to the pod that would receive the removal request.`,
  );
}

export function minVoters(target: Target, { raft: { voters }, settings }: RemovalContext): Refusal | undefined {
  const left = voters.length - 1;
  if (target.kind !== 'voter' || left >= settings.minVoters) return undefined;
  const message = `Removing ${labelOf(target)} would reduce the voters to ${left}, below spec.removal.minVoters (${settings.minVoters}).`;
  return refuse('Blocked', 'MinVoters', message);
}
