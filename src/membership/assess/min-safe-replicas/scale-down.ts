import { ordinalIn } from '../../views/answers.ts';
import { memberIdOf } from '../../model/identity.ts';
import { inRange, podName } from '../../model/observation.ts';
import type { PodFacts, SetFacts } from '../../model/observation.ts';
import { quorum } from '../../views/quorum.ts';
import type { MemberSet } from '../../model/settings.ts';

/** What the size of one step down depends on, for the whole cluster. */
export interface Margin {
  /** Their names. */
  readonly voters: readonly string[];
  /** Names of live voters whose pod is not Terminating. */
  readonly live: ReadonlySet<string>;
  /** In-range pods that are no members yet: each will raise n when it joins. */
  readonly joining: number;
  /** The last pod of a set, whose vote went before it: it costs nobody anything, and will not join. */
  readonly leaving?: string | undefined;
  /** Pods that rolling updates may have down at any moment, of all sets. */
  readonly rolling: number;
  readonly minVoters: number;
}

/**
 * The smallest `replicas` to which this set alone can be scaled in one step (removal rule §5): the live voters that go
 * must leave a quorum of all voters, those about to join included. `set.replicas` where no smaller one qualifies.
 */
export function minSafeReplicas(set: SetFacts, target: MemberSet, margin: Margin, namespace: string): number {
  const { voters, live, joining, leaving, rolling, minVoters } = margin;
  const spare = live.size - quorum(voters.length + joining) - rolling;
  const isLeaving = leaving === podName(set.name, set.start + set.replicas - 1);
  let safe = isLeaving ? set.replicas - 1 : set.replicas;
  let cut = 0;
  while (safe > 0 && cut <= spare) {
    const ordinal = set.start + safe - 1;
    const name = memberIdOf(target.template, { set: set.name, ordinal }, namespace);
    if (voters.includes(name) && target.protectedOrdinals.has(ordinal)) break;
    if (live.has(name)) cut++;
    if (cut > spare || voters.length - cut < minVoters) break;
    safe--;
  }
  return safe;
}

/** A set that loses pods: until they are gone, nobody knows what the next step would cut. */
export function isShrinking(set: SetFacts, pods: ReadonlyMap<string, PodFacts | 'absent'>): boolean {
  if (set.deleting || set.statusReplicas > set.replicas) return true;
  return [...pods].some(([name, pod]) => {
    const ordinal = ordinalIn(set.name, name);
    return pod !== 'absent' && ordinal !== undefined && !inRange(set, ordinal);
  });
}
