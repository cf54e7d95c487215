/** Whether scale-downs, drains, rollouts and deletions of a RaftCluster are guarded. */
import type { Message } from '../../api/advice/message.ts';
import { step } from '../../api/advice/step.ts';
import { sentences } from '../../api/advice/text.ts';
import { deletionPolicyNames } from '../../api/deletion-guard.ts';
import { rolloutPolicyName } from '../../api/disruption-guard.ts';
import type { RaftClusterSpec } from '../../api/raftcluster.ts';
import { worstOf } from '../io/outcome.ts';
import { Forbidden } from '../kube/api.ts';
import { drainGaps, orDenied, podGaps, pvcGaps, rolloutGaps } from './guard-gaps.ts';
import type { Fix, Gap, CheckedCluster } from './guard-gaps.ts';
import { allSetupSteps, setupGaps } from './guard-setup.ts';
import type { Setup } from './guard-setup.ts';
import { forbidden } from './result.ts';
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
  readonly gaps?: (subject: CheckedCluster) => Promise<readonly Gap[]>;
}

const deletionSetup = { chartValue: 'deletionGuard.enabled', folder: 'deletion-guard' };

const quorumGuards: readonly Guard[] = [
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
];

const deletionGuards: readonly Guard[] = [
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
export async function checkGuards(subject: CheckedCluster): Promise<readonly CheckResult[]> {
  const results = [...quorumGuards, ...deletionGuards].map(async (guard) =>
    guard.isEnabled(subject.spec) ? resultOf(guard, await gapsOf(guard, subject)) : describeDisabled(guard, subject),
  );
  return Promise.all(results);
}

/** One result for all deletion guards that the spec enables. Undefined if it enables none. */
export async function checkDeletionGuards(subject: CheckedCluster): Promise<CheckResult | undefined> {
  const enabled = deletionGuards.filter(({ isEnabled }) => isEnabled(subject.spec));
  if (enabled.length === 0) return undefined;
  const gaps = await Promise.all(enabled.map(async (guard) => gapsOf(guard, subject)));
  return resultOf({ check: 'deletion guard', operations: 'Deletions' }, gaps.flat());
}

async function gapsOf(guard: Guard, subject: CheckedCluster): Promise<readonly Gap[]> {
  return [
    ...(await orDenied(async () => setupGaps(guard, subject))),
    ...(await orDenied(async () => guard.gaps?.(subject) ?? [])),
  ];
}

/** A missing permission makes the result unknown, unless what could be read shows a fault. */
function resultOf(guard: Pick<Guard, 'check' | 'operations'>, all: readonly Gap[]): CheckResult {
  const denied = all.find(({ isDenied }) => isDenied);
  const gaps = all.filter(({ isDenied }) => !isDenied);
  const verdict = worstOf(gaps.map((gap) => gap.verdict ?? 'findings'));
  if (denied && verdict !== 'findings') return forbidden(guard.check, denied.cause);
  const isGuarded = gaps.every(({ stillGuards }) => stillGuards === true);
  const causes = withoutRepeats(gaps.map(({ cause }) => cause));
  const fix = stepsOf(gaps.flatMap((gap) => gap.fix ?? []));
  return {
    check: guard.check,
    verdict,
    isGuarded,
    message: sentences(`${guard.operations} are ${isGuarded ? '' : 'not fully '}guarded.`, ...causes),
    ...(fix !== '' && { fix }),
  };
}

async function describeDisabled(guard: Guard, subject: CheckedCluster): Promise<CheckResult> {
  const missing = await setupGaps(guard, subject).then(
    (gaps) => gaps.flatMap(({ fix }) => fix ?? []),
    (error: unknown) => {
      if (error instanceof Forbidden) return allSetupSteps(guard, subject);
      throw error;
    },
  );
  const { name: raftCluster, namespace } = subject;
  const enable: Fix = { kind: 'EnableGuard', namespace, raftCluster, spec: guard.fields };
  const message = [`${guard.operations} are not guarded.`, guard.risk ?? []].flat().join(' ');
  return { check: guard.check, verdict: 'healthy', isGuarded: false, message, fix: stepsOf([...missing, enable]) };
}

function stepsOf(fixes: readonly Fix[]): Message {
  const worded = withoutRepeats(fixes).map((fix, index) =>
    typeof fix === 'object' && 'kind' in fix ? step(fix, { lead: index > 0 ? 'Then run' : 'Run' }) : fix,
  );
  return sentences(...worded);
}

/** Guards and their policies share causes and fixes. */
function withoutRepeats<T>(values: readonly T[]): readonly T[] {
  return [...new Map(values.map((value) => [JSON.stringify(value), value])).values()];
}
