import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Budget } from '../model/budget.ts';
import { formatTime } from '../../ports/wall-time.ts';
import { withCondition } from './conditions/conditions.ts';
import { handled } from './status.ts';
import type { Context } from '../state/context.ts';

/**
 * A spec that cannot be used (clause `valid`): nobody can be asked, so that nothing is known but what the records say. No
 * step down is safe, and every member known says why nothing happens to it.
 */
export function blindStatus(invalid: string, scene: Pick<Context, 'facts' | 'now'>): RaftClusterStatus {
  const { facts, now } = scene;
  const { status, generation } = facts.cluster;
  const { leader: _leader, liveVoters: _live, faultTolerance: _tolerance, ...known } = status;
  const own = facts.budgets?.kind === 'known' ? facts.budgets.own : undefined;
  const finding = { reason: 'InvalidSpec', message: `Invalid spec: ${invalid}` } as const;
  const unknown = { status: 'Unknown', ...finding } as const;
  const members = status.members?.map((row) => ({
    ...row,
    live: false,
    verdict: 'Blocked' as const,
    since: row.verdict === 'Blocked' && row.reason === 'InvalidSpec' ? row.since : formatTime(now.wall),
    ...finding,
  }));
  const statefulSets = status.statefulSets?.map((row) => ({ ...row, liveVoters: 0, minSafeReplicas: row.replicas }));
  const found = [
    ['Ready', { status: 'False', ...finding }],
    ['QuorumHealthy', unknown],
    ['MembersInSync', unknown],
    ['ScaleDownSafe', unknown],
    ['RemovalBlocked', unknown],
    ['Scaled', status.conditions?.some(({ type }) => type === 'Scaled') ? unknown : undefined],
    ['DisruptionGuarded', status.conditions?.some(({ type }) => type === 'DisruptionGuarded') ? unknown : undefined],
    ['Reconciling', undefined],
    ['Stalled', { status: 'True', ...finding }],
    ['Suspended', undefined],
  ] as const;
  return {
    ...known,
    observedGeneration: generation,
    ...handled(facts.cluster),
    ...(status.disruptionGuard && own && { disruptionGuard: { ...status.disruptionGuard, ...enforcedBy(own) } }),
    ...(members && { members }),
    ...(statefulSets && { statefulSets }),
    conditions: found.reduce((all, [type, what]) => withCondition(all, type, what, scene), status.conditions ?? []),
  };
}

/** The pods are not known either, so this is the most that the budget can allow. */
function enforcedBy({ pods, minAvailable }: Budget) {
  return { minAvailable, evictionsAllowed: Math.max(pods.size - minAvailable, 0) };
}
