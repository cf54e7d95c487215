import { describeReplicaProblems, refusesWrites } from '../../../api/replica-problems.ts';
import { replaceAdvice } from '../../assess/repair-advice.ts';
import { nameOf, podOfMember } from '../../model/identity.ts';
import type { Context } from '../../state/context.ts';
import { lastingProblemOf } from '../../state/replica-problems.ts';

/** Why the store refuses its clients for another cause than a lost quorum, and the remedy. */
export function storeAlarm(context: Context): string | undefined {
  return raisedAlarm(context) ?? failingRequests(context) ?? unavailableReplicas(context);
}

/** Alarms are replicated, so a leader shows them all, even one that is not trusted yet. */
function raisedAlarm(context: Context): string | undefined {
  const { raft, settings } = context;
  const { alarm, damaged = [] } = raft.leader?.view ?? {};
  const [pod] = damaged.flatMap((id) => podOfMember(nameOf(id, raft.configuration), settings) ?? []);
  return pod === undefined ? alarm : `${alarm} ${replaceAdvice(`For pod ${pod}`, pod, context)}`;
}

/** Beside a verified leader, such a node is only a voter that is not live. */
function failingRequests({ state, raft }: Context): string | undefined {
  if (state.leader) return undefined;
  for (const { pod, result } of raft.newest.values())
    if (result.kind === 'failed' && result.failsClients) return `${pod} fails every request: ${result.message}.`;
  return undefined;
}

/** A group of three replicas that has no leader makes all three report a problem. Fewer may only be catching up. */
const leaderlessGroup = 3;

function unavailableReplicas(context: Context): string | undefined {
  const { memory, raft } = context;
  if (!memory.replicaProblems) return undefined;
  const affected = raft.configuration
    .map(({ id, name }) => ({ id, name, replicaProblem: lastingProblemOf(id, context) }))
    .filter(({ replicaProblem }) => replicaProblem !== undefined);
  const isRefusing = affected.length >= leaderlessGroup || affected.some((each) => refusesWrites(each.replicaProblem));
  return isRefusing ? describeReplicaProblems(affected) : undefined;
}
