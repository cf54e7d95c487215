/** Whether scale-downs, drains, rollouts and deletions of a RaftCluster are guarded. */
import { deletionPolicyNames } from '../../api/deletion-guard.ts';
import { rolloutPolicyName } from '../../api/disruption-guard.ts';
import { patchCommand } from '../../api/manual-change.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { worstOf } from '../io/outcome.ts';
import { Forbidden } from '../kube/api.ts';
import { drainGaps, podGaps, pvcGaps, rolloutGaps } from './guard-gaps.ts';
import type { Gap, Subject } from './guard-gaps.ts';
import { allSetupSteps, setupGaps } from './guard-setup.ts';
import type { Setup } from './guard-setup.ts';
import { unlessForbidden } from './result.ts';
import type { CheckResult } from './result.ts';

interface Guard extends Setup {
  readonly check: string;
  readonly operations: string;
  /** What follows while it is disabled, unless `operations` makes that obvious. */
  readonly risk?: string;
  /** The fields of the spec that enable it. */
  readonly fields: object;
  readonly isEnabled: (spec: RaftClusterSpec) => boolean;
  /** What can defeat it once it is installed and enabled. */
  readonly gaps?: (subject: Subject) => Promise<readonly Gap[]>;
}

const deletionSetup = { chartValue: 'deletionGuard.enabled', folder: 'deletion-guard' };

const guards: readonly Guard[] = [
  {
    check: 'scale-down guard',
    operations: 'Scale-downs',
    fields: { scaleDownGuard: 'Enforce' },
    isEnabled: ({ scaleDownGuard }) => scaleDownGuard === 'Enforce',
    chartValue: 'scaleDownGuard.enabled',
    folder: 'guard',
    policies: ['raftcluster-scale-down-enforce', 'raftcluster-creation-enforce'],
    needsLabel: true,
  },
  {
    check: 'disruption guard',
    operations: 'Drains',
    fields: { disruptionGuard: { evictions: true } },
    isEnabled: ({ disruptionGuard }) => disruptionGuard?.evictions === true,
    chartValue: 'disruptionGuard.evictions',
    folder: 'rbac-disruption',
    policies: [],
    gaps: drainGaps,
  },
  {
    check: 'rollout policy',
    operations: 'Rollouts',
    fields: { disruptionGuard: { evictions: true, rollouts: true } },
    isEnabled: ({ disruptionGuard }) => disruptionGuard?.rollouts === true,
    chartValue: 'disruptionGuard.rollouts',
    folder: 'rbac-disruption',
    policies: [rolloutPolicyName],
    gaps: rolloutGaps,
  },
  {
    check: 'PVC deletion guard',
    operations: 'PVC deletions',
    fields: { deletionGuard: { volumes: true } },
    isEnabled: ({ deletionGuard }) => deletionGuard?.volumes === true,
    ...deletionSetup,
    policies: deletionPolicyNames.volumes,
    gaps: pvcGaps,
  },
  {
    check: 'pod deletion guard',
    operations: 'Pod deletions',
    fields: { deletionGuard: { pods: true } },
    isEnabled: ({ deletionGuard }) => deletionGuard?.pods === true,
    ...deletionSetup,
    policies: deletionPolicyNames.pods,
    gaps: podGaps,
  },
  {
    check: 'RaftCluster deletion guard',
    operations: 'RaftCluster deletions',
    risk: 'A tool that deletes the RaftCluster first disables every other guard.',
    fields: { deletionGuard: { raftCluster: true } },
    isEnabled: ({ deletionGuard }) => deletionGuard?.raftCluster === true,
    ...deletionSetup,
    policies: deletionPolicyNames.raftCluster,
  },
];

/** One result for each guard. A guard that the spec does not enable is healthy, and its fix enables it. */
export async function checkGuards(subject: Subject): Promise<readonly CheckResult[]> {
  const results = guards.map(async (guard) =>
    guard.isEnabled(subject.spec)
      ? unlessForbidden(guard.check, async () => checkEnabled(guard, subject))
      : describeDisabled(guard, subject),
  );
  return (await Promise.all(results)).flat();
}

async function checkEnabled(guard: Guard, subject: Subject): Promise<CheckResult> {
  const gaps = [...(await setupGaps(guard, subject)), ...((await guard.gaps?.(subject)) ?? [])];
  const isGuarded = gaps.every(({ stillGuards }) => stillGuards === true);
  const causes = new Set(gaps.map(({ cause }) => cause));
  const fix = stepsOf(gaps.flatMap((gap) => gap.fix ?? []));
  return {
    check: guard.check,
    verdict: worstOf(gaps.map(({ verdict = 'findings' }) => verdict)),
    isGuarded,
    message: [`${guard.operations} are ${isGuarded ? '' : 'not fully '}guarded.`, ...causes].join(' '),
    ...(fix !== '' && { fix }),
  };
}

async function describeDisabled(guard: Guard, subject: Subject): Promise<CheckResult> {
  const missing = await setupGaps(guard, subject).then(
    (gaps) => gaps.flatMap(({ fix }) => fix ?? []),
    (error: unknown) => {
      if (error instanceof Forbidden) return allSetupSteps(guard, subject);
      throw error;
    },
  );
  const enable = `Run \`${patchCommand(subject.name, subject.namespace, { spec: guard.fields })}\`.`;
  const message = [`${guard.operations} are not guarded.`, guard.risk ?? []].flat().join(' ');
  return { check: guard.check, verdict: 'healthy', isGuarded: false, message, fix: stepsOf([...missing, enable]) };
}

function stepsOf(fixes: readonly string[]): string {
  return [...new Set(fixes)].map((fix, index) => (index > 0 ? fix.replace(/^Run /, 'Then run ') : fix)).join(' ');
}
