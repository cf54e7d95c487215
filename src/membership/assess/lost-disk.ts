import type { Target } from '../state/target.ts';
import type { Context } from '../state/context.ts';
import { isCrashLooping } from '../model/observation.ts';
import { isToReturn, whyNotLive } from './not-live.ts';
import { templateProblem, unknownStartup } from './rejoin/template.ts';

const runbook = 'docs/runbooks/lost-disk.md';

/**
 * Advice for a member whose desired pod is crash-looping, in a store whose IDs belong to volumes (`idBoundToVolume`).
 * A crash loop does not show its cause, so the user must check the log. The old member may be removed only while the others
 * have a verified quorum.
 */
export function lostDiskOf(target: Target, context: Context): string | undefined {
  const { facts, settings, state, traits, judgement } = context;
  const { id, pod, place } = target;
  if (!traits.idBoundToVolume || !state.committed || pod === undefined || !isToReturn(target, context))
    return undefined;
  if (!isCrashLooping(pod, facts)) return undefined;
  const member = judgement.configuration.find((listed) => listed.id === id);
  // A member that never ran has no volume to lose. A learner's pod often crash-loops until the moment it is added.
  if (member?.suffrage !== 'Voter' || member.neverRan === true) return undefined;
  if (whyNotLive(member, context) === undefined) return undefined;
  const inNamespace = `-n ${settings.namespace}`;
  const check = `Pod ${pod} is crash-looping and may have lost its volume. Check \`kubectl logs ${inNamespace} ${pod} --previous\` (${runbook}).`;
  const set = place && facts.sets.get(place.set);
  // Only its listed member keeps an empty pod from starting a second cluster.
  const problem =
    place && typeof set === 'object' && set.startup?.kind === 'bootstraps'
      ? templateProblem(set, place.ordinal, context)
      : undefined;
  if (problem !== undefined) return `${check} Do not remove its member yet. ${problem}`;
  if (!traits.removeCommand) return check;
  const first = [check, typeof set === 'object' && unknownStartup(set, context)].filter(Boolean).join(' ');
  return (
    `${first} If the volume is lost, run \`${traits.removeCommand(id)} && kubectl delete pod ${pod} ${inNamespace}\` soon. ` +
    'If not, keep the member and the volume, which may hold the only good copy.'
  );
}

/**
 * Advice for a member whose pod runs as another member of the same name: etcd admits one if the peer URLs differ. Equal
 * names prove nothing, because pods of two Kubernetes clusters may share a store.
 */
export function leftOverOf(
  { id, name }: Target,
  { judgement, state, traits }: Pick<Context, 'judgement' | 'state' | 'traits'>,
): string | undefined {
  const { configuration, live } = judgement;
  const isReplaced = configuration.some((other) => other.id !== id && other.name === name && live.has(other.id));
  if (!traits.removeCommand || !state.committed || !isReplaced) return undefined;
  return `Unless it runs elsewhere, this member is left over from a lost volume. Remove it with \`${traits.removeCommand(id)}\`.`;
}
