import type { Message } from '../../../api/advice/message.ts';
import { sentences, text } from '../../../api/advice/text.ts';
import { describeReplicaProblems, mayBeUnavailable, refusesWrites } from '../../../api/replica-problems.ts';
import { nameOf, podOfMember } from '../../model/identity.ts';
import type { Context } from '../../state/context.ts';
import { lastingProblemOf } from '../../state/replica-problems.ts';
import { quotation, withFact } from '../../views/quotation.ts';
import type { Draft } from '../advice/explain.ts';
import { alarmAdvice } from '../pods/alarms.ts';
import { replaceStep } from '../pods/repair.ts';

/** Why the store refuses its clients for another cause than a lost quorum, and the remedy. */
export function storeAlarm(context: Context): Draft | undefined {
  return raisedAlarm(context) ?? failingRequests(context) ?? unavailableReplicas(context);
}

/** Alarms are replicated, so a leader shows them all, even one that is not trusted yet. */
function raisedAlarm(context: Context): Message | undefined {
  const { raft, settings } = context;
  const alarms = raft.leader?.view.alarms;
  if (!alarms) return undefined;
  const damaged = alarms.flatMap(({ name, members }) => (name === 'CORRUPT' ? members : []));
  const [pod] = damaged.flatMap((id) => podOfMember(nameOf(id, raft.configuration), settings) ?? []);
  return sentences(
    alarmAdvice(alarms, settings, pod !== undefined),
    pod && replaceStep(pod, { purpose: `For pod ${pod}` }, context),
  );
}

/** Beside a verified leader, such a node is only a voter that is not live. */
function failingRequests({ state, raft }: Context): Draft | undefined {
  if (state.leader) return undefined;
  for (const { pod, result } of raft.newest.values())
    if (result.kind === 'failed' && result.failsClients)
      return withFact(text`${pod} fails every request: ${quotation(pod, result.message)}.`, result.fact);
  return undefined;
}

/** A group of three replicas that has no leader makes all three report a problem. Fewer may only be catching up. */
const leaderlessGroup = 3;

function unavailableReplicas(context: Context): string | undefined {
  const { memory, raft } = context;
  if (!memory.replicaProblems) return undefined;
  const affected = raft.configuration
    .map(({ id, name }) => ({ id, name, replicaProblem: lastingProblemOf(id, context) }))
    .filter(({ replicaProblem }) => mayBeUnavailable(replicaProblem));
  const isRefusing = affected.length >= leaderlessGroup || affected.some((each) => refusesWrites(each.replicaProblem));
  return isRefusing ? describeReplicaProblems(affected) : undefined;
}
