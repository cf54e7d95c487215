import { labelOf, someOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { knownMembers, memberOfPod } from '../model/identity.ts';
import { isDesired } from '../model/observation.ts';
import type { PodFacts } from '../model/observation.ts';
import { memberTarget } from '../state/target.ts';
import type { Target } from '../state/target.ts';
import { holdingsOf, laggingVoters, notReadYet } from '../views/replicas.ts';
import { departureId } from './accepted-loss.ts';
import type { DataInputs, DataPolicy, StopRisk } from './data-policy.ts';
import { nounOf } from './evacuation-checks.ts';
import { evacuationsIn } from './evacuations.ts';
import { lastHolder } from './last-holder.ts';
import { logOnlyPolicy } from './log-only.ts';
import { memoryRisk } from './memory-risk.ts';
import { replicaRisk, replicasFirst } from './replica-risk.ts';
import { refuseScaleDown } from './room-checks.ts';

/** Members hold replicas of other Raft groups, and a removal drops them. `noun` is the store's word for a group. */
export function replicaGroupsPolicy(noun: string): DataPolicy {
  return {
    ...logOnlyPolicy,
    stopRisk,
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

/** Whatever has one replica is lost with the pod's memory, or with its data directory. A consumer may have fewer than its group. */
function stopRisk({ name }: PodFacts, isVolatile: boolean, context: DataInputs): StopRisk | undefined {
  const { facts, settings, raft } = context;
  const noun = nounOf(context);
  const id = String(memberOfPod(name, knownMembers(facts, raft.configuration), settings)?.id);
  const { replicaPlacement: placement = notReadYet } = facts;
  const held = placement.kind === 'known' ? placement.groups.filter(({ members }) => members.includes(id)) : [];
  if (isVolatile && held.length > 0) {
    const names = someOf(held.toSorted((a, b) => a.replicas - b.replicas).map((group) => group.name));
    const message = `The pod may hold the only copy of these ${noun}s, or of their consumers: ${names}.`;
    return { message, isLasting: true };
  }
  const inMemory = memoryRisk(held, { pod: name, id, noun });
  if (inMemory) return inMemory;
  if (placement.kind === 'known' && placement.reporters.includes(id))
    return placement.omitsConsumers === true && held.length > 0
      ? { message: `Pod ${name} has not listed its consumers.`, isLasting: false }
      : undefined;
  const unlisted = `Pod ${name} has not listed its ${noun}s${placement.kind === 'unknown' ? `: ${placement.cause}` : ''}.`;
  if (raft.live.has(id) || (placement === notReadYet && raft.views.some(({ pod }) => pod === name)))
    return { message: unlisted, isLasting: false };
  // A broken pod cannot list its groups, and may need the restart to recover. Its files must survive, or it must have none.
  const holdings = holdingsOf(id, facts);
  const isEmpty = holdings.kind === 'known' && holdings.hidden.length === 0;
  return isVolatile && !isEmpty ? { message: unlisted, isLasting: placement.kind === 'known' } : undefined;
}

/** Without a list of all groups, those of a stopped member are unknown. */
function refuseUnlisted(context: DataInputs): Refusal | undefined {
  const { replicaPlacement: placement = notReadYet } = context.facts;
  const list = placement.kind === 'known' ? placement.hidden : placement;
  if (list.kind === 'known') return undefined;
  const message = `No pod is stopped until every ${nounOf(context)} can be listed: ${list.cause}.`;
  return refuse(list.isUnauthorized === true ? 'Blocked' : 'Waiting', 'DataAtRisk', message);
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
