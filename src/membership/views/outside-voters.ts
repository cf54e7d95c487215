import { labelOf } from '../../api/text.ts';
import type { Member } from '../model/evidence.ts';
import { podOrdinalsOf } from '../model/identity.ts';
import type { Facts } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { hasUnknownPod } from './anonymous-members.ts';
import type { RaftState } from './raft-state.ts';

/**
 * The voters that may run where the operator cannot query them: they belong to no StatefulSet of the spec, they
 * outlived their pod, or they lead without one.
 */
export function outsideVoters({ cluster }: Facts, settings: Settings, raft: RaftState): readonly Member[] {
  const { configuration, absentVoters, views } = raft;
  const hasOutlived = (id: string) => cluster.status.members?.some((row) => row.id === id && row.outlivedPod) === true;
  // A linearizable read completes only with a leader that has a quorum.
  const leads = (id: string) => views.some(({ view }) => view.leaderId === id && view.confirmed);
  return configuration.filter((member) => {
    const { id, name, suffrage } = member;
    if (suffrage !== 'Voter' || hasUnknownPod(member)) return false;
    return absentVoters.has(id) ? hasOutlived(id) || leads(id) : podOrdinalsOf(name, settings).length === 0;
  });
}

/** Why no leader can be verified however healthy the pods are. Undefined unless the cause is voters outside them. */
export function whyOutOfReach(facts: Facts, settings: Settings, raft: RaftState): string | undefined {
  const { voters, quorum, absentVoters, views, misnamed } = raft;
  if (misnamed.length > 0 || views.every(({ view }) => view.leaderId === null)) return undefined;
  const outside = outsideVoters(facts, settings, raft);
  const local = voters.filter((id) => !absentVoters.has(id) && !outside.some((member) => member.id === id));
  if (outside.length === 0 || local.length >= quorum) return undefined;
  return (
    `Only ${local.length} of ${voters.length} voters have a pod in spec.members, and the operator cannot query ` +
    `${outside.map(labelOf).toSorted().join(', ')}. The store may be healthy, but no member is removed without a ` +
    'verified quorum.'
  );
}
