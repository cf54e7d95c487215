/**
 * Keeps the copies that have messages which others lack. A member that returns, even with its volume, may be sent a snapshot
 * by a leader with a short copy, and then deletes whatever that lacks. So does one that is moved.
 */
import { evidence, sentences, text } from '../../api/advice/text.ts';
import { someOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { differencesAfter } from '../model/copies.ts';
import type { CopyDifference, UncomparedGroup } from '../model/copies.ts';
import type { ReplicaGroup } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import { nameOf, podOfMember } from '../model/identity.ts';
import { holdingsOf, replicasOf } from '../views/replicas.ts';
import type { DataInputs, StopInputs, StopRisk } from './data-policy.ts';
import { riskTo } from './memory-risk.ts';
import type { Holder } from './memory-risk.ts';

type Named = Pick<CopyDifference, 'group'>;

/** What stopping a member risks in the groups that it has listed. With `isVolatile` it returns empty. */
export function fullerCopyRisks(
  held: readonly ReplicaGroup[],
  { pod, id, noun }: Holder,
  isVolatile: boolean,
  context: StopInputs,
): readonly StopRisk[] {
  const exposed = differencesIn(held, context).filter(({ fuller }) => fuller.includes(id));
  if (exposed.length > 0) {
    const short = someOf(podsOf(shortIn(exposed), context));
    const message = `Pod ${pod} has messages that ${short} lacks, and could lose them. This affects these ${noun}s: ${namesOf(exposed)}.`;
    return [lastingRisk(exposed, message, damagedPodsIn(exposed, context))];
  }
  const erased = held.filter(({ isInMemory }) => isVolatile || isInMemory);
  const surplus = heldLastBy(id, erased, context);
  if (surplus.length > 0) {
    const message = `Pod ${pod} has messages that the other copies lack, and it is unknown whether they were consumed. This affects these ${noun}s: ${namesOf(surplus)}.`;
    return [lastingRisk(surplus, message, [])];
  }
  const wait = whyUncompared(held, context);
  return wait === undefined ? [] : [{ message: wait, isLasting: false }];
}

function lastingRisk(groups: readonly Named[], message: string, pods: readonly string[]): StopRisk {
  const names = groups.map(({ group }) => ({ name: group }));
  const remedy = sentences(symptom({ kind: 'CopiesDiffer', pods }));
  return { of: riskTo('fuller copies', names), message, remedy, isLasting: true };
}

/** A new replica is copied from the group's leader, which may have the short copy. So no replica of such a group moves. */
export function refuseDiffering(id: string, groups: readonly ReplicaGroup[], context: StopInputs): Refusal | undefined {
  // The short copy of a dead member cannot lead, and only an evacuation gets rid of it.
  const differences = differencesIn(groups, context).filter(({ short }) =>
    short.some((each) => context.raft.live.has(each)),
  );
  if (differences.length > 0) {
    const short = someOf(podsOf(shortIn(differences), context));
    const state = text`Cannot move ${evidence('the store', namesOf(differences))}: ${short} lacks messages that other copies have.`;
    const remedy = symptom({ kind: 'CopiesDiffer', pods: damagedPodsIn(differences, context) });
    return refuse('Blocked', 'DataAtRisk', sentences(state, remedy));
  }
  const surplus = heldLastBy(id, groups, context);
  const wait =
    surplus.length > 0
      ? `Waiting for it to delete the messages of ${namesOf(surplus)} that the other copies no longer have.`
      : whyUncompared(groups, context);
  return wait === undefined ? undefined : refuse('Waiting', 'DataAtRisk', wait);
}

export function hasShortCopy(id: string, context: StopInputs): boolean {
  return shortIn(knownDifferences(context)).includes(id);
}

/** The groups of this member whose copies may differ, although that holds nothing. */
export function uncomparedGroupsOf(id: string, context: DataInputs): readonly string[] {
  const holdings = holdingsOf(id, context.facts);
  return holdings.kind === 'known' ? uncomparedIn(holdings.groups, context).map(({ group }) => group) : [];
}

/** The pods of these members. A member without one keeps its name. */
export function podsOf(ids: readonly string[], { raft, settings }: DataInputs): readonly string[] {
  const names = [...new Set(ids)].map((id) => nameOf(id, raft.configuration));
  return names.map((name) => podOfMember(name, settings) ?? name).toSorted();
}

/** The plugin reads the placement after it has built the context. */
function knownDifferences({ facts, memory }: StopInputs): readonly CopyDifference[] {
  return differencesAfter(memory.copies?.differences ?? [], facts.replicaPlacement);
}

function differencesIn(groups: readonly ReplicaGroup[], context: StopInputs): readonly CopyDifference[] {
  return knownDifferences(context).filter(({ group }) => groups.some(({ name }) => name === group));
}

function uncomparedIn(groups: readonly ReplicaGroup[], { facts }: DataInputs): readonly UncomparedGroup[] {
  const { uncompared = [] } = facts.replicaPlacement?.kind === 'known' ? facts.replicaPlacement : {};
  const names = new Set(groups.map(({ name }) => name));
  return uncompared.filter(({ group }) => names.has(group));
}

function heldLastBy(id: string, groups: readonly ReplicaGroup[], context: DataInputs): readonly UncomparedGroup[] {
  return uncomparedIn(groups, context).filter((each) => each.why === 'consumed' && each.lastHolders.includes(id));
}

/** Empty unless each of these differences shows which copy is wrong. */
function damagedPodsIn(differences: readonly CopyDifference[], context: DataInputs): readonly string[] {
  return differences.every(({ isDamaged }) => isDamaged) ? podsOf(shortIn(differences), context) : [];
}

/** Other checks wait for a member that is down or behind. */
function whyUncompared(groups: readonly ReplicaGroup[], context: DataInputs): string | undefined {
  const { facts, raft } = context;
  const open = uncomparedIn(groups, context).filter(({ why }) => why === 'unconfirmed');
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

function namesOf(groups: readonly Named[]): string {
  return someOf(groups.map(({ group }) => group));
}
