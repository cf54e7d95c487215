import type { Store } from '../../api/stores.ts';
import { isTerminating } from '../views/raft-state.ts';
import { unsupportedIn } from '../views/replicas.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import type { Context } from '../state/context.ts';
import type { StoreTraits } from '../model/observation.ts';
import { connectionGrace, signOfLife } from '../state/heartbeats.ts';
import type { Target } from '../state/target.ts';
import { viewLabel } from '../model/identity.ts';
import { labelOf } from '../../api/text.ts';
import { inNoOtherPod } from './anonymous-checks.ts';

/** Passes if no pod responds as this member, and the store receives no heartbeats from it. */
export function noHeartbeat(target: Target, context: Context): Refusal | undefined {
  const { facts, state, raft, memory, traits } = context;
  const { id, pod, absenceKey, formerDisk } = target;
  const label = labelOf(target);
  const self = facts.readings.find(({ result }) => result.kind === 'view' && result.view.memberId === id);
  if (self) return refuse('Blocked', 'StillAlive', `Pod ${self.pod} still responds as member ${label}.`);
  const { leader } = state;
  if (!leader) return undefined; // `leaderAccepts` reports this.
  const { recordsError } = leader.view;
  if (recordsError !== undefined) {
    const message =
      `Cannot verify that ${label} has stopped, because the leader ${viewLabel(leader.view)} did not report which ` +
      `members it hears from. ${recordsError}. Check that the operator can read this path on spec.admin.port.`;
    return refuse('Blocked', 'AdminUnreachable', message, leader.respondedAt + connectionGrace);
  }
  const absentSince = memory.absenceTimers.get(absenceKey)?.since ?? Infinity;
  const sign = signOfLife(id, leader, memory.heartbeats, absentSince, traits.heartbeatInterval);
  switch (sign.kind) {
    case 'notSeen':
      return inNoOtherPod(target, true, context);
    case 'seen': {
      const message =
        `The leader ${viewLabel(leader.view)} still receives heartbeats from ${label}, so its process is still ` +
        'running. Find and stop it.';
      return refuse('Blocked', 'StillAlive', message, sign.recheckAt);
    }
    case 'notYetKnown':
      return refuse(
        'Waiting',
        'Settling',
        `Pod was deleted. Checking whether the store still receives heartbeats from ${label}.`,
        sign.at,
      );
    case 'unsupported': {
      if (isConfusable(target, raft)) {
        const remedy = `If this one is permanently gone, add ${id} to spec.decommission`;
        return refuse(
          'Blocked',
          'StillAlive',
          `Another member has the same name as ${label}, so the operator cannot tell which one is dead. ${remedy}.`,
        );
      }
      if (pod !== undefined && facts.pods.get(pod) === 'absent') return inNoOtherPod(target, false, context);
      if (formerDisk) {
        const message = `The leader ${viewLabel(leader.view)} does not report whether it receives heartbeats from ${label}.`;
        return refuse('Blocked', 'StillAlive', message);
      }
      const message = `Cannot verify that ${label} is dead: its pod is unknown and the store reports no heartbeat information.`;
      return refuse('Blocked', 'StillAlive', message);
    }
  }
}

/** If another member has the same name, it is unknown which one lost its pod, unless `spec.decommission` says so. */
function isConfusable({ id, name, decommission }: Target, { configuration }: Context['raft']): boolean {
  return decommission !== 'open' && configuration.some((other) => other.name === name && other.id !== id);
}

/** Why the store would refuse any removal, and the remedy. */
export const cannotRemoveMessages = {
  // Reads that need no credentials do not show that these are valid.
  forbidden: ({ removalRight }: StoreTraits, { auth }: Store) =>
    auth.readsAnonymously === true
      ? 'The store rejected the credentials, or does not allow them to remove members. Check the username and ' +
        `password in spec.admin.passwordSecretRef, and grant ${removalRight}.`
      : `The credentials are valid but not allowed to remove members. Grant them ${removalRight}, or use other ` +
        'credentials.',
  unsupported: ({
    lacksRemoval = 'This version of the store has no endpoint to remove members: upgrade the store.',
  }: StoreTraits) => lacksRemoval,
} as const;

/** Passes if `clusterState` has a verified leader that is not terminating and would accept the request. */
export function leaderAccepts(_: Target, { state, raft, facts, settings, traits }: Context): Refusal | undefined {
  const { leader, problem } = state;
  if (problem) return refuse('Blocked', problem.reason, problem.message);
  if (leader && isTerminating(facts, leader.pod)) {
    const message = `The leader ${viewLabel(leader.view)} is terminating. Waiting for a new leader.`;
    return refuse('Blocked', 'ViewsDisagree', message);
  }
  const unsupported = unsupportedIn(raft);
  if (unsupported !== undefined) return refuse('Blocked', 'StoreUnsupported', unsupported);
  if (facts.mayRemove === 'forbidden') {
    return refuse('Blocked', 'AdminForbidden', cannotRemoveMessages.forbidden(traits, settings.store));
  }
  if (facts.mayRemove === 'unsupported') {
    return refuse('Blocked', 'StoreUnsupported', cannotRemoveMessages.unsupported(traits));
  }
  return undefined;
}

/** Passes if the configuration is committed and no node contradicts it. Live voters show it by definition. */
export function viewsAgree(_: Target, { state: { disagreement } }: Context): Refusal | undefined {
  return disagreement && refuse('Blocked', disagreement.reason, disagreement.message);
}

export function quorumKept(target: Target, { raft }: Context): Refusal | undefined {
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
export function notLeader(target: Target, { raft: { leader } }: Context): Refusal | undefined {
  const { id, pod } = target;
  if (leader?.view.memberId !== id && (pod === undefined || leader?.pod !== pod)) return undefined;
  return refuse(
    'Blocked',
    'TargetIsLeader',
    `Member ${labelOf(target)} is the current leader, or maps to the pod that would receive the removal request.`,
  );
}

export function minVoters(target: Target, { raft: { voters }, settings }: Context): Refusal | undefined {
  const left = voters.length - 1;
  if (target.kind !== 'voter' || left >= settings.minVoters) return undefined;
  const message = `Removing ${labelOf(target)} would reduce the voters to ${left}, below spec.removal.minVoters (${settings.minVoters}).`;
  return refuse('Blocked', 'MinVoters', message);
}
