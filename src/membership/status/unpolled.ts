import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { formatTime } from '../../ports/wall-time.ts';
import { deletionGuardAfter } from '../assess/deletion-guard.ts';
import { knownSet, sizeOf, withRetention } from '../assess/min-safe-replicas.ts';
import type { SetRow } from '../assess/min-safe-replicas.ts';
import { invalidSpecFinding } from '../diagnose/default-steps.ts';
import { diagnoseGuard } from '../diagnose/guard/guard.ts';
import type { Budget } from '../model/budget.ts';
import { wasSuspended } from '../model/stored-conditions.ts';
import type { GuardReport } from '../plan/disruption/guard-state.ts';
import type { Context } from '../state/context.ts';
import { coldStartAfter } from '../views/cold-start.ts';
import { withCondition } from './conditions.ts';
import { findingsField } from './findings.ts';
import { handled, withoutLiveCounts } from './status.ts';

/**
 * The status for an invalid spec. No pod can be queried, so only the records are known. No scale-down is safe, and each
 * known member shows why it is blocked.
 */
export function invalidSpecStatus(invalid: string, context: Pick<Context, 'facts' | 'now'>): RaftClusterStatus {
  const { facts, now } = context;
  const { status, generation } = facts.cluster;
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
    ...withoutLiveCounts(status),
    ...findingsField([invalidSpecFinding(finding.message)]),
    observedGeneration: generation,
    ...handled(facts.cluster),
    ...(status.disruptionGuard && own && { disruptionGuard: { ...status.disruptionGuard, ...enforcedBy(own) } }),
    ...(members && { members }),
    ...(statefulSets && { statefulSets }),
    conditions: found.reduce((all, [type, what]) => withCondition(all, type, what, context), status.conditions ?? []),
  };
}

/** The pods are not known either, so this is the most that the budget can allow. */
function enforcedBy({ pods, minAvailable }: Budget) {
  return { minAvailable, evictionsAllowed: Math.max(pods.size - minAvailable, 0) };
}

const suspended = {
  status: 'True',
  reason: 'Suspended',
  message: 'Reconciliation is suspended (spec.suspend is true). The operator neither polls nor changes the store.',
} as const;

/**
 * The status of a suspended RaftCluster, which is not polled. `minSafeReplicas` rises to the replicas once. Ready keeps
 * its last value, so that GitOps tools see no change. Reconciling is dropped once no removal is in flight, since they
 * would wait for it forever.
 */
export function suspendedStatus(
  context: Pick<Context, 'facts' | 'settings' | 'now' | 'memory' | 'traits'>,
  guard: GuardReport,
): RaftClusterStatus {
  const { facts, settings, now } = context;
  const { condition, findings } = diagnoseGuard(guard.outcome, context);
  const { generation } = facts.cluster;
  const {
    disruptionGuard: _,
    deletionGuard: _lists,
    findings: _findings,
    coldStart: _cold,
    waits: _waits,
    ...status
  } = facts.cluster.status;
  const deletionGuard = deletionGuardAfter({ facts, settings });
  const statefulSets = settings.statefulSets.map(({ set: name }) => {
    const set = facts.sets.get(name);
    const known = status.statefulSets?.find((row) => row.name === name);
    const row: SetRow['row'] = known ?? { name, replicas: 0, voters: 0, liveVoters: 0, minSafeReplicas: 0 };
    if (set === undefined || set === 'absent') return { ...row, minSafeReplicas: row.replicas };
    const { start: _start, lastOrdinals: _last, ...rest } = row;
    return { ...rest, ...sizeOf(set), minSafeReplicas: set.replicas };
  });
  const rows = wasSuspended(facts) ? status.statefulSets : statefulSets;
  const conditions = withCondition(status.conditions ?? [], 'DisruptionGuarded', condition, { facts, now });
  const resting = conditions.filter(({ type }) => type !== 'Reconciling');
  return {
    ...status,
    observedGeneration: generation,
    conditions: withCondition(status.removal ? conditions : resting, 'Suspended', suspended, { facts, now }),
    ...(guard.status && { disruptionGuard: guard.status }),
    ...(deletionGuard && { deletionGuard }),
    ...coldStartAfter(context),
    ...findingsField(findings),
    ...(rows && { statefulSets: rows.map((row) => withRetention(row, knownSet({ set: row.name }, facts))) }),
  };
}
