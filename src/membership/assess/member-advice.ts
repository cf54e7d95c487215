import { sh } from '../../api/shell.ts';
import { isCrashLooping } from '../model/observation.ts';
import type { Context } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import type { Assessment } from './assessment.ts';
import { overrideFor } from './deletion-guard.ts';
import { isExpectedBack } from './member-liveness.ts';
import { promotionAdvice, rejoinAdvice, templateProblem, unknownStartup } from './rejoin-advice.ts';
import { catchUpAdvice, damagedData, repairAdvice, replaceAdvice, revertAdvice } from './repair-advice.ts';

/** What a user can do for a member that is kept but is not a live voter. */
export function memberAdvice({ target, suffrage, refusal, live }: Assessment, context: Context): string | undefined {
  const { id, podOrdinal, pod } = target;
  if (refusal.verdict !== 'Keep') return undefined;
  if (refusal.reason === 'MayHaveLostDisk') return lostDiskAdvice(target, context);
  const leftOver = live ? undefined : leftOverAdvice(target, context);
  if (leftOver !== undefined || !podOrdinal || !isExpectedBack(target, context)) return leftOver;
  if (live)
    return suffrage === 'Voter' ? catchUpAdvice(id, String(pod), context) : promotionAdvice(id, podOrdinal, context);
  const neverRan = context.raft.configuration.some((member) => member.id === id && member.neverRan === true);
  const isCrashing = isCrashLooping(String(pod), context.facts);
  if (!neverRan && suffrage === 'Voter') return context.state.leader && repairAdvice(String(pod), context);
  if (!neverRan) return isCrashing ? `Pod ${pod} has restarted repeatedly. Check its log.` : undefined;
  const advice = rejoinAdvice(podOrdinal, context);
  return advice?.cause !== 'Unverified' || isCrashing ? advice?.message : undefined;
}

const runbook = 'docs/runbooks/lost-disk.md';

/**
 * Whether a voter's desired pod is crash-looping beside a verified quorum, in a store whose IDs belong to volumes
 * (`idBoundToVolume`). Without that quorum, the old member may not be removed.
 */
export function mayHaveLostDisk(target: Target, context: Context): boolean {
  const { facts, state, traits, raft } = context;
  const { id, pod } = target;
  if (!traits.idBoundToVolume || !state.committed || pod === undefined || !isExpectedBack(target, context))
    return false;
  const member = raft.configuration.find((listed) => listed.id === id);
  // A member that never ran has no volume to lose. A learner's pod often crash-loops until the moment it is added.
  return isCrashLooping(pod, facts) && member?.suffrage === 'Voter' && member.neverRan !== true && !raft.live.has(id);
}

/** A crash loop does not show its cause, so the user must check the log before removing the member. */
function lostDiskAdvice({ id, pod: name, podOrdinal }: Target, context: Context): string {
  const pod = String(name);
  const { facts, settings, traits } = context;
  const logs = sh`kubectl logs -n ${settings.namespace} ${pod} --previous`;
  const replace = [revertAdvice({ pod }, context), replaceAdvice(damagedData, pod, context)].filter(Boolean).join(' ');
  const check = `Pod ${pod} is crash-looping and may have lost its volume. ${replace} Check \`${logs}\` (${runbook}).`;
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  // Only its listed member keeps an empty pod from starting a second cluster.
  const problem =
    podOrdinal && typeof set === 'object' && set.startup?.kind === 'bootstraps'
      ? templateProblem(set, podOrdinal.ordinal, context)
      : undefined;
  if (problem !== undefined) return `${check} Do not remove its member yet. ${problem}`;
  if (!traits.removeCommand) return check;
  const deletion = overrideFor('pod', [pod], context) + sh`kubectl delete pod ${pod} -n ${settings.namespace}`;
  const first = [check, typeof set === 'object' && unknownStartup(set, context)].filter(Boolean).join(' ');
  return (
    `${first} If the volume is lost, do not wait: run \`${traits.removeCommand(id)} && ${deletion}\`. ` +
    'Never delete a volume that may hold the only good copy.'
  );
}

/**
 * Advice for a member whose pod runs as another member of the same name: etcd admits one if the peer URLs differ. Equal
 * names are no evidence, because pods of two Kubernetes clusters may share a store.
 */
function leftOverAdvice(
  { id, name }: Target,
  { raft, state, traits }: Pick<Context, 'raft' | 'state' | 'traits'>,
): string | undefined {
  const { configuration, live } = raft;
  const isReplaced = configuration.some((other) => other.id !== id && other.name === name && live.has(other.id));
  if (!traits.removeCommand || !state.committed || !isReplaced) return undefined;
  return `Unless it runs elsewhere, this member is left over from a lost volume. Remove it with \`${traits.removeCommand(id)}\`.`;
}
