import { dataRisk } from '../../membership/checks/data-checks.ts';
import type { Context } from '../../membership/state/context.ts';
import { memberTarget } from '../../membership/state/target.ts';
import { inWords } from '../../page/signs/duration.ts';
import type { MemberReport } from './members.ts';

/** What removing these members could cost, by the operator's own check. One line for each member at risk. */
export function dataRisks(members: readonly MemberReport[], context: Context): readonly string[] {
  const { facts, settings, raft, traits } = context;
  return raft.configuration
    .filter((member) => members.some(({ id }) => id === member.id))
    .flatMap((member) => {
      if (traits.data.kind !== 'files') return dataRisk(memberTarget(member, facts, settings), context) ?? [];
      if (raft.leader?.view.mayHoldUnpublished?.has(member.id) !== true) return [];
      const retention = inWords(traits.data.retention);
      return `${member.name} may hold unpublished files, which the store can delete ${retention} after its removal.`;
    })
    .toSorted();
}
