import { evictCommand } from '../../../api/disruption-guard.ts';
import type { ReadFailure } from '../../model/evidence.ts';
import { desiredPodsOf, runningPod } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';
import type { RolloutStep } from './rollout-checks.ts';
import { heldSets, nextByHand } from './rollout.ts';
import type { RolloutPlan } from './rollout.ts';

/** What a rolling update waits for, in sentences. */
export function describeRollout(rollout: RolloutPlan, guarded: GuardContext): readonly (string | undefined)[] {
  const { step, message, stranded } = rollout;
  return [
    `The rollout of StatefulSet ${step.set.name} is waiting to replace pod ${step.pod.name}.`,
    message,
    stranded && describeStranded(stranded, guarded),
    changesAccess(step, guarded)
      ? 'The operator can reach only the updated pods or only the outdated ones. If the update changes the admin ' +
        'port or TLS, follow docs/guides/tls-and-auth.md#turn-on-tls-under-the-disruption-guard.'
      : undefined,
  ];
}

/** With OnDelete the controller updates no pod, so the user has to, and only an eviction consults the budget. */
export function describeOnDelete(guarded: GuardContext, canEvict: boolean): string | undefined {
  const sets = heldSets(guarded).filter(({ strategy }) => strategy === 'OnDelete');
  if (sets.length === 0) return undefined;
  const names = sets.map(({ name }) => name).join(', ');
  const bypass = `StatefulSet ${names} uses OnDelete, and deleting a pod bypasses the guard.`;
  const [next] = sets.flatMap((set) => nextByHand(set, guarded) ?? []);
  if (!next || (!canEvict && guarded.own?.pods.has(next.pod.name) === true)) return bypass;
  return `${bypass} To update the next pod, evict it (${evictCommand(next.pod.name, guarded.context.settings.namespace)}).`;
}

/**
 * Where no release check applies and no node claims to lead, only the user can get the evidence. The command names no pod that
 * would lose its data, return outdated, or not be recreated at all.
 */
export function describeByHand({ step, releaseTimer }: RolloutPlan, { context }: GuardContext): string | undefined {
  const { set, pod: next } = step;
  const { facts, settings, judgement } = context;
  if (releaseTimer || judgement.claims.claimants.length > 0 || set.claims.length === 0 || set.strategy)
    return undefined;
  const holdsUpOthers = (name: string) => set.isParallel !== true && runningPod(name, facts)?.ready !== true;
  const name = String(desiredPodsOf(set).find((each) => each === next.name || holdsUpOthers(each)));
  const pod = runningPod(name, facts);
  const isUpdatable =
    desiredPodsOf(set).indexOf(name) >= set.partition && (pod === next || set.isUnpartitioned !== true);
  if (!pod || pod.revision === set.revision || !isUpdatable) return undefined;
  return (
    'If you have checked that the store has no quorum and that the pod can be restarted, apply the template by ' +
    `hand: kubectl -n ${settings.namespace} delete pod ${name}`
  );
}

function describeStranded({ set, pod }: RolloutStep, { context: { settings } }: GuardContext): string {
  const patch = JSON.stringify({ spec: { updateStrategy: { rollingUpdate: { partition: 0 } } } });
  return (
    `Pod ${pod.name} is broken, but Kubernetes would recreate it from the old template. To have it updated first, ` +
    `set a partition (kubectl -n ${settings.namespace} patch statefulset ${set.name} -p '${patch}').`
  );
}

const connectionFailures: ReadonlySet<ReadFailure> = new Set(['tls', 'unreachable', 'invalid']);

/** Every Ready pod of one template refuses the operator's connection, and every Ready pod of the other accepts it. */
function changesAccess({ set }: RolloutStep, { context: { facts, judgement } }: GuardContext): boolean {
  const pods = desiredPodsOf(set)
    .flatMap((name) => runningPod(name, facts) ?? [])
    .filter(({ ready }) => ready === true)
    .map(({ name, revision }) => {
      const result = judgement.newest.get(name)?.result;
      const isRefused = result?.kind === 'failed' && connectionFailures.has(result.failure);
      return { isUpdated: revision === set.revision, isRefused };
    });
  const isMixed = new Set(pods.map(({ isUpdated }) => isUpdated)).size > 1;
  return isMixed && new Set(pods.map(({ isUpdated, isRefused }) => isUpdated === isRefused)).size === 1;
}
