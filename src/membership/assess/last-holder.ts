import { nounOf } from '../checks/evacuation-checks.ts';
import { podOfMember } from '../model/identity.ts';
import { desiredPodsOf } from '../model/observation.ts';
import type { SetFacts } from '../model/observation.ts';
import type { Context } from '../state/context.ts';
import { groupCountOf, replicasOf } from '../views/replicas.ts';

/**
 * The replicas that keep the last pod which holds a replica group, or may. Undefined if no pod does. The cause has no count,
 * so that new groups cause no status write.
 */
export function lastHolder(
  set: SetFacts,
  context: Context,
): { readonly minSafeReplicas: number; readonly minSafeCause: string } | undefined {
  const { facts, settings, raft, traits } = context;
  if (traits.data.kind !== 'replicas') return undefined;
  const pods = desiredPodsOf(set);
  const [last] = raft.configuration
    .map(({ id, name }) => ({
      id,
      index: pods.indexOf(String(podOfMember(name, settings))),
      own: replicasOf(id, raft),
    }))
    .filter(({ id, index, own }) => index >= 0 && (own?.count ?? groupCountOf(id, facts)) > 0)
    .toSorted((a, b) => b.index - a.index);
  if (!last) return undefined;
  const state = last.own ? 'holds' : 'does not respond, and may hold';
  return { minSafeReplicas: last.index + 1, minSafeCause: `Pod ${pods[last.index]} ${state} ${nounOf(context)}s.` };
}
