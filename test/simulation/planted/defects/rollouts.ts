import type { Defect, Edit } from '../defect.ts';
import { defect } from './disruptions.ts';

const desired = 'src/membership/plan/disruption/budget/desired-budget.ts';
const bypass = 'src/membership/plan/disruption/budget/bypass.ts';
const guard = 'src/membership/plan/disruption/guard.ts';
const state = 'src/membership/plan/disruption/guard-state.ts';
const rollout = 'src/membership/plan/disruption/rollout/rollout.ts';
const nextStep = 'src/membership/plan/disruption/rollout/next-step.ts';
const rule = 'src/membership/plan/disruption/rollout/stop-rule.ts';
const health = 'src/membership/plan/disruption/rollout/pod-health.ts';

function withoutCheck(name: string, file = rule): Edit {
  return { file, find: `  ['${name}', ${name}],\n`, replace: '' };
}

const holdDefects = [
  defect('holds no pod', 'the StatefulSet controller ignores budgets', '52c', {
    file: state,
    find: 'heldPods: [...held]',
    replace: 'heldPods: []',
  }),
  defect('holds no pod with OnDelete', 'the strategy can change at any moment', '55c', {
    file: state,
    find: 'heldPods: [...held]',
    replace: 'heldPods: [...facts.sets.values()].some((set) => set.strategy) ? [] : [...held]',
  }),
  defect('holds no pod without its StatefulSet', 'orphaned pods keep running', '55d', {
    file: 'src/membership/plan/disruption/budget/protected-pods.ts',
    find: '(set === undefined || inRange(set, ordinal))',
    replace: 'set !== undefined && inRange(set, ordinal)',
  }),
  defect('holds no pod after a failed write', 'an error is no evidence', '55f', {
    file: guard,
    find: 'statusOf(stored, held,',
    replace: 'statusOf(stored, failure ? [] : held,',
  }),
  defect('holds pods that are scaled away', 'the StatefulSet controller must delete them', '55i', {
    file: 'src/membership/plan/disruption/budget/protected-pods.ts',
    find: '.filter((pod) => !isScaledAway(pod, facts, settings))\n',
    replace: '',
  }),
  defect('evicts a pod that returns outdated', 'it would be evicted again and again', '56c', {
    file: rollout,
    find: 'step.set.isUnpartitioned !== true ||',
    replace: 'true ||',
  }),
  defect('evicts the leader first', 'that can cost a second election', '56e', {
    file: rollout,
    find: ': leaderLast(steps, rolling)',
    replace: ': steps',
  }),
  defect(
    'rollout does not wait for the previous pod',
    'a template that has failed must be reported',
    '57h',
    withoutCheck('othersAreBack'),
    withoutCheck('templateWorks'),
  ),
  defect(
    'neither rollout nor budget waits for the previous pod',
    'a Ready pod may not be live',
    '52b',
    withoutCheck('othersAreBack'),
    withoutCheck('templateWorks'),
    { file: desired, find: 'const failed = failedStarts(cluster);', replace: 'const failed = [];' },
  ),
  defect('evicts the leader without a transfer', 'that stops writes for an election', '52a', {
    file: nextStep,
    find: 'traits.transfersLeadership !== true',
    replace: 'traits !== undefined',
  }),
  defect('holds a pod that is stopped', 'a new template may start it', '58a', {
    file: rule,
    find: 'if (severityOf(pod.name, rolling) === severity.stopped) return undefined;',
    replace: '',
  }),
  defect('replaces a broken pod in its turn', 'the pods before it wait for it', '52d', {
    file: nextStep,
    find: 'broken.length > 0 ? broken : steps',
    replace: 'steps',
  }),
  defect('holds a stray pod', 'only a new template brings it back', '55a', {
    file: health,
    find: '? quorumBesideOthers(guarded)',
    replace: '? undefined',
  }),
  defect('takes silence for an outage', 'the operator may be the one that is cut off', '55h', {
    file: rule,
    find: 'if (severityOf(pod.name, rolling) === severity.stopped) return undefined;',
    replace:
      'if (severityOf(pod.name, rolling) === severity.stopped) return undefined; if (!rolling.context.raft.views.length) return undefined;',
  }),
  defect(
    'replaces a pod that has no PVC',
    'it may hold the last copy of the data',
    '52k',
    withoutCheck('logHeldElsewhere'),
    withoutCheck('emptyPodRejoins'),
  ),
  defect(
    'releases a running pod without a quorum',
    'it would go at its first crash',
    '58c',
    withoutCheck('quorumVerified'),
  ),
  defect('takes a second cluster for the quorum', 'empty pods have the same names', '57c', {
    file: health,
    find: ' && known.length >= quorumOf(remaining.length)',
    replace: '',
  }),
  defect(
    'replaces a failing pod at once',
    'a short crash must not become an outage',
    '57t',
    withoutCheck('failureLasts'),
  ),
  defect('ignores a PVC that is being deleted', 'the eviction deletes the volume', '58e', {
    file: 'src/controller/observe/pod-storage.ts',
    find: ' || metadata.deletionTimestamp !== undefined',
    replace: '',
  }),
  defect('ignores the streams of a pod without a PVC', 'it may hold the only copy of one', '57e', {
    file: 'src/membership/data/group-stop-risks.ts',
    find: 'isVolatile ? directoryRisks(held, holder) : []',
    replace: '[]',
  }),
  defect('charges the budget for an unready pod', 'a revert must reach a pod that is not Ready', '57h', {
    file: nextStep,
    find: '!isBroken(pod, rolling) && desiredBudget?.pods.has(pod.name) === true',
    replace: 'true',
  }),
  defect('lets a late eviction land', 'quorum may come to need the pod during admission', '56g', {
    file: 'src/controller/execute/evictor.ts',
    find: 'eviction.cancel.abort()',
    replace: 'return',
  }),
  defect('held rollout blocks a scale-up', 'the rollout may be waiting for that voter', '52h', {
    file: 'src/membership/assess/min-safe-replicas.ts',
    find: 'return isEnforced &&',
    replace: 'return false &&',
  }),
];

const returnDefects = [
  defect('spreads a failed template', 'the pod would recover on its own one', '57q', withoutCheck('templateWorks')),
  defect('empties a pod that cannot rejoin', 'the store stays a member short', '57s', withoutCheck('emptyPodRejoins')),
  defect(
    'ignores lower pods that lack a PVC',
    'Kubernetes recreates no pod above them',
    '57p',
    withoutCheck('lowerPodsHavePvcs', 'src/membership/plan/disruption/rollout/controller-checks.ts'),
  ),
  defect('adds a PVC from the highest pod down', 'the rollout would never start', '57o', {
    file: rollout,
    find: 'return recreatableFirst(',
    replace: 'return (',
  }),
  defect('waits for a pod that never joins', 'no rollout would finish', '56h', {
    file: 'src/membership/plan/disruption/budget/guard-context.ts',
    find: 'assessments.length === 0 ||',
    replace: 'true ||',
  }),
  defect('protects a server that stays behind', 'a restart is its repair', '63g', {
    file: desired,
    find: 'without(soleImpairedPod(guarded), live)',
    replace: 'live',
  }),
  defect('exempts a server that just fell behind', 'it may catch up by itself', '63g', {
    file: desired,
    find: 'lastingProblemOf(voter.id, context) === undefined',
    replace: 'false',
  }),
  defect('exempts one of two lagging servers', 'a stream of the other needs it', '63i', {
    file: desired,
    find: '!voter || another',
    replace: '!voter',
  }),
  defect(
    'replaces one of two lagging servers',
    'a stream of the other needs it',
    '63i',
    withoutCheck('replicasRemain'),
  ),
  defect('takes a lagging server for healthy', 'a revert would never reach it', '63h', {
    file: health,
    find: 'replicas?.isCurrent === false',
    replace: 'false',
  }),
];

const vetoDefects = [
  defect('evicts without a quorum', 'only a user may do more than Kubernetes', '58c', {
    file: rollout,
    find: 'if (!rolling.verifiedCluster) {',
    replace: 'if (false) {',
  }),
  defect('releases a pod for good', 'it may start again while the operator is down', '58d', {
    file: state,
    find: ', whileStopped: true',
    replace: '',
  }),
  defect('releases every pod at once', 'another may lose its data', '58e', {
    file: rollout,
    find: '!firstFailure(stopRule, each, rolling)',
    replace: 'each',
  }),
  defect('bypass follows the template', 'the annotation stays in manifests', '59a', {
    file: bypass,
    find: 'request } : ended',
    replace: 'request } : { ...ended, revision: set.revision }',
  }),
  defect(
    'bypass returns with its revision',
    'a revert is another rollout',
    '59b',
    {
      file: bypass,
      find: 'request } : ended',
      replace: 'request } : record',
    },
    {
      file: bypass,
      find: '({ statefulSet }) => statefulSet === set.name',
      replace: '({ revision }) => revision === set.revision',
    },
  ),
  defect('bypass may predate the guard', 'it was meant for another revision', '59d', {
    file: bypass,
    find: 'if (heldPods === undefined) return ended;',
    replace: '',
  }),
  defect('allows drains during a bypass', 'the controller consults no budget', '59c', {
    file: desired,
    find: 'if (bypassedPods(context).length > 0) return 0;',
    replace: '',
  }),
  defect('evicts during a bypass', 'the controller may delete another voter', '59c', {
    file: rollout,
    find: 'bypassedPods(rolling.context).length > 0',
    replace: 'false',
  }),
  defect('advises deleting hung pods without a PVC', 'they hold the only copies of the log', '58h', {
    file: 'src/membership/diagnose/pods/stop-verdict.ts',
    find: 'logHeldElsewhere(step, erased)',
    replace: 'false',
  }),
  defect('advises a futile bypass', 'Kubernetes would wait too', '58f', {
    file: 'src/membership/diagnose/guard/rollout.ts',
    find: 'wouldContinue(set, rolling)',
    replace: 'set',
  }),
  defect('advises a bypass without a warning', 'the rollout would erase data', '57s', {
    file: rollout,
    find: 'dataRiskOf(outdated, rolling) !== undefined',
    replace: 'false',
  }),
];

/** The safety mechanisms of guarded rollouts. */
export const rolloutDefects: readonly Defect[] = [...holdDefects, ...returnDefects, ...vetoDefects];
