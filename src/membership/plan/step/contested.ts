import { sentences } from '../../../api/advice/text.ts';
import { counted } from '../../../api/text.ts';
import { symptom } from '../../model/explanation.ts';
import { knownMembers, podOrdinalOf } from '../../model/identity.ts';
import type { SetFacts } from '../../model/observation.ts';
import type { ConditionReport, ScalingRecord } from '../../model/records.ts';
import type { Context } from '../../state/context.ts';
import { quorumOf } from '../../views/quorum.ts';

/**
 * Records which other tool keeps setting the replicas of this StatefulSet. Managed fields no longer show that once the
 * operator has scaled it. The entry is dropped when that tool writes the StatefulSet without changing the replicas, or
 * when a user requests a reconcile: a tool that was given the same number may have nothing to write.
 */
export function withRelease(
  record: ScalingRecord,
  { release, replicas }: SetFacts,
  isRequested = false,
): ScalingRecord {
  if (release?.isOfSize) return { ...record, released: { manager: release.manager, replicas, at: release.at } };
  const { released, ...rest } = record;
  if (!released) return record;
  const hasWritten = release?.manager === released.manager && release.at > released.at;
  return isRequested || hasWritten ? rest : record;
}

/** Warns that a tool may restore its own smaller size in one step, which would break quorum without the guard. */
export function contestOf(
  set: SetFacts,
  { released }: ScalingRecord,
  { facts, settings, raft }: Pick<Context, 'facts' | 'settings' | 'raft'>,
): ConditionReport | undefined {
  if (!released || settings.isGuarded || released.replicas >= set.replicas) return undefined;
  const { manager, replicas } = released;
  const voters = knownMembers(facts, raft.configuration).filter(({ suffrage }) => suffrage === 'Voter');
  const left = voters.filter(({ name }) => {
    const podOrdinal = podOrdinalOf(name, settings);
    return podOrdinal?.set !== set.name || podOrdinal.ordinal < set.start + replicas;
  });
  const needed = quorumOf(voters.length);
  if (left.length >= needed) return undefined;
  const message = sentences(
    `${nameOf(manager)} previously scaled StatefulSet ${set.name} to ${counted(replicas, 'replica')} and may do so again in one step.`,
    `That would leave ${left.length} of ${voters.length} voters, and quorum needs ${needed}.`,
    symptom({ kind: 'SizeContested' }),
  );
  return { status: 'True', reason: 'SizeOwnedElsewhere', message };
}

/** Autoscalers write under the name of the program that hosts them. */
function nameOf(manager: string): string {
  return manager === 'kube-controller-manager' ? 'An autoscaler' : manager;
}
