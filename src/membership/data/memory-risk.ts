import { sentences } from '../../api/advice/text.ts';
import { someOf } from '../../api/text.ts';
import type { ReplicaGroup } from '../model/evidence.ts';
import { symptom } from '../model/explanation.ts';
import type { Symptom } from '../model/explanation.ts';
import type { StopRisk } from './data-policy.ts';
import { needsUser } from './manual-steps.ts';

export interface Holder {
  readonly pod: string;
  readonly id: string;
  /** The store's word for a group. */
  readonly noun: string;
}

/** What only the memory of a member holds, of the groups that it is in: whole groups, or the positions of consumers. */
export function memoryRisks(held: readonly ReplicaGroup[], holder: Holder): readonly StopRisk[] {
  return [erasedGroups, resetConsumers, droppedMessages, unfinishedCopies].flatMap((find) => find(held, holder) ?? []);
}

function erasedGroups(held: readonly ReplicaGroup[], { pod, id, noun }: Holder): StopRisk | undefined {
  const erased = held.filter(({ isInMemory, replicas }) => isInMemory === true && replicas === 1);
  if (erased.length === 0) return undefined;
  const harm = `A restart would erase ${noun}s whose only copy is in the memory of pod ${pod}: ${namesOf(erased)}.`;
  return { of: riskTo('groups', erased), ...lasting(harm, { kind: 'GroupsOnlyInMemory' }, erased, id) };
}

function resetConsumers(held: readonly ReplicaGroup[], { pod, id }: Holder): StopRisk | undefined {
  const reset = held.flatMap((group) =>
    (group.volatileConsumers ?? [])
      .filter(({ member, isSingle }) => member === id && isSingle)
      .map(({ name }) => ({ name: `${group.name}/${name}`, group })),
  );
  if (reset.length === 0) return undefined;
  const small = reset.map(({ group }) => group).filter(({ replicas }) => replicas === 1);
  const harm = `A restart would reset durable consumers whose only copy is in the memory of pod ${pod}: ${namesOf(reset)}.`;
  const found = { kind: 'ConsumersOnlyInMemory', haveSingleGroups: small.length > 0 } as const;
  return { of: riskTo('consumers', reset), ...lasting(harm, found, small, id) };
}

function droppedMessages(held: readonly ReplicaGroup[], { pod, id, noun }: Holder): StopRisk | undefined {
  const dropping = held.filter(({ dropsOnRestart }) => dropsOnRestart?.includes(id));
  const [first] = dropping;
  if (!first) return undefined;
  const harm = `A restart would lose messages of ${noun}s with a consumer in the memory of pod ${pod}: ${namesOf(dropping)}.`;
  return { of: riskTo('messages', dropping), message: harm, remedy: sentences(needsUser(first, id)), isLasting: true };
}

/** The configuration shows more replicas before they have the data. */
function unfinishedCopies(held: readonly ReplicaGroup[], { id }: Holder): StopRisk | undefined {
  const changing = held.filter(
    ({ isChangingInMemory, volatileConsumers = [] }) =>
      isChangingInMemory === true || volatileConsumers.some(({ member, isSingle }) => member === id && !isSingle),
  );
  if (changing.length === 0) return undefined;
  return { message: `Waiting for the new replicas of ${namesOf(changing)}.`, isLasting: false };
}

/** `raised` are the groups that need more replicas. */
function lasting(message: string, found: Symptom, raised: readonly ReplicaGroup[], member: string): StopRisk {
  const lossy = raised.find(({ immovable }) => immovable?.losesData === true);
  const obstacle = lossy?.immovable && sentences(`${lossy.immovable.cause}.`, needsUser(lossy, member));
  return { message, remedy: sentences(symptom(found), obstacle), isLasting: true };
}

/** See `StopRisk.of`. */
export function riskTo(kind: string, named: readonly { readonly name: string }[]): readonly string[] {
  return [kind, ...named.map(({ name }) => name).toSorted()];
}

function namesOf(named: readonly { readonly name: string }[]): string {
  return someOf(named.map(({ name }) => name));
}
