import { labelOf } from '../../api/text.ts';
import type { Context } from '../state/context.ts';
import { isDesired } from '../model/observation.ts';
import { memberTargets } from '../state/target.ts';
import { outsideVoters } from '../views/outside-voters.ts';

/** What a user can do when too many voters run outside the spec's StatefulSets for a quorum to be verified. */
export function outsideAdvice(context: Context): string {
  const { facts, settings, raft, traits } = context;
  const listing = 'If they run in a StatefulSet of this namespace, add it to spec.members.';
  const outside = new Set(outsideVoters(facts, settings, raft).map(({ id }) => id));
  const gone = memberTargets(context).find(
    ({ id, podOrdinal }) => raft.absentVoters.has(id) && !outside.has(id) && !isDesired(podOrdinal, facts),
  );
  if (!gone) return `${listing} Otherwise change the members with the store's own tools.`;
  const check = `Otherwise check that they are healthy and that ${labelOf(gone)} is permanently gone`;
  // Only a store that keeps all its data in the log has this command.
  return traits.removeCommand
    ? `${listing} ${check}, then run \`${traits.removeCommand(gone.id)}\`.`
    : `${listing} ${check} and holds no data, then remove it with the store's own tools.`;
}
