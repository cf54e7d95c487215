import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import type { Step } from '../../../api/advice/step.ts';
import { sentences } from '../../../api/advice/text.ts';
import { labelOf } from '../../../api/text.ts';
import type { MemberRecord } from '../../model/evidence.ts';
import { podOrdinalOf } from '../../model/identity.ts';
import { isDesired } from '../../model/observation.ts';
import type { Context } from '../../state/context.ts';
import { longestSilence } from '../../state/signs-of-life.ts';
import { memberTargets } from '../../state/target.ts';
import { hasUnknownPod } from '../../views/anonymous-members.ts';
import { whyNotRunning } from '../../views/not-running.ts';
import { outsideVoters } from '../../views/outside-voters.ts';

/** What a user can do when too many voters run outside the spec's StatefulSets for a quorum to be verified. */
export function outsideAdvice(context: Context): Message {
  const listing = step(
    { kind: 'EditMemberSets', namespace: context.settings.namespace },
    { condition: 'If they run in a StatefulSet of this namespace', lead: 'add it to spec.members' },
  );
  return sentences(listing, changeByHand(context));
}

/** The IDs of the members that belong to no StatefulSet, are not decommissioned, and are silent according to the leader. */
export function unheardOutsiders(context: Context): readonly string[] {
  const { raft, settings, state } = context;
  return raft.configuration
    .filter((member) => podOrdinalOf(member.name, settings) === undefined && !hasUnknownPod(member))
    .filter(({ id, name }) => !settings.decommission.some((entry) => entry === id || entry === name))
    .filter(({ id }) => showsSilence(state.leader?.view.records.get(id)))
    .map(({ id }) => id);
}

/** A stamp shows nothing by itself. */
function showsSilence(record: MemberRecord | undefined): boolean {
  if (record === undefined || 'lastHeard' in record) return false;
  return 'isConnected' in record ? !record.isConnected : record.silentFor > longestSilence;
}

function changeByHand(context: Context): Step {
  const { facts, settings, raft, traits } = context;
  const change = { kind: 'ChangeMembers', namespace: settings.namespace } as const;
  const outside = new Set(outsideVoters(facts, settings, raft).map(({ id }) => id));
  const targets = memberTargets(context);
  const mayVote = targets.filter(
    ({ id, pod }) =>
      raft.voters.includes(id) &&
      (outside.has(id) || !(raft.absentVoters.has(id) || whyNotRunning(String(pod), context))),
  );
  // A removal that is proposed without a quorum takes effect later, when the voters return.
  if (mayVote.length < raft.quorum) {
    const lead =
      'Too few voters are left for a quorum even with them, so bring back the missing pods before you remove a member';
    return step({ kind: 'BringBackPods', namespace: settings.namespace }, { lead });
  }
  const gone = targets.find(
    ({ id, podOrdinal }) => raft.absentVoters.has(id) && !outside.has(id) && !isDesired(podOrdinal, facts),
  );
  if (!gone) return step(change, { lead: "Otherwise change the members with the store's own tools" });
  const condition = `Otherwise check that they are healthy and that ${labelOf(gone)} is permanently gone`;
  // etcd keeps all its data in the log.
  return traits.client === 'etcdctl'
    ? step({ kind: 'RemoveEtcdMember', member: gone.id }, { condition, lead: 'then run' })
    : step(
        change,
        { condition: `${condition} and holds no data`, lead: "then remove it with the store's own tools" },
        'MayLoseData',
      );
}
