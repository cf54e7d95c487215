import { labelOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { knownMembers } from '../model/identity.ts';
import { isDesired } from '../model/observation.ts';
import { memberTarget } from '../state/target.ts';
import type { Target } from '../state/target.ts';
import { withFact } from '../views/quotation.ts';
import { laggingVoters, notReadYet } from '../views/replicas.ts';
import { departureId } from './accepted-loss.ts';
import type { DataInputs, DataPolicy } from './data-policy.ts';
import { nounOf } from './evacuation-checks.ts';
import { evacuationsIn } from './evacuations.ts';
import { lastHolder } from './last-holder.ts';
import { groupStopRisks } from './group-stop-risks.ts';
import { logOnlyPolicy } from './log-only.ts';
import { replicaRisk, replicasFirst } from './replica-risk.ts';
import { refuseScaleDown } from './room-checks.ts';

/** Members hold replicas of other Raft groups, and a removal drops them. `noun` is the store's word for a group. */
export function replicaGroupsPolicy(noun: string): DataPolicy {
  return {
    ...logOnlyPolicy,
    stopRisks: groupStopRisks,
    scaleDownRisk: replicaRisk,
    removalRisk: replicaRisk,
    refuseRemoval: replicasFirst,
    departureId,
    lostToLateRemoval: `${noun}s`,
    evacuation: { refuseUnlisted, refuseScaleDown, track: evacuationsIn },
    lowestSafeSize: lastHolder,
    // One budget cannot describe the quorum of each group.
    sparesOneVoter: true,
    laggingVoters: ({ raft }) => laggingVoters(raft),
    impairedVoters,
  };
}

/** Without a list of all groups, those of a stopped member are unknown. */
function refuseUnlisted(context: DataInputs): Refusal | undefined {
  const { replicaPlacement: placement = notReadYet } = context.facts;
  const list = placement.kind === 'known' ? placement.hidden : placement;
  if (list.kind === 'known') return undefined;
  const message = `No pod is stopped until every ${nounOf(context)} can be listed: ${list.cause}.`;
  return refuse(list.isUnauthorized === true ? 'Blocked' : 'Waiting', 'DataAtRisk', withFact(message, list.fact));
}

/** The voters that are not live, are leaving, or have not caught up in all their groups. */
function impairedVoters({ facts, settings, raft }: DataInputs): readonly Target[] {
  const lagging = laggingVoters(raft);
  return knownMembers(facts, raft.configuration)
    .map((member) => memberTarget(member, facts, settings))
    .filter(({ kind }) => kind === 'voter')
    .filter(
      ({ id, podOrdinal }) => !raft.stayingVoters.has(id) || !isDesired(podOrdinal, facts) || lagging.includes(id),
    )
    .toSorted((a, b) => labelOf(a).localeCompare(labelOf(b), 'en'));
}
