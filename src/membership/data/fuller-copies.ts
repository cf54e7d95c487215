/**
 * Keeps the copies that have messages which others lack. A member that returns, even with its volume, may be sent a snapshot
 * by a leader with a short copy, and then deletes whatever that lacks. So does one that is moved.
 */
import { evidence, sentences, text } from '../../api/advice/text.ts';
import { someOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import type { CopyDifference } from '../model/copies.ts';
import type { ReplicaGroup } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import { nameOf, podOfMember } from '../model/identity.ts';
import { certainAmong } from '../state/copy-history.ts';
import { replicasOf } from '../views/replicas.ts';
import type { DataInputs, StopRisk } from './data-policy.ts';
import { riskTo } from './memory-risk.ts';
import type { Holder } from './memory-risk.ts';

/** What stopping a member risks in the groups that it has listed. With `isVolatile` it returns empty. */
export function fullerCopyRisks(
  held: readonly ReplicaGroup[],
  { pod, id, noun }: Holder,
  isVolatile: boolean,
  context: DataInputs,
): readonly StopRisk[] {
  const own = differencesIn(held, context).filter(({ fuller }) => fuller.includes(id));
  const isErased = (group: string) => isVolatile || held.some((each) => each.name === group && each.isInMemory);
  const exposed = own.filter(({ doubt, group }) => doubt === undefined || (doubt === 'consumed' && isErased(group)));
  if (exposed.length > 0) {
    const groups = exposed.map(({ group }) => ({ name: group }));
    const short = podsOf(shortIn(exposed), context);
    const message = `Pod ${pod} has messages that ${someOf(short)} lacks, and could lose them. This affects these ${noun}s: ${namesOf(exposed)}.`;
    const remedy = sentences(symptom({ kind: 'CopiesDiffer', pods: short }));
    return [{ of: riskTo('fuller copies', groups), message, remedy, isLasting: true }];
  }
  const wait = whyUncompared(held, own, context);
  return wait === undefined ? [] : [{ message: wait, isLasting: false }];
}

/** A new replica is copied from the group's leader, which may have the short copy. So no replica of such a group moves. */
export function refuseDiffering(id: string, groups: readonly ReplicaGroup[], context: DataInputs): Refusal | undefined {
  const differences = differencesIn(groups, context);
  const certain = certainAmong(differences);
  if (certain.length > 0) {
    const pods = podsOf(shortIn(certain), context);
    const state = text`Cannot move ${evidence('the store', namesOf(certain))}: ${someOf(pods)} lacks messages that other copies have.`;
    return refuse('Blocked', 'DataAtRisk', sentences(state, symptom({ kind: 'CopiesDiffer', pods })));
  }
  const surplus = differences.filter(({ doubt, fuller }) => doubt === 'consumed' && fuller.includes(id));
  const wait =
    surplus.length > 0
      ? `Waiting for it to delete the messages of ${namesOf(surplus)} that the other copies no longer have.`
      : whyUncompared(groups, differences, context);
  return wait === undefined ? undefined : refuse('Waiting', 'DataAtRisk', wait);
}

export function hasShortCopy(id: string, { facts: { replicaPlacement: placement } }: DataInputs): boolean {
  return placement?.kind === 'known' && shortIn(certainAmong(placement.differences)).includes(id);
}

/** The pods of these members. A member without one keeps its name. */
export function podsOf(ids: readonly string[], { raft, settings }: DataInputs): readonly string[] {
  const names = [...new Set(ids)].map((id) => nameOf(id, raft.configuration));
  return names.map((name) => podOfMember(name, settings) ?? name).toSorted();
}

function differencesIn(groups: readonly ReplicaGroup[], { facts }: DataInputs): readonly CopyDifference[] {
  const { differences = [] } = facts.replicaPlacement?.kind === 'known' ? facts.replicaPlacement : {};
  return differences.filter(({ group }) => groups.some(({ name }) => name === group));
}

/** Other checks wait for a member that is down or behind. */
function whyUncompared(
  groups: readonly ReplicaGroup[],
  differences: readonly CopyDifference[],
  context: DataInputs,
): string | undefined {
  const { facts, raft } = context;
  const open = differences.filter(({ doubt }) => doubt === 'unconfirmed');
  if (open.length > 0) return `Waiting to compare the copies of ${namesOf(open)}.`;
  const { replicaPlacement: placement } = facts;
  const silent = [...new Set(groups.flatMap(({ members }) => members))]
    .filter((id) => raft.live.has(id) && replicasOf(id, raft)?.isCurrent === true)
    .filter((id) => placement?.kind === 'known' && !placement.reporters.includes(id));
  return silent.length > 0 ? `Waiting to compare the copies on ${someOf(podsOf(silent, context))}.` : undefined;
}

function shortIn(differences: readonly CopyDifference[]): readonly string[] {
  return differences.flatMap(({ short }) => short);
}

function namesOf(differences: readonly CopyDifference[]): string {
  return someOf(differences.map(({ group }) => group));
}
