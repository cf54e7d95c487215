import { labelOf, someOf } from '../../api/text.ts';
import type { ClusterAssessment } from './assess.ts';
import { nounOf } from '../data/evacuation-checks.ts';
import { isUncheckedForLackOfCpu } from '../views/replicas.ts';
import { operatorShortOfCpu } from '../views/short-of-cpu.ts';
import { dataPolicyOf } from '../data/policies.ts';

/** Names the live voters among `pods` that are still catching up. */
export function describeLagging(
  { assessments, context }: ClusterAssessment,
  pods?: readonly string[],
): string | undefined {
  const ids = dataPolicyOf(context).laggingVoters(context);
  const lagging = assessments.filter(
    ({ target: { id, pod } }) => ids.includes(id) && pods?.includes(String(pod)) !== false,
  );
  if (lagging.length === 0) return undefined;
  const names = someOf(lagging.map(({ target }) => labelOf(target)));
  if (lagging.every(({ target }) => isUncheckedForLackOfCpu(target.id, context.raft)))
    return `The health check of the ${nounOf(context)}s timed out while ${operatorShortOfCpu}.`;
  return `Not yet current in all their ${nounOf(context)}s: ${names}. If this lasts, check their logs.`;
}

/** Why a cluster that could spare a voter for its own quorum must not lose one. */
export function describeImpaired(cluster: ClusterAssessment): string | undefined {
  const names = dataPolicyOf(cluster.context).impairedVoters(cluster.context).map(labelOf);
  if (names.length === 0) return undefined;
  return `A ${nounOf(cluster.context)} may have no replica to spare. Restore or remove these voters first: ${someOf(names)}.`;
}
