import { fromParts, partsOf, sentences } from '../../api/advice/text.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation, SymptomPart } from '../model/explanation.ts';
import { hashDigits, shortHash } from '../model/short-hash.ts';
import type { RemovalContext } from '../state/context.ts';
import type { Target } from '../state/target.ts';

type DepartureInputs = Pick<RemovalContext, 'facts' | 'memory'>;

/**
 * Identifies one absence of a member's pod, so that accepting its data loss cannot apply to a later one. The ID has the form
 * `<pod>:<nonce><checksum>`. Undefined while the pod is not gone.
 *
 * The status keeps the nonce across operator restarts, and drops it when the pod is seen again. The checksum covers a return
 * that no operator saw: the pod only comes back through a change of its StatefulSet, which raises the generation.
 */
export function departureId(target: Target, { facts, memory }: DepartureInputs): string | undefined {
  const timer = memory.absenceTimers.get(target.absenceKey);
  if (!timer) return undefined;
  const set = target.podOrdinal && facts.sets.get(target.podOrdinal.set);
  // Without a StatefulSet, nothing but this process's own timer shows that the pod stayed away.
  const witness = typeof set === 'object' ? `${set.uid}/${set.generation}` : timer.since;
  const scope = JSON.stringify([facts.cluster.uid, target.id, witness]);
  const idWith = (nonce: string) => `${target.pod ?? 'member'}:${nonce}${shortHash(scope + nonce)}`;
  const published = facts.cluster.status.members?.find(({ id }) => id === target.id)?.departure;
  const isCurrent = published !== undefined && published === idWith(published.slice(-2 * hashDigits, -hashDigits));
  return isCurrent ? published : idWith(shortHash(String(timer.since)));
}

export function isAccepted(departure: string | undefined, { settings }: Pick<RemovalContext, 'settings'>): boolean {
  return departure !== undefined && settings.acceptDataLoss.includes(departure);
}

/** What a member holds, and then why it stays. */
export function heldBy(
  risk: Explanation,
  ...rest: readonly (Explanation | SymptomPart | false | undefined)[]
): Explanation {
  const parts = partsOf(risk).map((part) =>
    typeof part === 'string' ? symptom({ kind: 'ReplicasHeld', risk: part }) : part,
  );
  return sentences(fromParts(parts), ...rest);
}
