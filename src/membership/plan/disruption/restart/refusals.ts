import { commandLine } from '../../../../api/advice/command.ts';
import { plainShell } from '../../../../api/advice/commands/builder.ts';
import { sh } from '../../../../api/shell.ts';
import { labelOf } from '../../../../api/text.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import { joiningPods, neededForQuorum } from '../budget/desired-budget.ts';
import { votingSets } from '../budget/guard-context.ts';
import type { GuardContext } from '../budget/guard-context.ts';
import { setInRollout } from '../budget/outdated-pods.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import { addVoters } from '../describe.ts';
import type { RolloutContext } from '../rollout/pod-health.ts';
import { stopRule } from '../rollout/stop-rule.ts';
import type { Restart } from './request.ts';

/** Why waiting cannot help, so that a restart does not begin what it cannot finish. */
export function refusalOf(
  steps: readonly RolloutStep[],
  rolling: RolloutContext,
  restart: Restart,
): string | undefined {
  const rollout = otherRollout(rolling, restart);
  if (rollout !== undefined || steps.length === 0) return rollout;
  return lastingHold(steps, rolling) ?? frozenBudget(rolling, restart) ?? tooFewPods(steps, rolling, restart);
}

function otherRollout(guarded: GuardContext, { isRepair }: Restart): string | undefined {
  const set = setInRollout(guarded);
  if (!set || isRepair === true) return undefined;
  const status = sh`kubectl rollout status sts/${set.name} -n ${guarded.context.settings.namespace}`;
  return `StatefulSet ${set.name} is in a rollout. Wait for it with \`${status}\`.`;
}

function lastingHold(steps: readonly RolloutStep[], rolling: RolloutContext): string | undefined {
  const holds = steps.flatMap((step) => stopRule.map(([, check]) => check(step, rolling)));
  return holds.find((hold) => hold?.kind === 'lasting')?.message;
}

function frozenBudget({ context }: GuardContext, { operator }: Restart): string | undefined {
  if (!operator?.budget || !operator.isSuspended) return undefined;
  const resume = sh`kubectl raft resume ${operator.name} -n ${context.settings.namespace}`;
  return `RaftCluster ${operator.name} is suspended, so its budget is not updated. Run \`${resume}\`.`;
}

function tooFewPods(steps: readonly RolloutStep[], guarded: GuardContext, restart: Restart): string | undefined {
  if (!steps.some(({ pod }) => guarded.desiredBudget?.pods.has(pod.name))) return undefined;
  // A StatefulSet has no member while its only pod restarts, if members leave when they stop.
  const awaited = restart.scope.filter((pod) => ![restart.nonVoters, restart.nonMembers].flat().includes(pod));
  const pods = new Set([...votingSets(guarded).flatMap(desiredPodsOf), ...awaited]).size;
  const needed = neededForQuorum(guarded);
  if (pods > needed) return learnerRefusal(pods - needed, guarded, restart);
  return (
    `The store cannot spare a voter: ${needed} must stay available, and it has pods for ${pods}. ` +
    `Let the operator remove dead voters, or name every StatefulSet of the store.${pods < 3 ? ` ${addVoters}` : ''}`
  );
}

/** A learner may be promoted at any moment, so it counts toward the quorum. Where only a user promotes it, waiting is futile. */
function learnerRefusal(
  spare: number,
  guarded: GuardContext,
  { nonVoters = [], operator }: Restart,
): string | undefined {
  const { joining } = guarded.context.traits;
  const pods = new Set(joiningPods(guarded)).intersection(new Set(nonVoters));
  const learners = guarded.assessments.filter(({ target }) => pods.has(String(target.pod)));
  // This one takes the last spare voter.
  const learner = learners[spare - 1];
  if (!joining || !learner || operator?.isChanging === true) return undefined;
  return (
    `The store cannot spare a voter: ${labelOf(learner.target)} is a learner, and would raise the quorum if it were promoted ` +
    `while a pod is down. Remove it, or promote it first: \`${commandLine({ kind: 'PromoteEtcdLearner', member: learner.target.id }, plainShell)}\`.`
  );
}
