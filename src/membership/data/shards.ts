import { sh } from '../../api/shell.ts';
import { labelOf } from '../../api/text.ts';
import { refuse } from '../model/check.ts';
import type { RemovalEffect } from '../model/evidence.ts';
import type { Target } from '../state/target.ts';
import { mayMemberLeave } from '../state/planned-removal.ts';
import { acceptLoss, departureId, fitted, isAccepted } from './accepted-loss.ts';
import type { DataInputs, DataPolicy } from './data-policy.ts';
import { logOnlyPolicy } from './log-only.ts';

type EffectOf = (version: string) => RemovalEffect;

/** Members hold shards outside the log, and in some versions the removal itself destroys them. */
export function shardsPolicy(effectOf: EffectOf): DataPolicy {
  return {
    ...logOnlyPolicy,
    needsShards: (inputs) => {
      const { effect } = effectIn(effectOf, inputs);
      return effect !== 'keeps' && effect !== 'unknown' && mayMemberLeave(inputs.facts, inputs.settings);
    },
    stopRisks: (_, isVolatile) =>
      isVolatile ? [{ message: 'The pod may hold the only copy of a shard.', isLasting: true }] : [],
    removalRisk: (target, inputs) => removalRisk(target, effectOf, inputs),
    refuseRemoval: (target, context) => {
      const risk = removalRisk(target, effectOf, context);
      if (risk === undefined) return undefined;
      const departure = departureId(target, context);
      if (isAccepted(departure, context)) return undefined;
      return refuse('Blocked', 'DataAtRisk', fitted([risk, keepData(target, context), acceptLoss(departure, context)]));
    },
    departureId,
  };
}

function removalRisk(target: Target, effectOf: EffectOf, context: DataInputs): string | undefined {
  const { effect, cause } = effectIn(effectOf, context);
  if (effect === 'keeps') return undefined;
  const member = labelOf(target);
  const risk = `Removing ${member} could destroy data: ${cause}.`;
  if (effect === 'unknown') return risk;
  const { placement = { kind: 'unknown', cause: 'no leader has reported it yet' } } = context.facts;
  if (placement.kind === 'unknown') return `${risk} Shard placement is unknown: ${placement.cause}.`;
  const shards = placement.shards.get(target.id) ?? 0;
  return shards === 0 ? undefined : `${risk} ${member} holds ${shards} ${shards === 1 ? 'shard' : 'shards'}.`;
}

/** What a removal does to the member's data, by the version that all responding members report. */
function effectIn(effectOf: EffectOf, { raft }: DataInputs): { effect: RemovalEffect; cause?: string } {
  const versions = new Set(raft.views.map(({ view }) => view.version));
  const [version] = versions;
  if (version === undefined || versions.has(undefined))
    return { effect: 'unknown', cause: 'a member did not report its version' };
  if (versions.size > 1) return { effect: 'unknown', cause: 'the members run different versions' };
  const effect = effectOf(version);
  const cause =
    effect === 'unknown'
      ? `the operator does not know what a removal does in version ${version}`
      : `version ${version} ${effect === 'destroys' ? 'reassigns' : 'may reassign'} a removed member’s shards without copying them`;
  return { effect, cause };
}

function keepData({ podOrdinal }: Target, { facts, settings }: DataInputs): string {
  const advice = 'To keep the data, bring the pod back with its PVC and move its replicas before scaling down again';
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  if (!podOrdinal || typeof set !== 'object' || podOrdinal.ordinal < set.start) return `${advice}.`;
  const replicas = podOrdinal.ordinal - set.start + 1;
  return `${advice} (${sh`kubectl scale statefulset/${set.name} -n ${settings.namespace} --replicas=${replicas}`}).`;
}
